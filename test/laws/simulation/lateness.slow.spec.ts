import { ChangeRules, PostObligation, ProposeDisputeOutcome, ReverseItem, WriteOff } from '@jointly/domain';
import { etb, memberId } from '@jointly/domain/testing';
import { daysAfter, systemActor } from '@jointly/kernel';
import { listDebts } from './books';
import { withFigures } from './figures';
import { lateMeansLate } from './laws/late';
import { disputeBill } from './moves/disputes';
import { payIn } from './moves/payments';
import { Play } from './play';
import { replaySaved } from './saved';
import type { Step } from './history';

/** Each has a move, and the seed for its choices. */
const pastBreaches: Record<string, readonly [move: string, seed: number]> = {
  'a lender sees an unanswered bill, which counts after 90 days': ['a recorded bill gets no answer for months', 0],
  'a member that saw nothing to pay is not late': ['the wrong member is credited, and that is corrected late', 0],
  'withdrawn proceeds leave time to pay': ['the wrong member gets proceeds, which are withdrawn late', 0],
  'a reversed write-off leaves time to pay': ['the wrong bill is written off, and that is reversed late', 0],
  'a friend’s slip earns no trust': ['a friend enters a payment, and reverses it late', 0],
  'a correction on the due day leaves time to pay': [
    'the wrong member is credited, and that is corrected on the due day',
    0,
  ],
  'a paid increase does not make a hidden bill kept': ['a friend hides a bill, which is then raised', 0],
  'overdue dues stay overdue after a slip': ['a friend postpones an overdue debt by a reversal', 0],
  'returned crates were never owed': ['crates come back, the rest is paid, and the round is billed again late', 0],
  'a bill stays overdue beside its disputed increase': ['the increase of a record’s overdue bill is disputed', 0],
  'a confirmed bill stays overdue when its day is corrected': [
    'the increase of a record’s overdue bill is disputed',
    75,
  ],
  'a deadline at midnight ends the day before': ['a payment is dated the day after its deadline', 0],
  'a punctual member keeps its record after a refund': ['a purchase refunds a member, and then costs more', 0],
  'a lowered bill earns no trust': ['a friend lowers a fair’s bill over its due day', 0],
  'a bounced payment gives no time': ['a payment bounces three times', 0],
  'the mended cause of a reversal counts': ['a reversal gives the wrong cause, and is mended', 0],
  'a correction does not hide a payment that bounces': ['a corrected payment bounces', 0],
  'only the part that a slip hid gets time': ['a payment bounces, and another was the wrong member’s', 0],
  'an objection holds a bill for a limited time': ['nobody answers an objection for a year', 0],
  'a dispute holds a bill for a limited time': ['nobody answers a dispute or a notice of payment for a year', 0],
};

it.each(Object.entries(pastBreaches))('Late means late: %s', async (_title, [move, seed]) => {
  const steps = [['lateness', move, seed, 'plainly']] as const;
  expect(await replaySaved({ law: lateMeansLate, seed: 0, steps })).toBeUndefined();
});

it.each<[string, Step[]]>([
  [
    'dues that are approved after their due day leave time to pay',
    [
      ['association', 'dues are charged and taken back', 0, 'without approval'],
      ['lateness', 'a payment is dated the day after its deadline', 0, 'plainly'],
      ['association', 'officers decide on what has waited', 0, 'plainly'],
    ],
  ],
  [
    'a set-off that is entered again leaves the rest overdue',
    [
      ['campaign', 'a cost is corrected', 368941, 'plainly'],
      ['machine', 'runs its course', 978384, 'plainly'],
      ['payments', 'a payment is entered late', 67181, 'plainly'],
      ['machine', 'a use was that of another member', 765699, 'plainly'],
    ],
  ],
  [
    'an earlier due date from a reversal counts',
    [
      ['campaign', 'it is ended again', 0, 'plainly'],
      ['payments', 'a payment is entered for the wrong member', 0, 'plainly'],
      ['payments', 'a payment is reversed', 757452, 'plainly'],
      ['payments', 'a payment is entered late', 809884, 'plainly'],
      ['payments', 'a payment is entered late', 0, 'plainly'],
    ],
  ],
  [
    'an amount that is billed again gets its week, also after a payment was entered late',
    [
      ['campaign', 'a called pledge is corrected', 374693, 'plainly'],
      ['payments', 'a payment is entered late', 859667, 'plainly'],
      ['payments', 'a payment is entered late', 0, 'plainly'],
      ['campaign', 'a called pledge is another member’s', 0, 'plainly'],
    ],
  ],
])('Late means late: %s', async (_title, steps) => {
  expect(await replaySaved({ law: lateMeansLate, seed: 0, steps })).toBeUndefined();
});

