// A deposit is neither a cost nor a gain. What a round pays for deposits beyond what it takes in is a claim of its
// book, until a supplier's credit in any round settles it. Amounts are in minor units.
import { clamp } from 'es-toolkit';
import type { DatedPart } from '../../../accounts/settlement/own-share';
import type { AccountState } from '../../../accounts/state/account';
import { sumDepositClaim, sumLostDeposits } from '../../../accounts/state/store';
import type { FreeLine } from '../events/billing';
import type { BilledDeposits } from '../events/store';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { combineRecordedInvoices, standingInvoice } from './invoice';
import { depositAmounts } from './order';
import { isForEmpties, limitToPartOf, sumInBooks, type Bills } from './stock';

function listBilled(articles: Articles, bills: Bills, ...kinds: string[]) {
  return bills
    .flatMap(({ lines }) => lines.filter(({ kind }) => kinds.includes(kind)))
    .map(({ code = '', minor }) => ({ minor, taxRate: articles.get(code)?.depositTaxRate ?? '0' }));
}

/** The deposits that suppliers invoice and that members get back, less those that members pay. */
function sumDepositsPaid(round: Round, articles: Articles, bills: Bills): number {
  const invoiced = standingInvoice(round, articles).lines.flatMap((line) => depositAmounts(line, line.quantity));
  const billed = listBilled(articles, bills, 'DEPOSIT', 'EMPTIES');
  return sumInBooks(round, [...invoiced, ...billed.map((line) => ({ ...line, minor: -line.minor }))]);
}

function sumCredits(round: Round, isWanted: (line: FreeLine) => boolean = () => true): number {
  const credits = combineRecordedInvoices(round)
    .freeLines.filter(({ borneBy, amount }) => borneBy === 'ASSOCIATION' && amount.minor < 0)
    .filter(isWanted)
    .map(({ amount, taxRate }) => ({ minor: -amount.minor, taxRate }));
  return sumInBooks(round, credits);
}

const isUnmarked = ({ isRebate }: FreeLine): boolean => isRebate === undefined;

/** Lists what the credits on each of the suppliers' papers change in the claim. */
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

/** Up to 0.6, a billing made deposits a cost and credits a gain. They stay so, and only further ones are a claim. */
function findLastDeposits(round: Round, articles: Articles, bills: Bills, supplierTotal: number): BilledDeposits {
  const { billing } = round;
  if (!billing || billing.deposits) return billing?.deposits ?? noDeposits;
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
 * The part of the round's credits for empties that may have come before their refunds. Members still hold such empties
 * of this round, or the credits exceed what the round paid.
 */
function sumEarlyCredits(round: Round, articles: Articles, bills: Bills, paid: number): number {
  const heldByMembers = sumInBooks(round, listBilled(articles, bills, 'DEPOSIT', 'EMPTIES'));
  return clamp(Math.max(heldByMembers, -paid), 0, sumCredits(round, isForEmpties));
}

type Flows = Pick<BilledDeposits, 'paid' | 'credits'> & { readonly early: number };

/** Only a change of the round's own figures settles more or less, so that billing it again moves nothing else. */
function settleCredits(last: BilledDeposits, { paid, credits, early }: Flows, account: AccountState): BilledDeposits {
  if (paid === last.paid && credits === last.credits) return last;
  const morePaid = paid - last.paid;
  const claim = sumDepositClaim(account) + morePaid;
  const lost = sumLostDeposits(account);
  const mostSettled = Math.max(0, morePaid) + Math.max(0, credits - last.credits);
  const settleable = clamp(claim + lost, Math.min(0, morePaid), mostSettled);
  const settled = clamp(last.settled + settleable, 0, credits);
  const moreSettled = settled - last.settled;
  // What comes back beyond the claim had been given up, unless it is early. Only two people can give it up again.
  const cameBack = Math.max(0, Math.min(moreSettled - claim - early, moreSettled - morePaid, lost));
  return { paid, credits, settled, regained: last.regained + cameBack };
}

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
  const former = { paid: limitToPartOf(last.former.paid, paid), credits: Math.min(last.former.credits, credits) };
  return {
    ...settleCredits(last, { paid: paid - former.paid, credits: credits - former.credits, early }, account),
    former,
  };
}
