// The items of an account, and the ways to find them. Old items may be packed (compressed); see `packing.ts`.
import { range } from 'es-toolkit';
import { orThrow, type Instant, type PersonId } from '@jointly/kernel';
import { isOfRecord } from '../chart';
import { allValues, valuesBy, type Index, type PackableMap } from '../../framework/packed-map';
import type { Action, MatchChange, NewItem } from '../events';
import { isPostedByDecision } from './item-ids';
import { getOrThrow } from '../../framework/get-or-throw';

/** A moment in the history of a member's bill. */
export interface Shown {
  readonly at: Instant;
  /** What was open, or was settled only by payments that the bank has returned since. */
  readonly open: number;
  /** The payments whose part in the bill changed then, each with what it settles from then on. */
  readonly payments?: Readonly<Record<string, number>>;
}

/** An amount that is added on an accounting date. */
export interface LossChange {
  readonly at: Instant;
  readonly minor: number;
}

/**
 * An obligation, a payment, a write-off, a transfer, or the reversal of one, in either direction. It keeps most fields
 * of its event, which describes them. Its `datedAt` is absent only while it is being posted.
 */
export interface Item extends Readonly<Omit<NewItem, 'amount' | 'dueAt' | 'countsFrom'>> {
  /** Its number in the order of posting. */
  readonly nth: number;
  /** In minor units: above zero if the party owes or received it, below zero if it is in the party's favour. */
  readonly minor: number;
  /** For an advance or a deposit: since when it is `bound`, which means reserved for its joint action. */
  readonly boundAt?: Instant;
  /** When a payment or the item of a record counts for the member's reliability, if that is after its own date. */
  readonly countsFrom?: Instant | undefined;
  /** For a payment or a write-off: when it was posted. */
  readonly postedAt?: Instant;
  /** For a correction: how much credit the waiting payouts lacked before it, since their own was taken back. */
  readonly lackingCredit?: number;
  /** For a write-off: the bill that it names. */
  readonly meantFor?: string;
  /** For a write-off: how the books changed its loss. */
  readonly losses?: readonly LossChange[];
  /** Set if this write-off, or this bill's latest dispute, names an increase but covers its whole debt. */
  readonly coversDebt?: true | undefined;
  /** Set for a payment that was entered with evidence, or got it later from two people. */
  readonly hasEvidence?: true;
  /** Evidence that was added to a payment and waits for a second person. */
  readonly addedEvidence?: { readonly evidenceId: string; readonly by: PersonId } | undefined;
  /** The part of its amount that was not reversed. */
  readonly left: number;
  /** The part of `left` that is not matched with an item of the opposite direction. A transfer has no open part. */
  readonly open: number;
  /** The part that was written off. */
  readonly lost: number;
  /** Its due dates, each with the item that set it. Dates that were set by reversed items do not count. */
  readonly dues: readonly { readonly by: string; readonly dueAt: Instant }[];
  /** For a member's debt: what the account showed as open after each change. */
  readonly shown?: readonly Shown[];
  /** For a member's payment: whether its latest reversal says that the bank returned it. */
  readonly wasReturned?: boolean;
  /** For the bill of a recorded action: whether the member has confirmed it, and not objected since. */
  readonly isConfirmed?: boolean;
  /** The due date whose grace period ended while a part of the item was open. */
  readonly lapsed?: Instant | undefined;
  /** The id of the open dispute about the item. */
  readonly disputed?: string | undefined;
  /** Set if its latest dispute is only about this increase, and not about its whole debt. */
  readonly isIncreaseOnly?: true | undefined;
  /** When that dispute counts as opened. */
  readonly disputedAt?: Instant | undefined;
  /** The times during which its disputes held it. The last has no end while a dispute is open. */
  readonly holds?: readonly { readonly from: Instant; readonly until?: Instant }[];
  /** Set if a decision of mediators covered this bill. */
  readonly isDecided?: true;
  /** For the first bill of a debt: the ids of its other bills, which name it in `debtId`. */
  readonly laterBills?: readonly string[];
  /** Set if a dispute excused it. */
  readonly excused?: true | undefined;
  /** The ids of the events that ended disputes about the item. */
  readonly decidedBy?: readonly string[];
  /** Set for a reduction that a later decision on the dispute replaced while it was not in force. */
  readonly replaced?: true;
  /** The ids of the bills that were issued again in place of this bill, after it was taken back. */
  readonly continuedBy?: readonly string[];
  /** The changes that its posting made to earlier matches. */
  readonly changed: readonly MatchChange[];
  /** For a bill: what it lost of its credits, or got back, by postings that corrected other items. */
  readonly lostMatches?: readonly MatchChange[];
  /** The keys of its matches, in the order in which they were made. */
  readonly matchedBy: readonly string[];
}

/** The accounting date of an item whose posting is recorded. */
export const requireItemDate = ({ datedAt }: Item): Instant => orThrow(datedAt, 'the accounting date of a posted item');

/** The items of an account, by their ids. */
export type Items = PackableMap<Item>;

