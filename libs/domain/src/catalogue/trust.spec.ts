// Ways in which a member could lift its figures of trust without paying.
import { foldFacts, folds, buildMemberRecord, calculateReliability } from '@jointly/indicators';
import { days, instant, later, systemActor, type Fact } from '@jointly/kernel';
import { PostObligation } from '../accounts';
import { WriteOff } from '../accounts/commands/correcting';
import { computeAccountFigures } from '../accounts/lender-record/figures';
import { computePaymentReliability } from '../accounts/member-record/payment-record';
import { accountStream } from '../framework/streams';
import { CompleteRun, CorrectRunCost, JoinRun, ScheduleRun } from '../kinds/shared-asset';
import { defaultRules } from '../party-states/association/rules';
import {
  AssetStory,
  bills,
  delegateOf,
  etb,
  idIn,
  memberId,
  monday,
  morning,
  PurchaseStory,
  receipt,
  testAssociation,
  treasurer,
} from '../testing';
import { getCounting } from '../accounts/member-record/counting';

type Story = AssetStory | PurchaseStory;

const member = memberId(1);
const rules = { version: 1, halfLifeDays: 365, minimumObservations: 1 };
const stateOf = ({ world }: Story) => foldFacts(folds.reliability, world.facts() as Fact[]);
const figureOf = (story: Story) => calculateReliability(stateOf(story), member, story.world.now, rules);
const lenderFigures = (story: Story, isStrict = true) =>
  computeAccountFigures(
    story.account(member),
    'ETB',
    story.world.now,
    getCounting('Africa/Addis_Ababa', isStrict ? undefined : 3),
  );

function byPaymentsAlone(story: Story) {
  const associationRules = { ...defaultRules(etb(0).currency), version: 1, reliability: rules };
  return computePaymentReliability(
    story.account(member),
    member,
    story.world.now,
    associationRules,
    getCounting('Africa/Addis_Ababa'),
  );
}

describe.each([
  ['each use', {}, '0.340000'],
  // Two of its invoices fall due in March.
  ['a month’s uses', { isInvoicedMonthly: true }, '0.485714'],
])('A member that books a machine three times and gets a bill for %s', (_, assetRules, expected) => {
  function neverPaid(returnedAt = '08:00') {
    const story = new AssetStory({ rules: assetRules });
    for (const day of ['01-13', '02-10', '03-10']) {
      const at = (time: string) => instant(`2026-${day}T${time}:00Z`);
      const bookingId = story.at(later(at('06:00'), -days(1))).book(1, at('06:00'), at('08:00'));
      story.handsOver(bookingId, at('06:00')).takesBack(bookingId, at(returnedAt));
    }
    story.at(instant('2026-04-02')).at(instant('2026-06-05')).world.tick(accountStream(testAssociation, member));
    return story;
  }

  it('gains no reliability from keeping the bookings if it never pays', () => {
    const story = neverPaid();
    expect(figureOf(story)).toEqual(byPaymentsAlone(story));
    expect(figureOf(story)).toMatchObject({ expected, commitments: { k: 0, n: 3 } });
    expect(buildMemberRecord(stateOf(story)[member]!, story.world.now, rules).kept).toMatchObject({ k: 0, n: 3 });
  });

  it('gains no reliability from returning the machine slightly late if it never pays', () => {
    expect(figureOf(neverPaid('08:01'))).toMatchObject({ kept: '0.000000', commitments: { k: 0, n: 6 } });
  });

  it('has its bookings counted in its reliability once it has paid the bills', () => {
    const story = neverPaid();
    story.pay(member, story.owes(member), { paidAt: instant('2026-04-15'), evidence: receipt });
    expect(figureOf(story).commitments).toMatchObject({ n: 9 });
  });
});

