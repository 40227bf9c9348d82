// Calculates what an order round changes in the association's claim for deposits on crates and bottles ("empties"). A
// deposit is neither a cost nor a gain. What a round pays for deposits beyond what it takes in is a claim, until a
// supplier's credit in any round settles it. Amounts are in minor units.
//
// Example: the supplier invoices deposits of 30, members pay 30, and get 12 back for empties. The claim is 12. In a
// later round, the supplier credits 15 without saying what for. Of that, 12 settle the claim, and 3 are a gain.
// A billing has these figures:
// - `paid`: the deposits that the round paid out, less those that it took in.
// - `credits`: the suppliers' "unmarked" credits, of which nobody said whether they are a rebate or for empties.
// - `settled`: the part of `credits` that counts as deposits coming back.
// - `regained`: deposits that officers had given up as lost, and that came back after all.
//
// `sumInBooks` adds up amounts with their tax, or without it if the association is registered for tax.
import { clamp } from 'es-toolkit';
import type { DatedPart } from '../../../accounts/settlement/own-share';
import type { AccountState } from '../../../accounts/state/account';
import { sumDepositClaim, sumLostDeposits } from '../../../accounts/state/store';
import type { FreeLine } from '../events/billing';
import type { BilledDeposits } from '../events/store';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { listLineDeposits } from './free-deposits';
import { combineRecordedInvoices, standingInvoice } from './invoice';
import { isForEmpties, limitToPartOf, sumInBooks, type Bills } from './stock';

/** Lists members' lines of these kinds. DEPOSIT charges a deposit, and EMPTIES refunds one with a negative amount. */
function listBilled(articles: Articles, bills: Bills, ...kinds: string[]) {
  return bills
    .flatMap(({ lines }) => lines.filter(({ kind }) => kinds.includes(kind)))
    .map(({ code = '', minor }) => ({ minor, taxRate: articles.get(code)?.depositTaxRate ?? '0' }));
}

/** The deposits that suppliers invoice and that members get back, less those that members pay. */
function sumDepositsPaid(round: Round, articles: Articles, bills: Bills): number {
  const invoiced = standingInvoice(round, articles).lines.flatMap(listLineDeposits);
  const billed = listBilled(articles, bills, 'DEPOSIT', 'EMPTIES');
  return sumInBooks(round, [...invoiced, ...billed.map((line) => ({ ...line, minor: -line.minor }))]);
}

/** Sums the credits on suppliers' invoices that go to the association. Free lines are those without an article. */
function sumCredits(round: Round, isWanted: (line: FreeLine) => boolean = () => true): number {
  const credits = combineRecordedInvoices(round)
    .freeLines.filter(({ borneBy, amount }) => borneBy === 'ASSOCIATION' && amount.minor < 0)
    .filter(isWanted)
    .map(({ amount, taxRate }) => ({ minor: -amount.minor, taxRate }));
  return sumInBooks(round, credits);
}

/** Whether nobody said if a credit is a rebate or for empties. */
const isUnmarked = ({ isRebate }: FreeLine): boolean => isRebate === undefined;

/** Lists by how much each invoice or credit note changes the claim, so that this is booked on the paper's own day. */
export function listDepositCredits(round: Round, { settled }: BilledDeposits): DatedPart[] {
  const sumFirstPapers = (count: number): number => {
    const roundThen = { ...round, invoices: round.invoices.slice(0, count) };
    return sumCredits(roundThen, isForEmpties) + Math.min(settled, sumCredits(roundThen, isUnmarked));
  };
  if (!round.invoices.some(({ freeLines }) => freeLines?.length)) return [];
  return round.invoices.map(({ owed }, index) => ({
    kind: 'deposits',
    datedAt: owed.invoicedAt,
    minor: sumFirstPapers(index) - sumFirstPapers(index + 1),
  }));
}

const noDeposits: BilledDeposits = { paid: 0, credits: 0, settled: 0, regained: 0 };

/**
 * Finds the figures of the round's last billing. A billing of a release up to 0.6 has none, since it booked deposits as
 * a cost and credits as a gain. Those amounts are reconstructed as `former`, and stay out of the claim.
 */
