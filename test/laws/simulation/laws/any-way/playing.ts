// Plays a case in a new association: its rules, one way to enter it, and the payments.
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { instant, type Instant } from '@jointly/kernel';
import { isMembersBill, listDebts, type AccountItem } from '../../books';
import { listEvents } from '../../deeds/records';
import { buyerId } from '../../founding';
import { pay } from '../../moves/payments';
import { saleOf } from '../../moves/sale-state';
import { Play } from '../../play';
import { asRecord } from './as-record';
import { asRound } from './as-round';
import { afterRebate, findDay, sumValue, toMoney, type Case, type Player, type Way } from './cases';
import { longWay } from './long-way';
import { giveRebate } from './rebate';
import { byPieces, shortMachine } from './short-machine';
import { shortPurchase } from './short-purchase';
import { shortSale } from './short-sale';
import { hasEqualShares, shortFair } from './short-fair';

/** The rebate on a trade of 28 December is entered in the next year. */
const daysUntilRebate = 6;
const daysUntilPayment = 11;
/** By then a machine has issued its monthly invoices. */
const daysUntilLatePayment = 30;

/** Lists the ways in which this case can be entered. A single purchase has only one article. */
export function listWays({
  kind,
  bills,
  rows,
  secondArticle,
  isCreditedNextYear,
}: Case): (readonly [name: string, enter: Player])[] {
  const ways: Record<string, Partial<Way>> = {
    'as a round': asRound,
    ...(!secondArticle && { 'step by step': longWay, 'at a known price': shortPurchase }),
    // On the long way somebody witnesses each use. Here its payment or the logbook does.
    'with a machine that is set up at once': shortMachine({ isBooked: true, hasLogbook: bills !== 'paid' }),
    'from a logbook': shortMachine({ isBooked: false, hasLogbook: true }),
    'by the number of pieces': byPieces,
    'as a sale to a known buyer': shortSale,
    ...(hasEqualShares(rows) && { 'as a fair with equal shares': shortFair }),
    ...(!isCreditedNextYear && { 'as a billed record': asRecord }),
  };
  return Object.entries(ways).flatMap(([name, way]) => (way[kind] ? [[name, way[kind]] as const] : []));
}

export const playCase = (papers: Case, enter: Player, play = new Play(papers)): Play =>
  finishCase(papers, beginCase(papers, enter, play));

/** Plays until the bills are issued, and a buyer has made its first payment. */
export function beginCase(papers: Case, enter: Player, play = new Play(papers)): Play {
  if (Object.keys(papers.rules).length > 0)
    play.step('the rules are set', () => play.officer(domain.ChangeRules, papers.rules));
  play.world.passTime(findDay(papers));
  play.step('it is entered', () => enter(play, papers));
  play.world.passTime(findDay(papers, daysUntilRebate));
  if (papers.rebate) play.step('the price is lowered', () => giveRebate(play, papers));
  play.world.passTime(findDay(papers, daysUntilPayment));
  return papers.kind === 'SALE' ? play.step('the buyer pays', () => payAsBuyer(play, afterRebate(papers))) : play;
}

/** All plays end on the same day, when unpaid bills are overdue. Commitments are judged at the last event. */
export function finishCase(papers: Case, play: Play): Play {
  const isLate = papers.shortfall !== undefined || papers.kind === 'MACHINE';
  const paidAt = findDay(papers, isLate ? daysUntilLatePayment : daysUntilPayment);
  play.world.passTime(paidAt);
  if (papers.shortfall) play.step('the buyer’s rest is settled', () => settleShortfall(play, papers, paidAt));
  if (papers.bills.endsWith('written off')) play.step('a bill is lost', () => loseFirstBill(play, papers, paidAt));
  if (papers.bills !== 'unpaid') play.step('all debts are paid', () => payAll(play, paidAt));
  play.world.passTime(instant('2027-04-01T08:00:00Z'));
  return play.step('the end', () => play.officer(domain.RegisterSupplier, { name: 'Last' }));
}

const listDebtsOf = ({ world }: Play, id?: string) => listDebts(world).filter(({ whose }) => whose.party.id === id);

const payOn = (play: Play, debt: AccountItem, paidAt: Instant, minor = debt.open) =>
  pay(play, debt, { paidAt, amount: toMoney(minor), evidence: paper });

const writeOff = (play: Play, { whose, itemId }: AccountItem) =>
  play.officer(domain.WriteOff, { ...whose, itemId, beforeDue: true, reason: 'It will never be paid.' });

/** Money is received before it is paid out. */
function payAll(play: Play, paidAt: Instant): void {
  for (const debt of listDebts(play.world).toSorted((left, right) => right.minor - left.minor))
    payOn(play, debt, paidAt);
}

function loseFirstBill(play: Play, { rows, bills }: Case, paidAt: Instant): void {
  for (const bill of listDebtsOf(play, rows[0]?.enterpriseId).filter(isMembersBill)) {
    if (bills === 'half written off') payOn(play, bill, paidAt, Math.floor(bill.open / 2));
    writeOff(play, bill);
  }
}

/** A part payment covers price and tax in proportion. */
function payAsBuyer(play: Play, papers: Case): void {
  const missing = papers.shortfall?.amount ?? 0;
  const paid = sumValue(papers) - missing;
  for (const bill of listDebtsOf(play, buyerId))
    payOn(play, bill, findDay(papers, daysUntilPayment), Math.ceil((bill.open * paid) / sumValue(papers)));
  shareProceeds(play, missing > 0 ? paid : undefined);
}

function settleShortfall(play: Play, { shortfall }: Case, paidAt: Instant): void {
  for (const bill of listDebtsOf(play, buyerId)) {
    if (shortfall?.rest === 'paid') payOn(play, bill, paidAt);
    else writeOff(play, bill);
  }
  shareProceeds(play);
}

/** A record has no such step. A sale to a known buyer needs it only for a part payment. */
function shareProceeds(play: Play, paidPart?: number): void {
  for (const { data } of listEvents(play.world, 'SaleLotJudged').slice(0, 1)) {
    const { saleId, lotId } = data;
    if (paidPart)
      play.officer(domain.ShareSaleProceeds, { saleId, partPayments: [{ lotId, amount: toMoney(paidPart) }] });
    else if (!saleOf(play, saleId).knownBuyer) play.officer(domain.ShareSaleProceeds, { saleId });
  }
}
