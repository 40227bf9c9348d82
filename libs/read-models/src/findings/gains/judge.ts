// A "gain" is a posting that lowers the debt of an officer's firm or pays it. This file decides what backs a gain:
// money, a paper, or only the officers' word. It also decides whether the auditor's review marks the gain with a doubt.
// A posting's amount is above zero if its party owes more, and below zero for a credit.
import { partition, sumBy } from 'es-toolkit';
import { isChangeByDispute, paymentOfDifference } from '@jointly/domain';
import { daysAfter, groupBy, money, sumAmounts, sumMinor, type Instant } from '@jointly/kernel';
import type { MarkDetail } from '../review/mark-documents';
import { movesMoney, type FollowedPosting, type PostingNote } from './documents';

export interface Surroundings {
  /** All postings of the gain's joint action or batch. Without one, only the gain itself. */
  readonly related: readonly FollowedPosting[];
  readonly isOfOfficer: (posting: FollowedPosting) => boolean;
  /** Whether an officer with a stated interest in the party entered or approved the gain. */
  readonly isOwnDecision: boolean;
  readonly asOf: Instant;
}

/** Withheld tax and bank charges leave up to this part of a deal unpaid. */
const toleratedGap = 0.05;
/** Short weights and rounding lower a bill by up to this part. */
export const usualReduction = 0.1;
/** A bill counts as unpaid this many days after it was due. */
const patienceDays = 30;

/** Whether it is posted against what the parties of a joint action share among themselves. */
const isPooled = ({ accounts }: FollowedPosting): boolean => accounts.some((name) => name.startsWith('action:'));

/**
 * If a joint action owes the firm on balance, as for proceeds or an outlay, others have to bring that money. This
 * finds their bills, or none if they don't cover the gain. A grant is owed on the book's own account.
 */
function findFundingBills(gain: FollowedPosting, related: readonly FollowedPosting[]) {
  // A dispute lowers a bill and leaves the credit, so its amount stays missing.
  const pooled = related.filter((posting) => isPooled(posting) && !isChangeByDispute({ itemId: posting.id }));
  const [transfers, debts] = partition(pooled, ({ isTransfer }) => isTransfer === true);
  // The tax office may refund more than the members are billed.
  const tax = sumAmounts(transfers.filter(({ accounts }) => accounts.includes('tax')));
  const byParty = groupBy(debts, ({ partyId }) => partyId);
  if (gain.isGrant) return byParty.get(gain.book) ?? [];
  const credit = -sumAmounts(byParty.get(gain.partyId) ?? []);
  const bills = [...byParty.values()].filter((postings) => sumAmounts(postings) > 0).flat();
  return isPooled(gain) && credit > 0 && sumAmounts(bills) + tax >= credit ? bills : [];
}

/**
 * Says whether the bills that should pay for the gain were paid. Undefined if there are none. Say that a buyer is
 * billed 1,000 for the firm's goods. Once it has paid 950, the bill `isPaidInMoney`. If it pays 900, and the rest is
 * written off or over 30 days overdue, the funding `hasFailed`, and 100 are `missing`.
 */
function followFunding(gain: FollowedPosting, { related, asOf }: Surroundings) {
  const bills = findFundingBills(gain, related);
  const billed = sumAmounts(bills);
  if (billed <= 0) return undefined;
  const tolerance = toleratedGap * billed;
  const settlements = bills.flatMap((bill) => bill.settlements).filter(({ datedAt }) => datedAt <= asOf);
  const [losses, payments] = partition(settlements, ({ isLost }) => isLost);
  const missing = billed - sumMinor(payments);
  const isPaid = missing <= tolerance;
  const loss = sumMinor(losses) > tolerance ? losses.at(-1) : undefined;
  const recentBills = bills.filter(
    ({ amount, at, dueAt = at }) => amount.minor > 0 && asOf <= daysAfter(dueAt, patienceDays),
  );
  const isLate = missing - sumAmounts(recentBills) > tolerance;
  const received = sumBy(payments, ({ minor, isMoney }) => (isMoney ? minor : 0));
  const isPaidInMoney = billed - received <= tolerance;
  return { isPaidInMoney, hasFailed: !isPaid && (isLate || loss !== undefined), missing, loss };
}

/**
 * Whether the firm gains more than a usual correction, and over three times what its decision gives to others. The
 * second largest credit of the others is the measure. If the firm's bill of 1,000 is lowered by 400, and two others get
 * 300 and 100, the firm is singled out.
 */
function isSingledOut(gain: FollowedPosting, { related, isOfOfficer }: Surroundings): boolean {
  if (gain.hasInvoice || gain.returnsDeposits || paymentOfDifference(gain.id)) return false;
  const isOfDecision = ({ decisionId }: FollowedPosting) => decisionId === gain.decisionId;
  const [own, others] = partition(related, ({ partyId }) => partyId === gain.partyId);
  const [bills, reductions] = partition(
    own.filter((posting) => !movesMoney(posting)),
    ({ amount }) => amount.minor > 0,
  );
  const isSlight = -sumAmounts(reductions) <= usualReduction * sumAmounts(bills);
  if (isSlight && !gain.accounts.includes('loss')) return false;
  const creditsOfOthers = others.filter(
    (posting) =>
      isOfDecision(posting) && posting.amount.minor < 0 && posting.partyId !== posting.book && !isOfOfficer(posting),
  );
  // The largest credit may be that of a friend.
  const [, secondLargest = 0] = creditsOfOthers
    .map(({ amount }) => -amount.minor)
    .sort((first, second) => second - first);
  return -sumAmounts(own.filter(isOfDecision)) > 3 * secondLargest;
}

/** Returns the backing and the mark. `loss` is the entry that gave up the money which should have paid for the gain. */
export function judgeGain(gain: FollowedPosting, surroundings: Surroundings) {
  const funding = followFunding(gain, surroundings);
  const isBanked = movesMoney(gain) && gain.hasPaper && !gain.accounts.includes('cash');
  const hasPaper = gain.hasPaper || gain.hasInvoice;

  function findBacking(): NonNullable<PostingNote['gain']>['backing'] {
    if (isBanked || funding?.isPaidInMoney) return 'MONEY';
    return hasPaper && !funding?.hasFailed ? 'PAPER' : 'WORD';
  }

  function findDoubt(): MarkDetail['doubt'] {
    if (surroundings.isOwnDecision && !isBanked) return 'OWN_DECISION';
    if (funding?.hasFailed) return 'UNPAID';
    if (movesMoney(gain)) return gain.isPayout && !hasPaper && gain.accounts.includes('cash') ? 'CASH' : undefined;
    if (gain.doubt) return gain.doubt;
    // A gain is not compared with those of others if it is outside the books, or if others are billed for it.
    const needsNoComparison = gain.accounts.length === 0 || (funding && !gain.undoes);
    return !needsNoComparison && isSingledOut(gain, surroundings) ? 'SINGLED_OUT' : undefined;
  }

  const doubt = findDoubt();
  const gap = funding?.hasFailed && { difference: money(funding.missing, gain.amount.currency) };
  const detail: MarkDetail | undefined = doubt && { mark: 'INTERESTED_OFFICER', doubt, ...gap };
  return { backing: findBacking(), detail, loss: doubt === 'UNPAID' ? funding?.loss : undefined };
}
