// Ways in which a member could lift its figures of trust without paying.
import { foldFacts, folds, recordOf, reliabilityOf } from '@jointly/indicators';
import { days, instant, later, type Fact } from '@jointly/kernel';
import { WriteOff } from '../accounts/commands/correcting';
import { computeAccountFigures } from '../accounts/lender-record/figures';
import { computePaymentReliability } from '../accounts/member-record/payment-record';
import { accountStream } from '../framework/streams';
import { defaultRules } from '../parties/association/rules';
import {
  AssetStory,
  bills,
  etb,
  memberId,
  morning,
  PurchaseStory,
  receipt,
  testAssociation,
  treasurer,
} from '../testing';

type Story = AssetStory | PurchaseStory;

const member = memberId(1);
const rules = { version: 1, halfLifeDays: 365, minimumObservations: 1 };
const stateOf = ({ world }: Story) => foldFacts(folds.reliability, world.facts() as Fact[]);
const figureOf = (story: Story) => reliabilityOf(stateOf(story), member, story.world.now, rules);
const lenderFigures = (story: Story, isStrict = true) =>
  computeAccountFigures(story.account(member), 'ETB', story.world.now, isStrict);

function byPaymentsAlone(story: Story) {
  const all = { ...defaultRules(etb(0).currency), version: 1, reliability: rules };
  return computePaymentReliability(story.account(member), member, story.world.now, all);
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

  it('has the figures of its unpaid bills alone', () => {
    const story = neverPaid();
    expect(figureOf(story)).toEqual(byPaymentsAlone(story));
    expect(figureOf(story)).toMatchObject({ expected, commitments: { k: 0, n: 3 } });
    expect(recordOf(stateOf(story)[member]!, story.world.now, rules).kept).toMatchObject({ k: 0, n: 3 });
  });

  it('earns nothing by a return that is a little late, and still has it on its record', () => {
    expect(figureOf(neverPaid('08:01'))).toMatchObject({ kept: '0.000000', commitments: { k: 0, n: 6 } });
  });

  it('gets its bookings counted once it has paid', () => {
    const story = neverPaid();
    story.pay(member, story.owes(member), { paidAt: instant('2026-04-15'), evidence: receipt });
    expect(figureOf(story).commitments).toMatchObject({ n: 9 });
  });
});

describe.each(['0.5', '1'])('A prepayment of the share %s', (share) => {
  it('is in no figure of trust until its purchase is billed', () => {
    const story = new PurchaseStory({ terms: { prepayment: { share, dueAt: later(morning, days(65)) } } }).commit();
    for (const id of story.members) story.pay(id, story.owes(id));
    const counted = () => [figureOf(story).commitments.k, byPaymentsAlone(story).n, lenderFigures(story).billed];
    expect(counted()).toEqual([0, 0, '0.00']);
    expect(lenderFigures(story, false).bills).toHaveLength(1);
    story.charge();
    expect(counted()).toEqual([1, 1, '9000.00']);
  });
});

describe('The record for a lender', () => {
  function overdue() {
    const story = new PurchaseStory();
    bills(story, member, 900_00, 0, 'bill');
    return { paidAt: story.world.now, story: story.wait(48) };
  }

  it('does not believe a date without evidence', () => {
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
});
