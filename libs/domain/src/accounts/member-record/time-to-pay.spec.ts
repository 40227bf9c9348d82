import { daysAfter, daysBefore, later, systemActor } from '@jointly/kernel';
import { RecordRoundEmpties } from '../../kinds/order-round';
import { ConfirmRecordedAction } from '../../kinds/recorded-action';
import {
  article,
  bills,
  delegateOf,
  Disputes,
  etb,
  idIn,
  paper,
  price,
  PurchaseStory,
  RecordStory,
  RoundStory,
} from '../../testing';
import { goods, voids } from '../billing-again.fixture';
import { PostObligation } from '../commands/post-obligation';
import { RedateItems } from '../commands/redate-items';
import { endOfDueDay } from '../due-day';
import { memberParty } from '../settlement/postings';
import { openItems } from '../state/balances';
import { lenderFiguresIn, member, passDays, trustIn } from '../trust.fixture';
import { duesKind } from '../chart';

type Step = (story: PurchaseStory, slips: string[]) => unknown;

const slip =
  (birr = 100): Step =>
  (story, slips) =>
    slips.push(idIn(story.pay(member, birr * 100), 'itemId'));
const reverse: Step = (story, slips) => story.reverse(member, slips.pop()!);
const reverseWithTime: Step = (story, slips) => story.reverse(member, slips.pop()!, daysAfter(story.world.now, 30));
const reverseDatedBack: Step = (story, slips) => story.reverse(member, slips.pop()!, daysBefore(story.world.now, 60));
const pay =
  (birr = 100, daysAgo = 0): Step =>
  (story) =>
    story.pay(member, birr * 100, { paidAt: daysBefore(story.world.now, daysAgo), evidence: paper });
const replace: Step = (story, slips) => story.pay(member, 50_00, { replaces: slips.pop()! });
const wait: Step = () => undefined;

function post(story: PurchaseStory, birr: number, more: object = {}): void {
  const item = {
    itemId: 'posted',
    action: { kind: 'sharedAsset', id: 'asset_1' } as const,
    amount: etb(birr),
    ...more,
  };
  story.does(PostObligation, { party: memberParty(member), ...item }, systemActor);
}

function judge(story: PurchaseStory | RoundStory): string {
  const { commitments, overdue, byAccount } = trustIn(story);
  expect(byAccount).toMatchObject({ commitments, overdue });
  return `${commitments.k} of ${commitments.n}, ${lenderFiguresIn(story).bills[0]!.daysPastDue} days late`;
}

const neither = '0 of 0, 0 days late';
const kept = '1 of 1, 0 days late';
const late = (days: number) => `0 of 1, ${days} days late`;

