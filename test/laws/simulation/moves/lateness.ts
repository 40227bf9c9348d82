// What happens around the due day of a member's bill. Each move plays a whole story, which takes weeks or months.
import { omit } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { etb, kg, oilCluster, paper, price, supplierId } from '@jointly/domain/testing';
import { daysAfter, money, type EnterpriseId } from '@jointly/kernel';
import { isMembersBill, listDebts, type AccountItem } from '../books';
import { findMidnight } from '../deeds/due-days';
import { buyerId, members } from '../founding';
import { attempt, created, type Play } from '../play';
import { associationMoves } from './association';
import { advance, reason, type Moves } from './course';
import { dispute, disputeBill } from './disputes';
import { enterAgain } from './entering-again';
import { callFair } from './fair';
import { loweredBillMoves } from './lowered-bills';
import { pay, payIn } from './payments';
import { buyAtKnownPrice } from './purchase-known-price';
import { purchaseOf } from './purchase-settling';
import { answers, correcting, corrections, enterRecord, record, scaleAmounts, withdrawRecord } from './record';
import { round } from './round';
import { billRound } from './round-billing';

const listOpenBills = ({ world }: Play) => listDebts(world).filter(isMembersBill);
const anyBillOf = (play: Play, actionId: string) =>
  play.dice.pick(listOpenBills(play).filter(({ action }) => action?.id === actionId));
export const memberOf = ({ whose }: AccountItem) => whose.party.id as EnterpriseId;
const listRest = (play: Play, bill: AccountItem) =>
  listOpenBills(play).filter(
    (openBill) => openBill.action?.id === bill.action?.id && memberOf(openBill) === memberOf(bill),
  );

function recordTrade(play: Play, kind: 'PURCHASE' | 'SALE', enterpriseId: EnterpriseId, minor: number): string {
  const rows = [enterpriseId, members.findLast((id) => id !== enterpriseId)!].map((id) => ({
    enterpriseId: id,
    quantity: '100',
  }));
  const goods = { title: 'Flour', unit: 'kg', amount: money(2 * minor, 'ETB'), rows, happenedAt: play.now };
  const invoice = { supplierId: kind === 'SALE' ? buyerId : supplierId, reference: `L-${play.now}`, evidence: paper };
  const statement = { clusterId: oilCluster, kind, settlement: 'BILLED', ...goods, ...invoice } as const;
  return advance(play, record, enterRecord(play, domain.withWholeDays(statement, play.world.timeZone)));
}

const billOfPurchase = (play: Play) => anyBillOf(play, buyAtKnownPrice(play));
const billOfRound = (play: Play) => anyBillOf(play, advance(play, round, round.open(play)));
const billOfFair = (play: Play) => anyBillOf(play, callFair(play).campaignId);
export const billOfRecord = (play: Play) =>
  anyBillOf(play, recordTrade(play, 'PURCHASE', play.dice.pick(members), 800_00));

function duesOrOldBill(play: Play): AccountItem {
  associationMoves['dues are charged']!(play);
  return play.dice.pick(listOpenBills(play).filter(({ action }) => action));
}

export const anyBill = (play: Play) =>
  play.dice.pick([billOfPurchase, billOfRound, billOfRecord, duesOrOldBill, billOfFair])(play);

/** Waits until some days after the bill's due date. */
export const waitPastDue = ({ world, dice }: Play, { dues }: AccountItem, days: readonly number[]) =>
  world.passTime(daysAfter(dues.at(-1)!.dueAt, dice.pick(days)));

export function payRest(play: Play, bill: AccountItem): void {
  play.wait(play.dice.pick([0.01, 0, 7, 8, 45]));
  if (!play.dice.oneIn(5)) for (const rest of listRest(play, bill)) pay(play, rest);
}

/** Settles a bill, or a part of it, by mistake. Returns the correction. */
type Slip = (play: Play, bill: AccountItem, minor: number) => () => unknown;

const wrongPayment = (play: Play, bill: AccountItem, minor: number) =>
  created(pay(play, bill, { amount: money(minor, 'ETB') }), 'itemId');