describe('A kept booking or run, in the member’s reliability,', () => {
  const weight = (story: Story) => Number(figureOf(story).kept);

  it('counts for nothing from the day on which its bill is overdue, until that is paid', () => {
    const story = new AssetStory();
    story.uses(1, monday('10:00'), monday('12:00'));
    const { dueAt } = story
      .wait(24 * 7)
      .account(member)
      .items.last()!.dues[0]!;
    expect(figureOf(story.at(dueAt)).commitments).toMatchObject({ k: 2, n: 2 });
    story.wait(24).pay(member, 1_00);
    expect(figureOf(story).commitments).toMatchObject({ k: 0, n: 1 });
    story.pay(member, story.owes(member));
    expect(figureOf(story).commitments).toMatchObject({ k: 2, n: 3 });
  });

  /** It has left 4,000.00 unpaid in November, and books the machine for ten hours, which would cost 2,000.00. */
  function booksInArrears(reading: string) {
    const story = new AssetStory({ meterUnit: 'h', tariff: { basis: 'METER' } });
    bills(story, member, 4_000_00, -60);
    story.uses(1, monday('10:00'), monday('20:00'), ['100', reading]);
    story.wait(24 * 7).world.tick(accountStream(testAssociation, member));
    return story;
  }

  it('counts for nothing if the meter stood still, so that there is no bill', () => {
    expect(figureOf(booksInArrears('100'))).toMatchObject({ kept: '0.000000', commitments: { k: 0, n: 1 } });
  });

  it.each([
    ['100.1', 0.02],
    ['105', 1],
  ])('weighs less if its bill is small: the meter reading %s gives %d of the full weight', (reading, share) => {
    const story = booksInArrears(reading);
    expect(weight(story) / weight(booksInArrears('110'))).toBeCloseTo(share, 4);
    expect(figureOf(story).commitments).toMatchObject({ k: 2, n: 3 });
  });

  it('counts for nothing once the cost of the run is corrected to zero', () => {
    const story = new AssetStory();
    const quantity = { value: '300', unit: 'kg' };
    const cost = etb(900);
    const times = { joiningEndsAt: monday('12:00'), start: monday('14:00'), end: monday('18:00') };
    const run = { title: 'Pressing', capacity: quantity, minimum: quantity, estimatedCost: cost, ...times };
    const runId = idIn(story.does(ScheduleRun, { ...run, sharing: 'EQUAL' }), 'runId');
    story.does(JoinRun, { runId, enterpriseId: member, quantity }, delegateOf(member));
    story.at(times.end).does(CompleteRun, { runId, cost, absent: [] });
    expect(weight(story)).toBeGreaterThan(0);
    story.does(CorrectRunCost, { runId, cost: etb(0) });
    expect([story.owes(member), weight(story)]).toEqual([0, 0]);
  });
});

describe('An owner that is billed 2,000.00 for using its own machine', () => {
  function usesOwn(before: (story: AssetStory) => void, associationFee = '0') {
    const story = new AssetStory({ owner: { kind: 'ENTERPRISE', enterpriseId: member }, rules: { associationFee } });
    before(story);
    story.uses(1, monday('10:00'), monday('20:00'));
    return story.wait(24 * 7);
  }

  it('still has another overdue bill counted against its reliability, despite its income from that use', () => {
    const story = usesOwn((ownerStory) => bills(ownerStory, member, 300_00, -12));
    expect(figureOf(story)).toMatchObject({ overdue: 1, commitments: { k: 0, n: 1 } });
    expect(lenderFigures(story)).toMatchObject({ billed: '300.00', arrearsTo30: '300.00', daysLate: '19.0' });
  });

  it('gains no reliability by paying that bill in advance, since it gets the money back', () => {
    const story = usesOwn((ownerStory) => ownerStory.pay(member, 2_000_00));
    expect([story.owes(member), figureOf(story).n, lenderFigures(story).bills]).toEqual([-2_000_00, 0, []]);
    expect(byPaymentsAlone(story).n).toBe(0);
  });

  it('has only the association’s fee shown as billed and owed in its record for a lender', () => {
    expect(lenderFigures(usesOwn(() => undefined, '0.1'))).toMatchObject({ billed: '200.00', owed: '200.00' });
  });
});

