import { later } from '@jointly/kernel';
import {
  ExcuseBooking,
  IssueShare,
  ReportDowntime,
  RetireAsset,
  ScheduleMaintenance,
  SetTariff,
  tariffAt,
} from '../kinds/shared-asset';
import { ConfirmRole, GrantRole, RevokeRole } from '../parties/association/officers';
import { AdmitMember, EndMembership } from '../parties/enterprise/commands';
import { AppointDelegate, ConfirmMandate } from '../parties/enterprise/mandates';
import { CorrectEntry } from '../parties/entry/commands';
import {
  coordinator,
  custodian,
  delegateOf,
  hourlyTariff,
  identityOf,
  idIn,
  monday,
  paper,
  price,
  secondTreasurer,
  tomorrow,
  treasurer,
} from '../testing';
import { codeOf, hers, markOf, other, outsider, own, SmallAssociation, typesOf } from './small-association.fixture';

describe('One coordinator alone', () => {
  it('can’t dismiss the treasurer: the dismissal takes effect only when a third officer approves it', () => {
    const story = new SmallAssociation([coordinator, treasurer, secondTreasurer]);
    const proposed = story.tries(RevokeRole, { personId: treasurer, role: 'TREASURER', reason: 'Absent.' });
    expect(story.holds(treasurer, 'TREASURER')).toBe(true);
    expect(codeOf(story.decides(proposed, coordinator))).toBe('SAME_PERSON');
    expect(codeOf(story.decides(proposed, treasurer, hers, 'reject'))).toBe('OWN_MATTER');
    expect(codeOf(story.decides(proposed, outsider, other))).toBe('NOT_PERMITTED');
    expect(codeOf(story.decides(proposed, outsider, other, 'reject'))).toBe('NOT_PERMITTED');
    expect(typesOf(story.decides(proposed, secondTreasurer))).toEqual(['ChangeApproved', 'RoleRevoked']);
    expect(story.holds(treasurer, 'TREASURER')).toBe(false);
  });

  it('can’t dismiss the only other officer until the delegate of a member without officers approves', () => {
    const story = new SmallAssociation();
    const proposed = story.tries(RevokeRole, { personId: treasurer, role: 'TREASURER' });
    expect(codeOf(story.decides(proposed, delegateOf(own), own))).toBe('NOT_PERMITTED');
    expect(codeOf(story.decides(proposed, delegateOf(own), other))).toBe('NOT_PERMITTED');
    expect(markOf(story.decides(proposed, outsider, other))).toBe('DELEGATE');
    expect(story.holds(treasurer, 'TREASURER')).toBe(false);
  });

  it('can’t end a membership, rename a firm or a supplier, or give shares', () => {
    const story = new SmallAssociation();
    const answers = [
      story.tries(EndMembership, { enterpriseId: other, reason: 'Expelled.' }),
      story.tries(IssueShare, { enterpriseId: own, shares: 5 }),
      story.tries(CorrectEntry, { id: other, name: 'Fana Oil' }),
      story.tries(CorrectEntry, { id: 'supplier_adama', name: 'Fana Oil' }),
    ];
    expect(answers.flatMap(typesOf)).toEqual([
      'ChangeProposed',
      'ChangeProposed',
      'CorrectionProposed',
      'CorrectionProposed',
    ]);
    expect(answers.map((answer) => codeOf(story.decides(answer, treasurer)))).toEqual(answers.map(() => undefined));
  });

  it('can’t retire a machine, or take an expelled firm back', () => {
    const story = new SmallAssociation();
    story.decides(story.tries(EndMembership, { enterpriseId: other, reason: 'Expelled.' }), treasurer);
    const answers = [story.tries(AdmitMember, { enterpriseId: other }), story.tries(RetireAsset, { reason: 'Sold.' })];
    expect(answers.flatMap(typesOf)).toEqual(['ChangeProposed', 'ChangeProposed']);
    expect(answers.map((answer) => typesOf(story.decides(answer, treasurer)).at(-1))).toEqual([
      'MemberAdmitted',
      'AssetRetired',
    ]);
  });

  it('can’t change a machine’s tariff: another officer must approve exactly the proposed price', () => {
    const story = new SmallAssociation();
    const proposed = story.tries(SetTariff, { ...hourlyTariff, member: price('0.01') });
    expect(tariffAt(story.asset, story.world.now)!.member).toEqual(price('200'));
    const [event] = proposed.events;
    const said = { ...(event!.data['said'] as object), member: price('0.02') };
    const changed = { ...proposed, events: [{ ...event!, data: { ...event!.data, said } }] };
    expect(codeOf(story.decides(changed, treasurer))).toBe('NOT_FOUND');
    story.decides(proposed, treasurer);
    expect(tariffAt(story.asset, story.world.now)!.member).toEqual(price('0.01'));
  });
});

it('A tariff increase that is approved after its start date takes effect 48 hours after the approval', () => {
  const story = new SmallAssociation();
  const startsAt = later(story.world.now, 48 * 3_600_000);
  story.book(3, later(startsAt, 120 * 3_600_000), later(startsAt, 122 * 3_600_000));
  const proposed = story.tries(SetTariff, { ...hourlyTariff, member: price('300'), startsAt });
  const { events } = story.wait(72).decides(proposed, treasurer);
  expect(events.at(-1)!.data['startsAt']).toBe(later(story.world.now, 48 * 3_600_000));
});

it('An officer can give up their own role without a second person’s approval', () => {
  const story = new SmallAssociation();
  expect(typesOf(story.tries(RevokeRole, { personId: treasurer, role: 'TREASURER' }, treasurer))).toEqual([
    'RoleRevoked',
  ]);
});