function findLastDeposits(round: Round, articles: Articles, bills: Bills, supplierTotal: number): BilledDeposits {
  const { billing } = round;
  if (!billing) return noDeposits;
  if (billing.deposits) return billing.deposits;
  // The former amounts are today's, less the refunds and credits that came after that billing.
  const sumRefunds = (ofBills: Bills) => -sumInBooks(round, listBilled(articles, ofBills, 'EMPTIES'));
  const furtherRefunds = Math.max(0, sumRefunds(bills) - sumRefunds([...round.bills.values()]));
  const furtherCredits = Math.max(0, billing.supplierTotal.minor - supplierTotal);
  const former = {
    paid: sumDepositsPaid(round, articles, bills) - furtherRefunds,
    credits: Math.max(0, sumCredits(round) - furtherCredits),
  };
  return { ...noDeposits, former };
}

/** What the round adds to its book's claim. */
export const sumClaimed = ({ paid, settled }: BilledDeposits = noDeposits): number => paid - settled;

/**
 * A supplier can credit empties before members are refunded for them. This estimates that part of the credits: the
 * deposits that members still hold from this round, or the excess over what the round paid, if that is more.
 */
function sumEarlyCredits(round: Round, articles: Articles, bills: Bills, paid: number): number {
  const heldByMembers = sumInBooks(round, listBilled(articles, bills, 'DEPOSIT', 'EMPTIES'));
  return clamp(Math.max(heldByMembers, -paid), 0, sumCredits(round, isForEmpties));
}

type Flows = Pick<BilledDeposits, 'paid' | 'credits'> & { readonly early: number };

/**
 * Calculates how much of the unmarked `credits` settles deposits, including deposits that were given up as lost. With a
 * claim of 7 and 5 lost, a credit of 15 has 12 `settled`, of which 5 are `regained`. Only what changed since the `last`
 * billing counts, so billing the round again moves nothing else.
 */
function settleCredits(last: BilledDeposits, { paid, credits, early }: Flows, account: AccountState): BilledDeposits {
  if (paid === last.paid && credits === last.credits) return last;
  const morePaid = paid - last.paid;
  const claim = sumDepositClaim(account) + morePaid;
  const lost = sumLostDeposits(account);
  // Credits settle what the book claims or has lost, but no more than this billing adds in deposits and credits. If the
  // round now paid less than before, up to that much of an earlier settlement is undone.
  const mostSettled = Math.max(0, morePaid) + Math.max(0, credits - last.credits);
  const mostUndone = Math.min(0, morePaid);
  const settleable = clamp(claim + lost, mostUndone, mostSettled);
  const settled = clamp(last.settled + settleable, 0, credits);
  const moreSettled = settled - last.settled;
  // What comes back beyond the claim is regained, except for `early` credits, which members will still be refunded. It
  // is never negative, since only two officers together can give deposits up again.
  const cameBack = Math.max(0, Math.min(moreSettled - claim - early, moreSettled - morePaid, lost));
  return { paid, credits, settled, regained: last.regained + cameBack };
}

/** The round's deposit figures for a new billing. `account` is the book's own, which has the claim of all rounds. */
export function calculateDeposits(
  round: Round,
  articles: Articles,
  { bills, supplierTotal }: { readonly bills: Bills; readonly supplierTotal: number },
  account: AccountState,
): BilledDeposits {
  const last = findLastDeposits(round, articles, bills, supplierTotal);
  const paid = sumDepositsPaid(round, articles, bills) - sumCredits(round, isForEmpties);
  const credits = sumCredits(round, isUnmarked);
  const early = sumEarlyCredits(round, articles, bills, paid);
  if (!last.former) return settleCredits(last, { paid, credits, early }, account);
  // `limitToPartOf` keeps `paid` between zero and the former amount, which may be negative.
  const former = { paid: limitToPartOf(last.former.paid, paid), credits: Math.min(last.former.credits, credits) };
  return {
    ...settleCredits(last, { paid: paid - former.paid, credits: credits - former.credits, early }, account),
    former,
  };
}
