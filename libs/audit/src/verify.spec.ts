import * as fc from 'fast-check';
import {
  days,
  eventId,
  later,
  leafBody,
  logStream,
  parseStreamId,
  type CommandId,
  type PersonId,
} from '@jointly/kernel';
import { associationStream } from '@jointly/domain';
import {
  AssetStory,
  ConsortiumStory,
  coordinator,
  custodian,
  delegateOf,
  Disputes,
  etb,
  january,
  PurchaseStory,
  testAssociation,
  roleGranted,
} from '@jointly/domain/testing';
import {
  parseLogEntry,
  exportLine,
  findFormulaVersion,
  hideEntry,
  readCheckpoint,
  readKept,
  limitToScope,
  shortCheckpoint,
  type Entry,
} from '.';
import { checkpointOf, entriesOf, exported, key, log, nameLine, purchase, verified } from './testing/story-log';

const entries = entriesOf(purchase().world.log);
const lines = exported(entries);
const kept = [readKept(checkpointOf(entries), key)];

const placeOf = (type: string): number => entries.findIndex(({ event }) => event?.type === type);

const roleRevoked = { type: 'RoleRevoked', data: { personId: coordinator, role: 'COORDINATOR' } };

describe('an export of a whole purchase', () => {
  it('is valid, and matches the checkpoint that a member kept', async () => {
    const verdict = await verified(lines, kept);
    expect(verdict).toMatchObject({ faults: [], remarks: [], unmet: [] });
    expect(verdict.associations).toMatchObject([{ events: entries.length, hidden: 0, confirmed: entries.length }]);
  });

  it('matches the short checkpoint on a receipt', async () => {
    const paper = shortCheckpoint(readCheckpoint(checkpointOf(entries.slice(0, 20))));
    const { associations, unmet } = await verified(lines, [readKept(paper)]);
    expect([associations[0]!.confirmed, unmet]).toEqual([20, []]);
  });

  it('mentions a restore of the log as a possible reason for a checkpoint that does not match', async () => {
    const place = { stream: logStream(testAssociation), revision: 0, type: 'LogRestored', data: { epoch: 1 } };
    const restored = parseLogEntry(21, leafBody({ ...entries[20]!.event!, ...place }));
    const { unmet } = await verified(exported([...entries.slice(0, 20), restored]), kept);
    expect(unmet).toEqual([expect.stringContaining(`Event 21 of ${testAssociation} says that the log was restored`)]);
  });

  it('is valid with decrypted names beside its events, and invalid if a name was replaced', async () => {
    const at = placeOf('EnterpriseRegistered');
    const otherNameIndex = entries.findLastIndex(({ event }) => event?.data['name']);
    const named = nameLine(entries[at]!);
    const elsewhere = nameLine(entries[otherNameIndex]!);
    const keyIn = (line: string): string => /"\/name":"(.*?)"/.exec(line)![1]!;
    expect((await verified(lines.toSpliced(at + 1, 0, named), kept)).faults).toEqual([]);
    const swapped = lines.toSpliced(at + 1, 0, named.replace(keyIn(named), keyIn(elsewhere)));
    expect((await verified(swapped, kept)).faults).toMatchObject([
      { sequence: at + 1, says: 'the name beside it is not the one that is sealed in it' },
    ]);
  });

  it('gets a fault for a wrong figure that the server showed, but only a remark if an older formula produced it', async () => {
    const sequence = entries.length;
    const figure = 'savings';
    const shown = { is: 'shown', association: testAssociation, sequence, figure, digest: 'another' } as const;
    const by = (formula: number) => verified([...lines, exportLine(log, { ...shown, formula })], kept);
    expect(await by(findFormulaVersion(figure)!)).toMatchObject({
      figures: 1,
      remarks: [],
      faults: [{ sequence, says: 'the server showed savings that do not follow from the log' }],
    });
    const says = expect.stringContaining('version 0 of the formula of savings') as string;
    expect(await by(0)).toMatchObject({ figures: 0, faults: [], remarks: [{ sequence, says }] });
  });

  it('is valid if a company buys through its own officers', async () => {
    const company = new ConsortiumStory().seats();
    const story = new PurchaseStory({ members: 4, book: company.id }, company.world).open();
    company.decides({ subject: 'AWARD', purchaseId: story.id, amount: etb(84_000) });
    story.charge();
    expect((await verified(exported(entriesOf(story.world.log)))).faults).toEqual([]);
  });

  it('is valid if a company’s machine is registered by an officer who has no role in the association', async () => {
    const company = new ConsortiumStory().seats().knows(custodian);
    company.world.tell(associationStream(testAssociation), roleRevoked);
    const { world } = new AssetStory({ until: 'REGISTERED', book: company.id }, company.world);
    expect((await verified(exported(entriesOf(world.log)))).faults).toEqual([]);
  });

  it('is valid whatever quantities the members requested', async () => {
    const quantities = fc.array(fc.integer({ min: 100, max: 5000 }).map(String), { minLength: 3, maxLength: 6 });
    await fc.assert(
      fc.property(quantities, async (wants) => {
        expect((await verified(exported(entriesOf(purchase(wants).world.log)))).faults).toEqual([]);
      }),
      { numRuns: 8 },
    );
  });
});