it.each<[string, Record<number, Step>, string]>([
  ['is paid a week after a slip is corrected', { 5: slip(), 70: reverse, 77: pay() }, neither],
  ['is open within that week', { 5: slip(), 70: reverse, 77: wait }, neither],
  ['is open after that week', { 5: slip(), 70: reverse, 78: wait }, late(1)],
  ['is paid after that week', { 5: slip(), 70: reverse, 80: pay() }, late(3)],
  ['is paid before the correction', { 5: slip(), 50: pay(), 70: reverse }, neither],
  ['is paid in time despite a slip', { 5: slip(), 20: pay(), 70: reverse }, kept],
  ['was overdue before the slip', { 35: slip(), 70: reverse, 71: pay() }, late(41)],
  ['is reopened before its due day', { 5: slip(), 10: reverse, 35: pay() }, late(5)],
  ['is reopened on its due day', { 5: slip(), 30: reverse, 37: pay() }, neither],
  ['is reopened just before its due day', { 5: slip(), 27: reverse, 36: pay() }, late(2)],
  ['is hidden only for a day of its last week', { 28: slip(), 29: reverse, 31: pay() }, late(1)],
  ['gets a new due date', { 5: slip(), 70: reverseWithTime, 95: pay() }, neither],
  ['gets a due date in the past', { 5: slip(), 10: reverseDatedBack, 17: pay() }, kept],
  ['gets a due date in the past, and is paid after a week', { 5: slip(), 10: reverseDatedBack, 19: pay() }, late(2)],
  ['was overdue, and gets a due date in the past', { 35: slip(), 70: reverseDatedBack, 71: pay() }, late(41)],
  ['is partly hidden', { 5: slip(40), 20: pay(60), 70: reverse, 71: pay(40) }, neither],
  ['is partly hidden, with a slow treasurer', { 5: slip(40), 35: pay(60, 9), 70: reverse, 71: pay(40) }, neither],
  ['is partly hidden, and the rest is late', { 5: slip(40), 32: pay(60), 70: reverse, 71: pay(40) }, late(2)],
  ['is hidden twice', { 5: slip(), 40: reverse, 42: slip(), 70: reverse, 71: pay() }, neither],
  ['reopens in two steps', { 5: slip(40), 6: slip(60), 40: reverse, 70: reverse, 71: pay() }, late(24)],
  ['has a part payment entered again', { 5: slip(60), 70: reverse, 71: pay(60, 66), 72: pay(40) }, late(42)],
  ['has a part payment replaced', { 5: slip(60), 70: replace, 75: wait }, late(45)],
  ['is paid, and a slip ends in its last week', { 5: slip(40), 25: pay(60), 26: reverse, 33: pay(40) }, neither],
  ['is partly paid, and hidden over its due day', { 26: pay(60), 28: slip(40), 32: reverse, 39: pay(40) }, neither],
  ['has a part payment replaced in its last week', { 5: slip(50), 28: replace, 32: wait }, late(2)],
  ['has a payment replaced by a lower one in its last week', { 5: slip(), 28: replace, 35: pay(50) }, neither],
  ['is paid as shown by a replacement', { 5: slip(50), 25: slip(50), 26: replace, 29: reverse, 36: pay(50) }, neither],
  ['is hidden again after a replacement', { 5: slip(), 40: replace, 45: slip(50), 60: reverse, 61: pay(50) }, neither],
  [
    'stays partly hidden after a replacement',
    { 5: slip(50), 6: slip(50), 40: replace, 70: reverse, 71: pay(50) },
    neither,
  ],
  [
    'has its overdue rest hidden after a replacement',
    { 5: slip(50), 40: replace, 42: slip(50), 70: reverse, 71: pay(50) },
    late(41),
  ],
  ['is set off in time', { 30: (story) => post(story, -100) }, neither],
  ['is set off later', { 40: (story) => post(story, -100) }, late(10)],
])('A bill of 100 that is due on day 30 %s', (_title, steps, verdict) => {
  const story = new PurchaseStory();
  bills(story, member, 100_00, 30);
  const slips: string[] = [];
  let today = 0;
  for (const [day, step] of Object.entries(steps)) {
    passDays(story, Number(day) - today);
    today = Number(day);
    step(story, slips);
  }
  expect(judge(story)).toBe(verdict);
});

it.each([
  [-1, kept],
  [0, late(1)],
])('A payment %d days after a deadline at midnight is %s, and was on time by formula 5', (days, verdict) => {
  const story = new PurchaseStory();
  const dueAt = later(endOfDueDay(daysAfter(story.world.now, 5), 'Africa/Addis_Ababa'), 1);
  post(story, 100, { dueAt });
  passDays(story, 8);
  story.pay(member, 100_00, { paidAt: daysAfter(dueAt, days) });
  expect([judge(story), lenderFiguresIn(story, 5).daysLate]).toEqual([verdict, '0.0']);
});

it('A bill is kept if crates come back and the rest is paid, however late the crates are refunded', () => {
  const milk = article('MILK', '20', { deposit: price('5') });
  const story = new RoundStory().agreed([milk]).opened().closedWith({ MILK: 12 }).ordered().received().billed();
  passDays(story, 10);
  story.does(RecordRoundEmpties, { enterpriseId: member, lines: [{ article: 'MILK', quantity: '12' }] });
  story.pay(member, 240_00);
  passDays(story, 60);
  expect([judge(story.billed()), lenderFiguresIn(story, 5).bills[0]!.daysPastDue]).toEqual([kept, 40]);
});

