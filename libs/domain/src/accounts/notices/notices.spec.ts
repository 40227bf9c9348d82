import { days, later, money, type PersonId } from '@jointly/kernel';
import { bills, delegateOf, idIn, memberId, PurchaseStory, receipt, treasurer } from '../../testing';
import { DismissPaymentNotice, ReportPayment, WithdrawPaymentNotice } from './commands';

const member = memberId(1);
const delegate = delegateOf(member);
const party = { kind: 'MEMBER' as const, id: member };
const bill = { party, itemId: 'bill' };

/** The member owes 100.00 and 40.00. */
function owing() {
  const story = new PurchaseStory();
  bills(story, member, 100_00, 0, 'bill');
  bills(story, member, 40_00, 5, 'other');
  const paidAt = story.world.now;
  const reports = (minor = 100_00, itemId = 'bill', actor: PersonId = delegate, hasReceipt = true) => {
    const paid = { amount: money(minor, 'ETB'), paidAt, through: 'MOBILE' as const, reference: 'QX17' };
    return story.tries(ReportPayment, { party, itemId, ...paid, ...(hasReceipt && { evidence: receipt }) }, actor);
  };
  const entry = (...entered: [number, object?]) => story.enter(member, entered[0], { paidAt, ...entered[1] });
  return { story, paidAt, reports, entry };
}

describe('A member’s notice that it has paid', () => {
  it('pauses reminders for 14 days, and leaves the bill open', () => {
    const { story, paidAt, reports } = owing();
    expect(reports().events).toMatchObject([
      { type: 'PaymentReported', data: { pauseEndsAt: later(paidAt, days(14)) } },
    ]);
    expect(story.account(member).items.get('bill')!.open).toBe(100_00);
  });

  it('pauses the reminders of a bill only once, however the first notice ended', () => {
    const { story, reports } = owing();
    reports();
    story.does(WithdrawPaymentNotice, bill, delegate);
    expect(reports().events[0]!.data).not.toHaveProperty('pauseEndsAt');
    story.does(DismissPaymentNotice, { ...bill, reason: 'It is not on the statement.' }, treasurer);
    expect(reports().events[0]!.data).not.toHaveProperty('pauseEndsAt');
  });

  it('can be replaced by a corrected notice while the payment is not entered yet', () => {
    const { story, paidAt, reports, entry } = owing();
    const correction = { ...bill, amount: money(60_00, 'ETB'), paidAt, through: 'CASH', isCorrection: true } as const;
    expect(story.tries(ReportPayment, correction, delegate).refusal?.code).toBe('NOT_FOUND');
    reports();
    story.does(ReportPayment, correction, delegate);
    expect(entry(60_00).events[0]?.data).toMatchObject({ takesUp: ['bill'] });
  });

  it('is refused without a mandate, for a paid bill, without an amount, and while an earlier notice waits', () => {
    const { story, reports } = owing();
    story.pay(member, 40_00, { obligationId: 'other' });
    const tries = [reports(1, 'bill', delegateOf(memberId(2))), reports(1, 'bill', treasurer), reports(1, 'other')];
    const codes = [...tries, reports(0), reports(), reports()].map(({ refusal }) => refusal?.code);
    expect(codes).toEqual([
      'NO_MANDATE',
      'NO_MANDATE',
      'NOT_FOUND',
      'AMOUNT_NOT_POSITIVE',
      undefined,
      'PAYMENT_REPORTED',
    ]);
  });

  it.each([
    ['names the bill', 60_00, { obligationId: 'bill' }, ['bill']],
    ['has its amount', 40_00, {}, ['other']],
    ['has the sum of all notices', 140_00, {}, ['bill', 'other']],
    ['has another amount and names no bill', 70_00, {}, undefined],
  ])(
    'is linked to an entered payment only if bill or amount fit (case: the payment %s)',
    (_, minor, details, takesUp) => {
      const { reports, entry } = owing();
      reports();
      reports(40_00, 'other');
      expect(entry(minor, details).events[0]!.data['takesUp']).toEqual(takesUp);
    },
  );

  it('makes the payment count from the reported date, even if the treasurer enters it 20 days later', () => {
    const { story, reports, entry } = owing();
    reports();
    story.wait(20);
    const first = entry(100_00);
    expect(story.tries(WithdrawPaymentNotice, bill, delegate).refusal?.code).toBe('NOT_FOUND');
    story.reject(first);
    expect(story.confirm(entry(100_00)).events[0]!.data).not.toHaveProperty('countsFrom');
  });

  it.each([
    [14, false],
    [15, true],
    [48, true],
  ])('expires after 14 days if it has no receipt (after %d days, expired: %s)', (dayCount, hasLapsed) => {
    const { story, reports, entry } = owing();
    reports(100_00, 'bill', delegate, false);
    story.wait(dayCount);
    const entered = entry(100_00);
    expect(entered.events.at(-1)!.data['countsFrom']).toBe(hasLapsed ? later(story.world.now, days(-7)) : undefined);
    story.reject(entered);
    expect(reports().refusal?.code).toBe(hasLapsed ? undefined : 'PAYMENT_REPORTED');
  });

  it.each([
    [1_00, true],
    [1_000_00, false],
  ])(
    'is not needed to keep a corrected payment on time, unless the correction raises it (first entered: %d, late: %s)',
    (minor, isLate) => {
      const { story, entry } = owing();
      const replaces = idIn(story.pay(member, minor), 'itemId');
      story.wait(20);
      expect('countsFrom' in entry(100_00, { replaces }).events[0]!.data).toBe(isLate);
    },
  );

  it('does not make a payment count from the reported date if the payment exceeds the reported amount', () => {
    const { story, reports, entry } = owing();
    reports(1_00);
    story.wait(20);
    const { countsFrom } = entry(100_00, { obligationId: 'bill' }).events[0]!.data;
    expect(countsFrom).toBe(later(story.world.now, days(-7)));
  });
});