export const movedPayment: Slip = (play, bill, minor) => {
  const wrong = { replaces: wrongPayment(play, bill, minor), formerParty: bill.whose.party, paidAt: play.now };
  const payer = members.findLast((id) => id !== memberOf(bill))!;
  return () =>
    payIn(play, payer, minor / 100, { ...wrong, ...omit(bill.whose, ['party']), amount: money(minor, 'ETB') });
};

const reversedPayment: Slip = (play, bill, minor) => {
  const wrong = { ...bill.whose, itemId: wrongPayment(play, bill, minor), reason };
  return () => play.officer(domain.ReverseItem, { ...wrong, ...(!play.dice.oneIn(2) && { dueAt: play.inDays(10) }) });
};

const wrongProceeds: Slip = (play, bill, minor) => {
  const recordId = recordTrade(play, 'SALE', memberOf(bill), minor);
  return () => withdrawRecord(play, recordId);
};

const wrongWriteOff: Slip = (play, { whose, itemId: billId }) => {
  const itemId = created(
    play.officer(domain.WriteOff, { ...whose, itemId: billId, reason, beforeDue: true }),
    'itemId',
  );
  return () => play.officer(domain.ReverseItem, { ...whose, itemId, reason });
};

const correctedLate =
  (slip: Slip, daysPastDue = [-12, -12, -5, 0, 3]) =>
  (play: Play) => {
    const bill = anyBill(play);
    waitPastDue(play, bill, daysPastDue);
    const correct = slip(play, bill, Math.ceil(bill.open * play.dice.pick([1, 1, 0.4])));
    if (play.dice.oneIn(3)) payRest(play, bill);
    play.wait(play.dice.pick([45, 2, 12, 16]));
    correct();
    if (play.dice.oneIn(4)) attempt(() => raise(play, bill));
    if (play.dice.oneIn(5)) attempt(() => postAgain(play, bill));
    payRest(play, bill);
  };

function postAgain(play: Play, { action }: AccountItem): void {
  if (action?.kind === 'recordedAction') corrections['its day is corrected']!(play, action.id);
  if (action?.kind === 'bulkPurchase' || action?.kind === 'orderRound') enterAgain(play, action.id);
}

function returnCrates(play: Play): void {
  const bill = billOfRound(play);
  const roundId = bill.action!.id;
  waitPastDue(play, bill, [-5, -5, 3]);
  const byDeposit = { deposit: price('3'), quantity: 4 };
  play.officer(domain.RecordRoundEmpties, { roundId, enterpriseId: memberOf(bill), byDeposit });
  pay(play, bill, { amount: money(Math.max(1, bill.open - play.dice.pick([12_00, 12_00, 20_00])), 'ETB') });
  waitPastDue(play, bill, [40, 5]);
  billRound(play, roundId);
}

function returnGoods(play: Play): void {
  const bill = billOfPurchase(play);
  const purchaseId = bill.action!.id;
  pay(play, bill, { amount: money(Math.ceil(bill.open * play.dice.pick([0.8, 0.5])), 'ETB') });
  waitPastDue(play, bill, [40, 5]);
  const note = {
    purchaseId,
    supplierId,
    credits: play.anyId(purchaseId, 'invoiceId'),
    number: `back-${play.now}`,
    evidence: paper,
  };
  const returned = [{ enterpriseId: memberOf(bill), quantity: kg(10) }];
  play.officer(domain.RecordInvoice, { ...note, returned, lines: [{ kind: 'GOODS', amount: etb(80) }] });
}

function raiseInvoice(play: Play, { action }: AccountItem): void {
  const purchaseId = action!.id;
  const [corrects, { number, total }] = play.dice.pick([...purchaseOf(play, purchaseId).invoices]);
  const lines = [{ kind: 'GOODS' as const, amount: money(Math.round(total.minor * 1.15), 'ETB') }];
  play.officer(domain.RecordInvoice, { purchaseId, supplierId, number, lines, evidence: paper, corrects });
}

function addGoods(play: Play, bill: AccountItem): void {
  const roundId = bill.action!.id;
  const goods = { source: 'SHELF', name: 'Honey', unit: 'jar', unitPrice: price('98'), quantity: '1' } as const;
  play.officer(domain.RecordRoundExtra, { roundId, ...goods, enterpriseId: memberOf(bill), evidence: paper });
  billRound(play, roundId);
}

const raiseRecord = (play: Play, { action }: AccountItem) =>
  correcting((old) => ({ ...old, ...scaleAmounts(old, 1.15) }))(play, action!.id);