describe('The audit of an action under a revoked role', () => {
  const story = purchase();
  const roles = associationStream(testAssociation);
  const { revision } = story.world.log.findLast(({ stream }) => stream === roles)!;
  story.world.tell(roles, roleRevoked);
  const { id: subjectId } = parseStreamId(story.stream);
  story.world.tell(story.stream, { type: 'TitleCorrected', data: { subjectId, title: 'Seed' } });
  const exportEntries = entriesOf(story.world.log);
  const relyingOn = async (known: number) => {
    const event = exportEntries.at(-1)!.event!;
    const commandId = '151c4dd9-ad89-8212-b21d-328f8a7c48b1' as CommandId;
    const by = {
      command: 'CorrectEntry',
      commandId,
      lookups: { sent: { id: subjectId } },
      authority: [{ stream: roles, revision: known }],
    };
    const acted = { ...event, eventId: eventId(commandId, 0), metadata: { ...event.metadata, ...by } };
    return verified(exported(exportEntries.with(-1, parseLogEntry(exportEntries.length, leafBody(acted)))));
  };

  it('gives a remark, not a fault, if the role was revoked at the same time as the action', async () => {
    const { faults, remarks } = await relyingOn(revision);
    const says = expect.stringContaining('a later one ended this right at the same time') as string;
    expect([faults, remarks]).toEqual([[], [expect.objectContaining({ says })]]);
  });

  it('reports a fault if the action was decided after the role was revoked', async () => {
    const { faults } = await relyingOn(revision + 1);
    expect(faults[0]?.says).toContain(`${coordinator} was not allowed to`);
  });
});

it('hiding an event does not change its hash in the Merkle tree', () => {
  const [entry] = entries;
  const line = JSON.parse(exportLine(log, { is: 'event', entry: hideEntry(entry!) })) as {
    leaf: string;
    data: [object, string];
  };
  expect(line.leaf).toBe(entry!.leaf.toString('base64url'));
  expect(parseLogEntry(1, hideEntry(entry!).body).leaf).toEqual(entry!.leaf);
});

describe('An export of a shared asset’s events', () => {
  const story = new AssetStory();
  story.book(1, january(12, '08:00'), january(12, '10:00'));
  story.book(2, january(12, '10:00'), january(12, '12:00'));
  const exportEntries = entriesOf(story.world.log);

  it('is valid', async () => {
    expect((await verified(exported(exportEntries))).faults).toEqual([]);
  });

  it('is invalid if two enterprises have the asset at once', async () => {
    const second = exportEntries.findLastIndex(({ event }) => event?.type === 'BookingRequested');
    const event = exportEntries[second]!.event!;
    const earlier = { ...event, data: { ...event.data, start: january(12, '09:00') } };
    const { faults } = await verified(
      exported(exportEntries.with(second, parseLogEntry(second + 1, leafBody(earlier)))),
    );
    expect(faults[0]).toMatchObject({ sequence: second + 1, says: expect.stringContaining('it overlaps with') });
  });
});

describe('An export of a disputed bill’s events', () => {
  const story = purchase();
  const enterpriseId = story.members[0]!;
  const [lineId] = Object.keys(story.openOn(enterpriseId));
  const disputes = new Disputes(story);
  const opened = disputes.opens({ enterpriseId, lineId: lineId!, action: { kind: 'bulkPurchase', id: story.id } });
  for (const amount of [etb(1), etb(2)]) disputes.decides(opened, { amount });
  const exportEntries = entriesOf(story.world.log);

  it('is valid, also after a second decision', async () => {
    expect((await verified(exported(exportEntries))).faults).toEqual([]);
  });

  it('is invalid if somebody involved decided the dispute', async () => {
    const at = exportEntries.findIndex(({ event }) => event?.type === 'DisputeDecided');
    const event = exportEntries[at]!.event!;
    const partial = delegateOf(enterpriseId);
    const role = roleGranted(partial, 'MEDIATOR').data;
    const granted = exportEntries.findIndex(
      ({ event }) => event?.type === 'RoleGranted' && event.data['role'] === 'MEDIATOR',
    );
    const changed = exportEntries
      .with(granted, parseLogEntry(granted + 1, leafBody({ ...exportEntries[granted]!.event!, data: role })))
      .with(at, parseLogEntry(at + 1, leafBody({ ...event, metadata: { ...event.metadata, actor: partial } })));
    const { faults } = await verified(exported(changed));
    expect(faults.map(({ says }) => says)).toContainEqual(expect.stringContaining('You have a part in this matter'));
  });
});