it.each([
  [0, 20, 25, kept],
  [0, 50, 55, neither],
  [1, 50, 55, neither],
  [9000, 50, 55, kept],
  [0, 50, 83, late(3)],
])(
  'A voided bill with %d paid is billed again on day %d, and paid on day %d: %s',
  (paid, billedOn, paidOn, verdict) => {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice(goods(), 'A');
    if (paid > 0) story.pay(member, paid * 100);
    voids(story.wait(2), invoiceId);
    story.wait(billedOn - 2).invoice(goods(60_000_00), 'B');
    story.wait(paidOn - billedOn).pay(member, story.owes(member));
    expect(judge(story)).toBe(verdict);
  },
);

it('A withdrawn dispute earns no trust for a bill that was void on its due day', () => {
  const story = new PurchaseStory().order().deliver('600');
  const invoiceId = story.invoice(goods(), 'A');
  const disputes = new Disputes(story);
  const { itemId: lineId, action } = openItems(story.account(member))[0]!;
  const opened = disputes.opens({ enterpriseId: member, lineId, action: action! });
  expect(disputes.withdraws(opened, delegateOf(member)).refusal).toBeUndefined();
  voids(story.wait(2), invoiceId);
  story.wait(50).invoice(goods(), 'B');
  story.wait(5).pay(member, story.owes(member));
  expect(judge(story)).toBe(neither);
});

it.each([
  [10, 25, kept],
  [50, 55, neither],
])('A bill that is lowered on day 2, raised on day %d and paid on day %d is %s', (raisedOn, paidOn, verdict) => {
  const story = new PurchaseStory();
  post(story, 100, { dueAt: daysAfter(story.world.now, 30) });
  passDays(story, 2);
  post(story, -99, { itemId: 'lowered', corrects: true });
  story.pay(member, 1_00);
  passDays(story, raisedOn - 2);
  post(story, 99, { itemId: 'raised', corrects: true, dueAt: daysAfter(story.world.now, 30) });
  passDays(story, paidOn - raisedOn);
  story.pay(member, 99_00);
  expect(judge(story)).toBe(verdict);
});

it('A reopened bill can be written off in its extra week, as released programs expect', () => {
  const story = new PurchaseStory();
  post(story, 100, { dueAt: daysAfter(story.world.now, 30) });
  const slipId = idIn(story.pay(member, 100_00), 'itemId');
  passDays(story, 70);
  story.reverse(member, slipId);
  expect(story.entersWriteOff(member, 'posted').refusal).toBeUndefined();
});

it('Reliability counts the same whole days as the record for a lender', () => {
  const story = new PurchaseStory();
  const dueAt = later(endOfDueDay(daysAfter(story.world.now, 5), 'Africa/Addis_Ababa'), 1);
  post(story, 100, { dueAt });
  passDays(story, 20);
  story.pay(member, 100_00, { paidAt: daysAfter(dueAt, 14) });
  expect(judge(story)).toBe(late(15));
  expect(story.world.facts().findLast(({ fact }) => fact === 'obligationDischarged')).toMatchObject({ outcome: '0.5' });
});

describe.each([
  ['at once, at midnight', 0],
  ['20 days before it is shown', 20],
])('A debt that is due %s', (_title, daysAgo) => {
  it.each([
    [7, neither],
    [8, late(1)],
  ])('and is paid after %d days is %s', (paidOn, verdict) => {
    const story = new PurchaseStory();
    story.world.now = later(endOfDueDay(story.world.now, 'Africa/Addis_Ababa'), 1);
    post(story, 100, { dueAt: daysBefore(story.world.now, daysAgo) });
    story.wait(paidOn).pay(member, 100_00);
    expect(judge(story)).toBe(verdict);
  });
});

it('Returned crates stay out of the highest balance if their bill is moved to a later day', () => {
  const story = new PurchaseStory();
  const action = { kind: 'orderRound', id: 'round_1' } as const;
  const from = daysBefore(story.world.now, 1);
  post(story, 100, { action, datedAt: from, dueAt: daysAfter(from, 30) });
  post(story.wait(3), -20, { action, itemId: 'crates' });
  const moves = [{ sourceId: 'posted', from, to: story.world.now }];
  expect(story.does(RedateItems, { party: memberParty(member), action, moves }, systemActor).events).toHaveLength(2);
  expect(lenderFiguresIn(story).highestBalance).toBe('80.00');
});