describe('A credit that is set off against a bill', () => {
  it.each([
    [0, { k: 0, n: 0 }],
    [20, { k: 0, n: 1 }],
    [200, { k: 0, n: 1 }],
  ])(
    'leaves a missed payment on the member’s record (set off %d days after the due date, counts: %j)',
    (dayCount, commitments) => {
      const story = new PurchaseStory();
      bills(story, member, 900_00, 0);
      story.wait(dayCount).world.tick(accountStream(testAssociation, member));
      const credit = {
        itemId: 'refund',
        action: { kind: 'orderRound', id: 'round_2' } as const,
        amount: story.money(-900_00),
      };
      story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...credit }, systemActor);
      expect(figureOf(story)).toMatchObject({ commitments, overdue: 0, n: commitments.n });
      expect(figureOf(story)).toEqual(byPaymentsAlone(story));
    },
  );
});

describe.each(['0.5', '1'])('A prepayment of the share %s of a purchase’s cost', (share) => {
  it('counts neither in the member’s reliability nor in its figures for a lender until the purchase is billed', () => {
    const story = new PurchaseStory({ terms: { prepayment: { share, dueAt: later(morning, days(65)) } } }).commit();
    for (const id of story.members) story.pay(id, story.owes(id));
    const counted = () => [figureOf(story).commitments.k, byPaymentsAlone(story).n, lenderFigures(story).billed];
    expect(counted()).toEqual([0, 0, '0.00']);
    expect(lenderFigures(story, false).bills).toHaveLength(1);
    story.charge();
    expect(counted()).toEqual([1, 1, '9000.00']);
    // Logs of early releases have no such event.
    const oldFacts = story.world.facts(story.world.log.filter(({ type }) => type !== 'PrepaymentBilled'));
    const old = calculateReliability(foldFacts(folds.reliability, oldFacts as Fact[]), member, story.world.now, rules);
    expect(old).toEqual(figureOf(story));
  });
});

describe('A member’s payment record for a lender', () => {
  function overdue() {
    const story = new PurchaseStory();
    bills(story, member, 900_00, 0, 'bill');
    return { paidAt: story.world.now, story: story.wait(48) };
  }

  it('ignores a payment date that has no evidence', () => {
    const { story, paidAt } = overdue();
    story.pay(member, 900_00, { paidAt });
    expect([lenderFigures(story).daysLate, lenderFigures(story, false).daysLate]).toEqual(['41.0', '0.0']);
  });

  it('adds up what was written off, and what others paid', () => {
    const { story } = overdue();
    story.pay(member, 200_00, { obligationId: 'bill', payer: { kind: 'MEMBER', id: memberId(2) } });
    const writeOff = { party: { kind: 'MEMBER', id: member }, itemId: 'bill', reason: 'It has closed.' } as const;
    story.confirm(story.does(WriteOff, writeOff, treasurer));
    expect(lenderFigures(story)).toMatchObject({ owed: '0.00', writtenOff: '700.00', paidByOthers: '200.00' });
  });

  it('no longer shows an amount as overdue once it is written off', () => {
    const { story } = overdue();
    const writeOff = { party: { kind: 'MEMBER', id: member }, itemId: 'bill', reason: 'It has closed.' } as const;
    const recordNow = () => buildMemberRecord(stateOf(story)[member]!, story.world.now, rules);
    story.confirm(story.does(WriteOff, { ...writeOff, amount: etb(600) }, treasurer));
    expect(figureOf(story)).toMatchObject({ overdue: 1, writtenOff: 0 });
    expect(recordNow().outlook.overdueAmount).toEqual(etb(300));
    const itemId = idIn(story.confirm(story.does(WriteOff, writeOff, treasurer)), 'itemId');
    expect(figureOf(story)).toMatchObject({ overdue: 0, writtenOff: 1, goodRecord: false });
    expect(recordNow().notKept).toMatchObject([{ result: 'UNPAID', daysLate: null }]);
    expect(recordNow().outlook).toMatchObject({ overdueAmount: null, ifPaidNow: null, monthsToGoodRecord: null });
    story.reverse(member, itemId);
    expect(figureOf(story)).toMatchObject({ overdue: 1, writtenOff: 0 });
  });
});