export const isOfAction = ({ action }: Pick<Item, 'action'>, { kind, id }: Action): boolean =>
  action?.kind === kind && action.id === id;

export const isRefundOfRound = ({ kind, action, minor }: Pick<Item, 'kind' | 'action' | 'minor'>): boolean =>
  kind === 'OBLIGATION' && minor < 0 && action?.kind === 'orderRound';

/** The part of its amount that was not reversed, with the sign of the amount. */
export const signedAmountLeft = ({ minor, left }: Item): number => Math.sign(minor) * left;

/** Some indexes only mark items, so each files all its items under one fixed key. */
const decisionsKey = 'outcome_';
const reserveKey = 'reserve';
const storeKey = 'store';
const reversalsKey = 'reversals';
const lossesKey = 'losses';

// oxlint-disable-next-line jointly/no-utc-day -- the year is only a key for searching, so any time zone will do
const toYear = (at: Instant): number => Number(at.slice(0, 4));

/** Commands search items by these keys. The indexes let them unpack few old items, or none. */
export const itemIndexes = {
  action: ({ action }) => action?.id,
  document: ({ document }) => document,
  decisions: ({ itemId }) => (isPostedByDecision(itemId) ? decisionsKey : undefined),
  reserve: ({ against, to }) => (against === 'reserve' || to === 'reserve' ? reserveKey : undefined),
  store: ({ against, to }) => (against === 'empties' || to === 'empties' || to === 'loss' ? storeKey : undefined),
  reversals: ({ kind, undoes }) => (kind === 'PAYMENT' && undoes ? reversalsKey : undefined),
  losses: ({ lost }) => (lost > 0 ? lossesKey : undefined),
  creditYear({ minor, paidAt, datedAt = paidAt, countsFrom = datedAt, postedAt = countsFrom }) {
    return minor < 0 && postedAt ? String(toYear(postedAt)) : undefined;
  },
} satisfies Record<string, Index<Item>>;

// oxlint-disable-next-line jointly/no-hand-written-idiom -- each posting sorts several times, and sortBy is much slower
export const inPostingOrder = (items: Item[]): Item[] => items.toSorted((first, second) => first.nth - second.nth);

/** This unpacks every item, which is slow for a long account. Prefer one of the searches below. */
export const allItems = (items: Items): Item[] => inPostingOrder(allValues(items));

export const itemsOfAction = (items: Items, action: Action): Item[] =>
  inPostingOrder(valuesBy(items, itemIndexes.action, action.id)).filter((item) => isOfAction(item, action));

export const itemsOfDocument = (items: Items, number: string): Item[] =>
  inPostingOrder(valuesBy(items, itemIndexes.document, number));

/** The items that decisions on disputes posted. */
export const itemsOfDecisions = (items: Items): Item[] =>
  inPostingOrder(valuesBy(items, itemIndexes.decisions, decisionsKey));

/** The items that changed the book's free reserve. */
export const itemsOfReserve = (items: Items): Item[] =>
  inPostingOrder(valuesBy(items, itemIndexes.reserve, reserveKey));

/** The transfers that changed the book's deposits on empties, or wrote something off. */
export const itemsOfStore = (items: Items): Item[] => inPostingOrder(valuesBy(items, itemIndexes.store, storeKey));

export const reversalsOfPayments = (items: Items): Item[] =>
  inPostingOrder(valuesBy(items, itemIndexes.reversals, reversalsKey));

/** The items of which something is written off. */
export const itemsWithLoss = (items: Items): Item[] => inPostingOrder(valuesBy(items, itemIndexes.losses, lossesKey));

/** The items in the party's favour that reached the account from the year of one time to the year of another. */
export const creditsOfYears = (items: Items, from: Instant, until: Instant): Item[] =>
  range(toYear(from), toYear(until) + 1).flatMap((year) => valuesBy(items, itemIndexes.creditYear, String(year)));

/** The date of an item, as the member saw it. A bill or credit that is dated back was unknown until its entry. */
export const findKnownDate = ({ kind, countsFrom, datedAt }: Item): Instant | undefined =>
  kind === 'OBLIGATION' ? (countsFrom ?? datedAt) : datedAt;

/** When a bill or credit was issued. A record issues nothing, so its items have the day of its action. */
export const findIssueDate = (item: Item): Instant | undefined =>
  isOfRecord(item) ? item.datedAt : findKnownDate(item);

/** Whether an item reached the account after this time. An earlier date on a payment or a write-off changes nothing. */
export const isPostedAfter = (item: Item, at: Instant): boolean => (item.postedAt ?? findKnownDate(item) ?? at) > at;

/** Changes an item's accounting date. The party has known the item for as long as before. */
export function withItemDate(items: Items, itemId: string, datedAt: Instant, earnedAt?: Instant): Items {
  const item = getOrThrow(items, itemId);
  return items.set(itemId, { ...item, datedAt, countsFrom: findKnownDate(item), ...(earnedAt && { earnedAt }) });
}
