import {
  associationStream,
  EndMembership,
  NameCustodians,
  ScheduleMaintenance,
  enterpriseStream,
  ConfirmRole,
  GrantRole,
  RecordPartyInterest,
  rulesNote,
  StateSupplierInterest,
} from '@jointly/domain';
import {
  article,
  AssetStory,
  ConsortiumStory,
  coordinator,
  delegateOf,
  memberId,
  monday,
  oilCluster,
  PurchaseStory,
  RecordStory,
  roleGranted,
  RoundStory,
  secondTreasurer,
  supplierId,
  Story,
  testAssociation,
  theCompany,
  hawi,
  identityOf,
  treasurer,
} from '@jointly/domain/testing';
import { buildFormulaNote, resultsFormulaVersion } from '@jointly/indicators';
import { daysAfter, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { asOfEarlierRelease, entriesOf, exported, verified } from '../testing/story-log';

/** Verifies a log in which another person wrote the event of this type. Resolves to its faults and notes. */
async function verifiedWith(log: readonly RecordedEvent[], type: string, actor: PersonId) {
  const { commandId } = log.findLast((recorded) => recorded.type === type)?.metadata ?? {};
  const events = log.map((recorded) =>
    recorded.metadata.commandId === commandId ? { ...recorded, metadata: { ...recorded.metadata, actor } } : recorded,
  );
  const { faults, remarks } = await verified(exported(entriesOf(asOfEarlierRelease(events))));
  return [faults, remarks].map((findings) => findings.map(({ says }) => says));
}

const onlyANote = [[], [expect.stringContaining('earlier releases allowed')]];

function expelledByCoordinatorOf(clusterId: string) {
  const story = new Story();
  const local = delegateOf(memberId(2));
  story.world.tell(associationStream(testAssociation), roleGranted(local, 'COORDINATOR', { clusterIds: [clusterId] }));
  const data = { enterpriseId: memberId(1), reason: 'It left.' };
  // Earlier releases ended a membership at once.
  story.world.tell(enterpriseStream(testAssociation, memberId(1)), { type: 'MembershipEnded', data });
  const ended = story.world.log.pop()!;
  const byCommand = { ...ended, metadata: { ...ended.metadata, command: EndMembership.type } };
  return verifiedWith([...story.world.log, byCommand], 'MembershipEnded', local);
}

describe('The audit of a log from an earlier release', () => {
  it('accepts that a cluster’s coordinator ended a membership in that cluster', async () => {
    expect(await expelledByCoordinatorOf(oilCluster)).toEqual(onlyANote);
  });

  it('reports a fault if another cluster’s coordinator ended that membership', async () => {
    expect((await expelledByCoordinatorOf('cluster_other'))[0]).toEqual([expect.stringContaining('was not allowed')]);
  });

  it('accepts that an officer approved an additional role for themselves', async () => {
    const story = new AssetStory().knows(hawi);
    story.grant(hawi, 'VERIFIER');
    story.does(GrantRole, { personId: hawi, role: 'INSPECTOR' });
    story.does(ConfirmRole, { personId: hawi, role: 'INSPECTOR', identity: identityOf(hawi) }, treasurer);
    expect(await verifiedWith(story.world.log, 'RoleConfirmed', hawi)).toEqual(onlyANote);
  });

  it('accepts that a custodian scheduled maintenance over a booking of its own enterprise', async () => {
    const own = delegateOf(memberId(1));
    const story = new AssetStory().knows(own);
    story.does(NameCustodians, { custodians: [own] });
    story.book(1, monday('10:00'), monday('12:00'));
    story
      .at(monday('09:30'))
      .does(ScheduleMaintenance, { title: 'Oil', start: monday('10:00'), end: monday('11:00') }, coordinator);
    expect(await verifiedWith(story.world.log, 'MaintenanceScheduled', own)).toEqual(onlyANote);
  });
});

describe('The audit of a consortium’s accounts from an earlier release', () => {
  const aFault = [expect.stringContaining('was not allowed')];

  function paymentEnteredBy(actor: PersonId, payer: string) {
    const story = new ConsortiumStory().seats().knows(hawi);
    story.grant(hawi, 'TREASURER');
    story.enter(payer, 100, { direction: 'IN', book: story.id });
    const entered = story.world.log.slice(0, story.world.log.findLastIndex(({ type }) => type === 'ItemEntered') + 1);
    return verifiedWithLast(entered, { actor });
  }

  async function verifiedWithLast(log: readonly RecordedEvent[], changes: object) {
    const events = log.map((recorded) =>
      recorded === log.at(-1) ? { ...recorded, metadata: { ...recorded.metadata, ...changes } } : recorded,
    );
    const { faults, remarks } = await verified(exported(entriesOf(asOfEarlierRelease(events))));
    return [faults, remarks].map((findings) => findings.map(({ says }) => says));
  }

  it('accepts a payment entered by the association’s treasurer only on the consortium’s own account', async () => {
    expect(await paymentEnteredBy(hawi, theCompany)).toEqual(onlyANote);
    expect((await paymentEnteredBy(hawi, memberId(1)))[0]).toEqual(aFault);
    expect((await paymentEnteredBy(delegateOf(memberId(2)), theCompany))[0]).toEqual(aFault);
  });

  it('accepts that a member’s delegate verified a comparison price when there was no third officer', async () => {
    const story = new ConsortiumStory().seats();
    const { log } = new PurchaseStory({ members: 4, book: story.id }, story.world).open().close().baseline().world;
    const place = log.findLastIndex(({ type }) => type === 'BaselineVerified');
    const { purchaseId, baselineId } = log[place]?.data ?? {};
    const lookups = { withoutThirdOfficer: 'DELEGATE', input: { purchaseId, baselineId, memberId: memberId(2) } };
    const verifiedBy = (actor: PersonId) => verifiedWithLast(log.slice(0, place + 1), { actor, lookups });
    expect(await verifiedBy(delegateOf(memberId(2)))).toEqual(onlyANote);
    expect((await verifiedBy(delegateOf(memberId(3))))[0]).toEqual(aFault);
  });
});

const aFaultOfInterest = [[expect.stringContaining('personal interest')], []];

function addNote(events: readonly RecordedEvent[], note?: object): void {
  for (const { metadata } of events) Object.assign(metadata, { lookups: { ...metadata.lookups, ...note } });
}

describe('An approval by an officer with an interest in the supplier', () => {
  const reason = 'My brother owns it.';

  async function approvedAfter(stateInterest: (story: RoundStory) => unknown, note?: object) {
    const rounds = new RoundStory().agreed([article('SALT', '5')]);
    stateInterest(rounds);
    const story = new RecordStory({}, rounds.world);
    story.enters({}, treasurer);
    const earlierEvents = [...story.world.log];
    const approval = JSON.stringify(story.approves(secondTreasurer).events).replaceAll(secondTreasurer, coordinator);
    const forged = JSON.parse(approval) as RecordedEvent[];
    addNote(forged, note);
    const log = [...earlierEvents, ...forged];
    const { faults, remarks } = await verified(exported(entriesOf(log)));
    return [faults, remarks].map((findings) => findings.map(({ says }) => says));
  }

  it('is only noted if the interest was stated on an agreement, as version 0.6 allowed it', async () => {
    expect(await approvedAfter((story) => story.does(StateSupplierInterest, { reason }))).toEqual(onlyANote);
  });

  it('gets only a note if its server had the new formula, but not the new rules', async () => {
    const note = buildFormulaNote(resultsFormulaVersion);
    expect(await approvedAfter((story) => story.does(StateSupplierInterest, { reason }), note)).toEqual(onlyANote);
  });

  it('is a fault if a later version wrote it', async () => {
    expect(await approvedAfter((story) => story.does(StateSupplierInterest, { reason }), rulesNote)).toEqual(
      aFaultOfInterest,
    );
  });

  it('passes for one of version 0.6 only in the week after the upgrade', async () => {
    const approvedOnDay = (day: number) =>
      approvedAfter((story) => {
        addNote(story.does(StateSupplierInterest, { reason }).events, rulesNote);
        story.world.now = daysAfter(story.world.now, day);
      });
    expect([await approvedOnDay(7), await approvedOnDay(8)]).toEqual([onlyANote, aFaultOfInterest]);
  });

  it('is a fault if the interest was stated on the supplier', async () => {
    const [faults] = await approvedAfter((story) => story.does(RecordPartyInterest, { supplierId, reason }));
    expect(faults).toEqual([expect.stringContaining('personal interest')]);
  });
});

describe('The confirmation of a member’s payment that was made by a supplier in which the officer has an interest', () => {
  /** The interest is stated under the first version of the rules, and the payment is confirmed under the second. */
  async function confirmed(versions: readonly [number, number], daysBetween = 0) {
    const story = new Story();
    story.does(RecordPartyInterest, { supplierId, reason: 'My brother owns it.' });
    const interestCount = story.world.log.length;
    story.world.now = daysAfter(story.world.now, daysBetween);
    const payment = story.enter(memberId(1), 100_00, { counterpart: { party: { kind: 'SUPPLIER', id: supplierId } } });
    const earlierEvents = [...story.world.log];
    const forged = JSON.stringify(story.confirm(payment).events).replaceAll(secondTreasurer, coordinator);
    const log = [...earlierEvents, ...(JSON.parse(forged) as RecordedEvent[])];
    addNote(log.slice(interestCount - 1, interestCount), { rulesVersion: versions[0] });
    addNote(log.slice(interestCount), { rulesVersion: versions[1] });
    const { faults, remarks } = await verified(exported(entriesOf(log)));
    return [faults, remarks].map((findings) => findings.map(({ says }) => says));
  }

  it('is only noted if release 0.7 allowed it, until a week after the upgrade', async () => {
    expect([await confirmed([7, 7], 30), await confirmed([8, 7], 7)]).toEqual([onlyANote, onlyANote]);
  });

  it('is a fault after that', async () => {
    expect([await confirmed([7, 8]), await confirmed([8, 7], 8)]).toEqual([aFaultOfInterest, aFaultOfInterest]);
  });
});