it('Nobody can confirm a role that was granted to themselves', () => {
  const story = new SmallAssociation().knows(outsider);
  for (const [personId, memberId] of [
    [outsider, other],
    [treasurer, hers],
  ] as const) {
    story.does(GrantRole, { personId, role: 'VERIFIER' });
    const input = { personId, role: 'VERIFIER', identity: identityOf(personId), memberId } as const;
    expect(codeOf(story.tries(ConfirmRole, input, personId))).toBe('OWN_MATTER');
  }
});

describe('A machine’s custodian who became a firm’s delegate after that firm booked the machine', () => {
  function lateBooking() {
    const story = new SmallAssociation();
    const bookingId = story.book(3, monday('10:00'), monday('12:00'));
    return { story: story.appoint(custodian, other).at(monday('09:30')), bookingId };
  }

  it('can’t schedule maintenance over the firm’s booking after the cut-off for cancelling', () => {
    const slot = { title: 'Oil', start: monday('10:00'), end: monday('11:00') };
    expect(codeOf(lateBooking().story.tries(ScheduleMaintenance, slot, custodian))).toBe('OWN_MATTER');
  });

  it('can’t spare the firm its no-show fee by reporting a breakdown', () => {
    const { story } = lateBooking();
    story.does(ReportDowntime, { expectedEndAt: tomorrow(8), cause: 'BREAKDOWN' }, custodian);
    expect(story.at(monday('13:00')).owes(other)).toBe(100_00);
  });
});

describe('In an association whose only two officers each act for a member firm', () => {
  it.each([
    ['the treasurer enters and the coordinator confirms', treasurer, coordinator],
    ['the coordinator enters and the treasurer confirms', coordinator, treasurer],
  ])(
    'a payment with evidence by the coordinator’s firm is accepted with the flag INTERESTED_OFFICER if %s',
    (_, first, second) => {
      const story = new SmallAssociation();
      const entered = story.receives(first);
      expect(codeOf(story.decides(entered, outsider, other))).toBe('NOT_PERMITTED');
      expect(markOf(story.decides(entered, second))).toBe('INTERESTED_OFFICER');
      expect(story.owes(own)).toBe(-10_00);
    },
  );

  it('a payout to an officer’s firm, or its payment without evidence, must be confirmed by another member’s delegate', () => {
    const story = new SmallAssociation();
    for (const more of [{}, { direction: 'OUT', evidence: paper }]) {
      const entered = story.receives(treasurer, more);
      expect(codeOf(story.decides(entered, coordinator, own))).toBe('OWN_PAYMENT');
      expect(codeOf(story.decides(entered, delegateOf(hers), hers))).toBe('NOT_PERMITTED');
      expect(markOf(story.decides(entered, outsider, other))).toBe('DELEGATE');
    }
    expect(story.owes(own)).toBe(0);
  });

  it('another member’s delegate can reject a payment without evidence by an officer’s firm', () => {
    const story = new SmallAssociation();
    expect(typesOf(story.decides(story.receives(treasurer, {}), outsider, other, 'reject'))).toEqual(['ItemRejected']);
  });

  it('a payment by a firm for which both officers act must be confirmed by another member’s delegate', () => {
    const story = new SmallAssociation().appoint(treasurer, own);
    const entered = story.receives(treasurer);
    expect(codeOf(story.decides(entered, coordinator))).toBe('OWN_PAYMENT');
    expect(markOf(story.decides(entered, outsider, other))).toBe('DELEGATE');
  });

  it('excusing a missed booking of the treasurer’s firm needs the approval of another member’s delegate', () => {
    const story = new SmallAssociation();
    const bookingId = story.book(2, monday('10:00'), monday('12:00'));
    const proposed = story.at(monday('13:00')).tries(ExcuseBooking, { ...story.naming(bookingId), reason: 'Ill.' });
    expect([story.owes(hers), codeOf(story.decides(proposed, treasurer, hers))]).toEqual([100_00, 'OWN_MATTER']);
    story.decides(proposed, outsider, other);
    expect(story.owes(hers)).toBe(0);
  });
});

it('In an association with three officers, an officer can’t confirm a payment by their own firm', () => {
  const story = new SmallAssociation([coordinator, treasurer, secondTreasurer]);
  const entered = story.receives(treasurer);
  expect([coordinator, outsider].map((person) => codeOf(story.decides(entered, person, other)))).toEqual([
    'OWN_PAYMENT',
    'NOT_PERMITTED',
  ]);
  const confirmed = story.decides(entered, secondTreasurer);
  expect([codeOf(confirmed), markOf(confirmed)]).toEqual([undefined, undefined]);
});

it.each([
  ['is enough without a third officer', [coordinator, treasurer], 'INTERESTED_OFFICER'],
  ['is refused if there is a third officer', [coordinator, treasurer, secondTreasurer], 'OWN_MATTER'],
])('The treasurer’s confirmation of her own mandate %s', (_, staying, expected) => {
  const story = new SmallAssociation(staying);
  const mandate = { enterpriseId: other, personId: treasurer, identity: identityOf(treasurer) };
  const mandateId = idIn(story.does(AppointDelegate, { ...mandate, scopes: ['COMMIT'], evidence: paper }), 'mandateId');
  const answer = story.tries(ConfirmMandate, { ...mandate, mandateId }, treasurer);
  expect(codeOf(answer) ?? markOf(answer)).toBe(expected);
});