const party = { kind: 'MEMBER', id: memberId(1) } as const;

/** Posts a bill or a credit to the first member's account. */
function post(play: Play, itemId: string, birr: number, more: object = {}): void {
  const item = { itemId, action: { kind: 'sharedAsset', id: 'asset_1' } as const, amount: etb(birr), ...more };
  expect(play.world.ask(PostObligation, { party, ...item }, systemActor).refusal).toBeUndefined();
}

const credit = (itemId: string, birr: number) => (play: Play) =>
  post(play, itemId, -birr, { action: { kind: 'sharedAsset', id: `asset_${itemId}` }, datedAt: play.inDays(-1) });
const withdraw = (birr: number) => (play: Play) =>
  post(play, 'withdrawn', birr, { action: { kind: 'sharedAsset', id: 'asset_wrong' }, undoes: 'wrong' });

const pay = (birr: number) => (play: Play) => payIn(play, party.id, birr);
const payOut = (play: Play) => payIn(play, party.id, 60, { direction: 'OUT', obligationId: 'wrong' });
const claimBack = (play: Play) =>
  post(play, 'withdrawn', 60, { action: { kind: 'sharedAsset', id: 'asset_wrong' }, undoes: 'wrong', dueAt: play.now });
const raise = (play: Play) => post(play, 'increase', 50, { corrects: true, dueAt: play.inDays(30) });
const lower = (billId: string, birr: number) => (play: Play) => post(play, 'lowered', -birr, { undoes: billId });
const correct = (itemId: string, birr: number) => (play: Play) =>
  post(play, itemId, birr, { corrects: true, ...(birr > 0 && { dueAt: play.inDays(30) }) });

const reverse = (daysToPay?: number) => (play: Play) => {
  const { itemId } = play.world.log.findLast(({ type, data }) => type === 'ItemPosted' && data['paidAt'])!.data;
  const dueAgain = daysToPay && { dueAt: play.inDays(daysToPay) };
  play.officer(ReverseItem, { party, itemId: itemId as string, reason: 'It bounced.', ...dueAgain });
};

function payOtherBillThatIsVoided(play: Play): void {
  const action = { kind: 'sharedAsset', id: 'asset_other' } as const;
  post(play, 'other', 100, { action, dueAt: play.inDays(1) });
  pay(100)(play);
  post(play, 'voided', -100, { action, undoes: 'other' });
}

const billEarlier = (play: Play) => post(play, 'other', 50, { dueAt: play.inDays(1) });

function lowerOtherBillBriefly(play: Play): void {
  lower('other', 50)(play);
  post(play, 'restored', 50, { undoes: 'lowered' });
}

const nextAction = { kind: 'sharedAsset', id: 'asset_next' } as const;
const raiseNext = (play: Play) =>
  post(play, 'raised', 50, { action: nextAction, corrects: true, dueAt: play.inDays(30) });

function billAndLower(play: Play): void {
  post(play, 'next', 100, { action: nextAction, dueAt: play.inDays(30) });
  post(play, 'lowered', -20, { action: nextAction, corrects: true });
  post(play, 'spent', 20, { action: { kind: 'sharedAsset', id: 'asset_other' }, dueAt: play.inDays(30) });
}

const writeOff = (play: Play) =>
  play.officer(WriteOff, { party, itemId: 'bill', reason: 'It is lost.', beforeDue: true });