describe('an export under a limited audit permit', () => {
  const { id: purchaseId } = purchase();
  /** A log with a payment two days after the purchase, and a permit for each of these auditors. */
  const logWith = (scopes: Readonly<Record<string, object>>): Entry[] => {
    const story = purchase().wait(2);
    story.pay(story.members[0]!, 100_00);
    const { world } = story;
    for (const [auditor, scope] of Object.entries(scopes)) {
      const permit = { scope: { purpose: 'Grant', ...scope }, end: later(world.now, days(30)) };
      world.tell(associationStream(testAssociation), roleGranted(auditor as PersonId, 'AUDITOR', permit));
    }
    return entriesOf(world.log);
  };
  const under = (logEntries: readonly Entry[], scope: object) => logEntries.map((entry) => limitToScope(entry, scope));
  const withoutBaselines = (logEntries: readonly Entry[]) =>
    logEntries.map((entry) => (entry.event?.type === 'BaselineDeclared' ? hideEntry(entry) : entry));
  const faultsIn = async (logEntries: readonly Entry[], auditor?: string) =>
    (await verified(exported(logEntries), [], auditor)).faults.map(({ says }) => says);
  const otherScope = { actions: ['purchase_other'] };

  it('is valid with the contents of events outside the permit hidden', async () => {
    expect(under(entries, { actions: [purchaseId] })).toEqual(entries);
    const logEntries = logWith({ person_selam: otherScope });
    const elsewhere = exported(under(logEntries, otherScope));
    expect(elsewhere.join()).not.toMatch(/"quantity"|"amount"|ItemPosted/);
    expect(elsewhere.join()).toContain('EnterpriseRegistered');
    const { faults, unmet, associations } = await verified(elsewhere, [readKept(checkpointOf(logEntries), key)]);
    expect([faults, unmet]).toEqual([[], []]);
    expect(associations[0]!.hidden).toBe(under(logEntries, otherScope).filter(({ event }) => !event).length);
    expect(exported(under(entries, { end: '2020' })).join()).not.toContain('BulkPurchaseOpened');
  });

  it('is valid if it hides what was recorded before the period of the permit', async () => {
    const period = { start: later(entries.at(-1)!.place.recordedAt, days(1)) };
    const some = under(logWith({ person_selam: period }), period);
    expect([some.some(({ event }) => !event), await faultsIn(some)]).toEqual([true, []]);
  });

  it('is valid with members and people hidden only if they were registered after the permit’s period', async () => {
    const period = { end: entries[0]!.place.recordedAt };
    const withoutParties = under(logWith({ person_selam: period }), period);
    expect(exported(withoutParties).join()).not.toMatch(/EnterpriseRegistered|DelegateAppointed/);
    expect(await faultsIn(withoutParties)).toEqual([]);
    expect(await faultsIn(logWith({ person_selam: period }))).toEqual([]);
    const tooFew = under(logWith({ person_selam: otherScope }), period);
    expect(await faultsIn(tooFew)).toContainEqual(expect.stringContaining('it is about people or their rights'));
  });

  it.each([{}, { actions: [purchaseId] }])(
    'is invalid if it hides a comparison price that the permit %j covers',
    async (scope) => {
      const logEntries = under(logWith({ person_selam: scope, person_hirut: otherScope }), scope);
      expect(await faultsIn(withoutBaselines(logEntries))).toContain(
        'it is hidden, but the permit of person_selam covers it',
      );
    },
  );

  it('is invalid if it hides anything while nobody has a permit', async () => {
    expect(await faultsIn(withoutBaselines(entries))).toContain(
      'it is hidden, but no permit in force gives this export',
    );
  });

  it('is invalid for an auditor who was given the export of a narrower permit', async () => {
    const narrow = under(logWith({ person_selam: {}, person_hirut: otherScope }), otherScope);
    expect(await faultsIn(narrow, 'person_hirut')).toEqual([]);
    expect(await faultsIn(narrow, 'person_selam')).toContain('it is hidden, but the permit of person_selam covers it');
  });
});