const waysToRaise: Record<string, typeof addGoods> = {
  bulkPurchase: raiseInvoice,
  orderRound: addGoods,
  recordedAction: raiseRecord,
};
const raise = (play: Play, bill: AccountItem) => waysToRaise[bill.action!.kind]?.(play, bill);

const disputedIncrease = (issue: typeof anyBill) => (play: Play) => {
  const bill = issue(play);
  if (bill.action?.kind === 'recordedAction' && !play.dice.oneIn(3))
    play.member(domain.ConfirmRecordedAction, { recordId: bill.action.id, enterpriseId: memberOf(bill) });
  waitPastDue(play, bill, [10, 10, -3]);
  raise(play, bill);
  if (play.dice.oneIn(3)) postAgain(play, bill);
  disputeBill(play, play.dice.pick(listRest(play, bill).slice(-1)));
  if (play.dice.oneIn(3)) postAgain(play, bill);
};

function leaveRecordUnanswered(play: Play): void {
  const bill = billOfRecord(play);
  play.wait(play.dice.pick([200, 89, 91, 40]));
  if (!play.dice.oneIn(2)) return;
  play.dice.pick([...Object.values(answers), ...Object.values(corrections), dispute])(play, bill.action!.id);
  payRest(play, bill);
}

/** A form stores a deadline as the midnight after its day, and a payment's day as the midnight before it. */
function payOnNextDay(play: Play): void {
  play.world.passTime(findMidnight(play.now, play.world.timeZone));
  const bill = billOfPurchase(play);
  const midnight = findMidnight(bill.dues[0]!.dueAt, play.world.timeZone);
  waitPastDue(play, bill, [1.5, 12.5]);
  pay(play, bill, { paidAt: daysAfter(midnight, play.dice.pick([0, -1])), ...play.dice.maybe({ evidence: paper }) });
}

function correctOnDueDay(play: Play): void {
  const bill = anyBill(play);
  const correct = movedPayment(play, bill, bill.open);
  waitPastDue(play, bill, [0, -3, -7]);
  correct();
  waitPastDue(play, bill, [1]);
  payRest(play, bill);
}

function hideAndRaise(play: Play): void {
  const bill = anyBill(play);
  const correct = movedPayment(play, bill, bill.open);
  waitPastDue(play, bill, [20]);
  correct();
  raise(play, bill);
  payRest(play, bill);
}

function postponeOverdue(play: Play): void {
  const bill = play.dice.pick([duesOrOldBill, anyBill])(play);
  waitPastDue(play, bill, [100, 3]);
  const reverse = reversedPayment(play, bill, bill.open);
  play.wait(1);
  reverse();
}

function setOffLate(play: Play): void {
  const bill = anyBill(play);
  waitPastDue(play, bill, [5, -1, 40]);
  recordTrade(play, 'SALE', memberOf(bill), bill.open);
}

export const latenessMoves: Moves = {
  'a recorded bill gets no answer for months': leaveRecordUnanswered,
  'the wrong member is credited, and that is corrected late': correctedLate(movedPayment),
  'the wrong member is credited while it is overdue': correctedLate(movedPayment, [3, 40]),
  'the wrong member gets proceeds, which are withdrawn late': correctedLate(wrongProceeds),
  'the wrong bill is written off, and that is reversed late': correctedLate(wrongWriteOff),
  'a friend enters a payment, and reverses it late': correctedLate(reversedPayment),
  'the wrong member is credited, and that is corrected on the due day': correctOnDueDay,
  'a friend hides a bill, which is then raised': hideAndRaise,
  'a friend postpones an overdue debt by a reversal': postponeOverdue,
  'crates come back, the rest is paid, and the round is billed again late': returnCrates,
  'goods go back, the rest is paid, and the credit note comes late': returnGoods,
  'the increase of a purchase’s overdue bill is disputed': disputedIncrease(billOfPurchase),
  'the increase of a round’s overdue bill is disputed': disputedIncrease(billOfRound),
  'the increase of a record’s overdue bill is disputed': disputedIncrease(billOfRecord),
  'a payment is dated the day after its deadline': payOnNextDay,
  'proceeds settle an overdue bill': setOffLate,
  ...loweredBillMoves,
};