const excuse = (billId: string) => (play: Play) => {
  const bill = listDebts(play.world).find(({ itemId }) => itemId === billId)!;
  const { left: _, ...disputed } = disputeBill(play, bill);
  play.officer(ProposeDisputeOutcome, { ...disputed, excused: true, grounds: 'The road was closed.' });
};

function raiseWithLessGrace(play: Play): void {
  play.officer(ChangeRules, { graceDays: 5 });
  raise(play);
}

it.each<[string, Record<number, (play: Play) => void>]>([
  ['is hidden by a set-off that is mostly withdrawn', { 26: credit('wrong', 100), 28: withdraw(90) }],
  ['is settled as shown after a reopening', { 5: credit('wrong', 40), 26: withdraw(40), 27: credit('right', 60) }],
  [
    'is settled as shown just before it reopens',
    { 5: credit('wrong', 40), 26: credit('right', 60), 26.25: withdraw(40) },
  ],
  ['is raised with a shorter grace period', { 5: credit('first', 100), 6: raiseWithLessGrace, 39: credit('rest', 50) }],
  ['is paid, and its excused increase is late', { 5: pay(100), 6: raise, 7: excuse('increase'), 50: pay(50) }],
  ['is partly paid, and its excused rest is late', { 5: pay(60), 7: excuse('bill'), 50: pay(40) }],
  [
    'is partly written off, and the rest reopens',
    { 1: credit('wrong', 60), 2: writeOff, 70: withdraw(60), 71: pay(60) },
  ],
  [
    'is lowered and billed again, and a reversal moves only its rest',
    { 19: correct('less', -60), 21: pay(40), 26: correct('again', 60), 38: reverse(10) },
  ],
  [
    'is settled, and a payout is claimed back',
    { 1: pay(100), 2: credit('wrong', 60), 3: payOut, 20: claimBack, 24: pay(30), 40: pay(30) },
  ],
  [
    'is settled, and a payout is claimed back at once',
    { 1: pay(100), 2: credit('wrong', 60), 3: payOut, 4: claimBack, 9: pay(60) },
  ],
  ['reopens with only three days to pay', { 1: pay(100), 15: reverse(3), 25: pay(100) }],
  [
    'is overdue, and gets an early payment that is reversed',
    { 1: billEarlier, 2: pay(100), 40: lower('other', 50), 41: reverse(10) },
  ],
  [
    'is overpaid, and the next is lowered at once and raised later',
    { 1: pay(200), 2: billAndLower, 50: raiseNext, 51: pay(50) },
  ],
  [
    'is overdue, and briefly gets the payment of another bill',
    { 1: billEarlier, 40: pay(50), 50: lowerOtherBillBriefly },
  ],
  [
    'reopens and is paid, while its increase stays open',
    { 4: credit('wrong', 40), 5: pay(60), 12: raise, 37: reverse(), 38: pay(60), 50: withdraw(40) },
  ],
  [
    'reopens, and is hidden again over its due day',
    { 1: pay(60), 25: reverse(), 26: pay(100), 31: reverse(), 45: pay(100) },
  ],
  [
    'is paid by a reversal’s due day, and only its increase remains',
    { 5: pay(100), 40: reverse(10), 45: pay(100), 46: raise, 47: pay(50), 48: lower('bill', 100) },
  ],
  [
    'is paid with money from a voided bill, and is raised and lowered',
    { 5: payOtherBillThatIsVoided, 40: raise, 41: pay(50), 42: lower('bill', 30) },
  ],
  [
    'is paid while it is void, and is billed again, raised and lowered',
    { 2: correct('void', -100), 3: pay(100), 4: correct('again', 100), 40: raise, 41: pay(50), 42: lower('again', 30) },
  ],
])('Late means late: a bill of 100 that is due on day 30 %s', async (_title, steps) => {
  const history = { seed: 0, steps: [] };
  const play = new Play(history);
  post(play, 'bill', 100, { dueAt: play.inDays(30) });
  const billedAt = play.now;
  for (const [day, step] of Object.entries(steps)) {
    play.world.passTime(daysAfter(billedAt, Number(day)));
    step(play);
  }
  play.wait(5);
  await withFigures(play.world, async (figures) => lateMeansLate.check({ history, play, figures }));
});