it('The rest of a bill stays overdue if a set-off is replaced while the bill is issued again', () => {
  const story = new PurchaseStory();
  const credit = { action: { kind: 'sharedAsset', id: 'asset_2' } as const, datedAt: story.world.now };
  post(story, 100, { dueAt: daysAfter(story.world.now, 30) });
  post(story, -40, { ...credit, itemId: 'wrong' });
  post(story.wait(50), 40, { ...credit, itemId: 'withdrawn', undoes: 'wrong' });
  post(story, -100, { itemId: 'voided', corrects: true });
  post(story, 100, { itemId: 'again', corrects: true, dueAt: daysAfter(story.world.now, 30) });
  post(story, -40, { ...credit, itemId: 'right' });
  expect(lenderFiguresIn(story)).toMatchObject({ owed: '60.00', arrearsTo30: '60.00' });
});

it('The rest of a partly paid record stays overdue when its day is corrected', () => {
  const story = new RecordStory().records({ settlement: 'BILLED' });
  story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
  passDays(story, 40);
  story.pay(member, 200_00);
  passDays(story, 10);
  story.corrects({ settlement: 'BILLED', happenedAt: daysAfter(story.flour.happenedAt, 1) });
  expect(lenderFiguresIn(story)).toMatchObject({ owed: '55.00', arrearsTo30: '55.00', bills: [{ daysPastDue: 20 }] });
});

it.each([0, 60_000])(
  'A debt that is due at once gets a week if a slip hides it after %d ms, for an hour',
  (delayMs) => {
    const story = new PurchaseStory();
    const slips: string[] = [];
    post(story, 100, { dueAt: story.world.now });
    story.world.now = later(story.world.now, delayMs);
    slip()(story, slips);
    story.world.now = later(story.world.now, 3_600_000);
    reverse(story, slips);
    story.wait(8).pay(member, 100_00);
    expect(judge(story)).toBe(late(1));
  },
);

it.each<[string, number, Record<number, Step>, number]>([
  ['the week after their approval', -20, { 9: slip(), 10: reverseWithTime, 11: pay() }, 4],
  ['the week after a reopening', 14, { 1: slip(), 20: reverse, 30: slip(), 31: reverseWithTime, 32: pay() }, 5],
  ['the due day only in part', 14, { 1: slip(40), 16: pay(60), 20: reverseWithTime, 45: pay(40) }, 2],
  ['no deadline', 14, { 1: slip(), 12: reverse, 16: slip(), 17: reverseWithTime, 40: pay() }, 0],
])('A reversal that postpones dues keeps their delay if they missed %s', (_title, dueOn, steps, daysPastDue) => {
  const story = new PurchaseStory();
  const billedAt = story.world.now;
  const slips: string[] = [];
  post(story, 100, { action: { kind: duesKind, id: 'dues_1' }, dueAt: daysAfter(billedAt, dueOn) });
  for (const [day, step] of Object.entries(steps)) {
    story.world.now = daysAfter(billedAt, Number(day));
    step(story, slips);
  }
  expect(lenderFiguresIn(story).bills).toMatchObject([{ daysPastDue }]);
});

it('A share that was confirmed before it was billed stays confirmed when it is raised', () => {
  const story = new RecordStory().records({ settlement: 'BILLED' });
  story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
  for (const settlement of ['OUTSIDE', 'BILLED'] as const) {
    passDays(story, 1);
    story.corrects({ settlement });
  }
  passDays(story, 1);
  story.corrects({ settlement: 'BILLED', amount: etb(2_000) });
  const { owed, unconfirmed } = lenderFiguresIn(story);
  expect(Number(unconfirmed)).toBeGreaterThan(0);
  expect(Number(owed) - Number(unconfirmed)).toBeCloseTo(255);
});
