// Finds what speaks against an entry: it may be in the books already, or it pays out more cash than there is.
import { associationBook, isBankAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { InvalidMoney, money, parseMoney, days, type Currency } from '@jointly/kernel';
import { listScheme } from '@jointly/papers';
import { wordsOf } from '@jointly/tables';
import { isEmptyObject, isEqual } from 'es-toolkit';
import { badInput } from '../../core/http/fault';

/** An account item with `moved`: the minor units that it moved, by account of money. It is empty for an unpaid bill. */
export type MovingItem = Awaited<ReturnType<ReadModels['accounts']['movements']>>[number];

/** An entry that waits for a second person or, without `since`, one that somebody is about to make. */
export interface Entry extends Pick<MovingItem, 'partyId' | 'bookId' | 'moved'> {
  readonly currency: Currency;
  /** Above zero if the money comes in, now or when it is paid. */
  readonly minor: number;
  readonly categoryAccount?: string | null;
  /** The number of the event that recorded the entry. */
  readonly since?: number;
  /** The day of the entry. Only payments, income, expenses and transfers have one. */
  readonly day?: string | null;
  readonly reference?: string | null;
  /** The hash of its paper. */
  readonly paper?: string | null | undefined;
  readonly replacesId?: string | undefined;
  readonly undoesId?: string | null;
  readonly isFromList?: boolean;
}

/** @throws Fault BAD_USER_INPUT */
export function parseAmount(text: string, { currency }: { readonly currency: string }, field: string) {
  try {
    return parseMoney(text, currency);
  } catch (error) {
    throw error instanceof InvalidMoney ? badInput(error.message, { field }) : error;
  }
}

const isUnpaid = ({ moved }: Pick<Entry, 'moved'>): boolean => isEmptyObject(moved);

/** Whether it moves money between two accounts of money. */
const isTransfer = ({ moved }: Pick<Entry, 'moved'>): boolean => Object.keys(moved).length > 1;

/** Returns the item's amount, above zero if money comes in: a party has paid, or a party still has to pay. */
function toSignedMinor(item: Pick<MovingItem, 'moved' | 'inFavourOf' | 'amount'>): number {
  const isInFavourOfParty = item.inFavourOf === 'PARTY';
  const comesIn = isUnpaid(item) ? !isInFavourOfParty : isInFavourOfParty;
  return comesIn ? item.amount.minor : -item.amount.minor;
}

/** Converts a stored item to an `Entry`. `models.name` decrypts its sealed texts. */
export const toEntry = ({ evidence, ...item }: MovingItem, models: ReadModels) => ({
  ...item,
  currency: item.amount.currency,
  minor: toSignedMinor(item),
  day: item.paidAt || isUnpaid(item) || isTransfer(item) || item.kind === 'TRANSFER' ? item.day : null,
  reference: models.name(item.reference),
  paper: evidence?.sha256,
  isFromList: Boolean(evidence && models.name(evidence.uri)?.startsWith(listScheme)),
});

/**
 * Whether two entries with the same party and amount look like the same payment. The same day, reference or paper is
 * usually enough. Two entries from bank statements need both the same day and the same reference, since one statement
 * is the paper of many payments, and a standing order has the same text each month.
 */
export function isRepeat(entry: Partial<Entry>, earlier: Partial<Entry>): boolean {
  const words = wordsOf(entry.reference ?? '');
  const sameDay = entry.day === earlier.day;
  const sameWords = words !== '' && words === wordsOf(earlier.reference ?? '');
  if (entry.isFromList && earlier.isFromList) return sameDay && sameWords;
  const samePaper = Boolean(entry.paper) && entry.paper === earlier.paper;
  return sameDay || sameWords || samePaper;
}

/**
 * Whether the item is the book's own, and moved money in another bank account than these. Banks charge equal fees on
 * the same day and with the same words, so such an item is a repeat only if it is from the same list.
 */
export function isOwnEntryOfOtherBank(
  { partyId, bookId, moved = {} }: MovingItem,
  accounts: readonly string[],
): boolean {
  const areBothInBanks = accounts.some(isBankAccount) && Object.keys(moved).some(isBankAccount);
  return partyId === (bookId ?? associationBook) && areBothInBanks && !accounts.some((account) => account in moved);
}

const isOfSameList = (entry: Entry, item: MovingItem) => entry.isFromList && entry.paper === item.evidence?.sha256;

/** A transfer reaches the other account within this time, even over a long weekend. */
const timeInTransit = days(4);

/** A transfer is on the statements of both accounts, with different words. Two rows of one list are two transfers. */
function isSameTransfer(entry: Entry, item: MovingItem): boolean {
  if (!entry.day || isOfSameList(entry, item) || !isEqual(entry.moved, item.moved)) return false;
  return Math.abs(Date.parse(entry.day) - Date.parse(item.day)) <= timeInTransit;
}

/** Whether `entry` may record the same money as `item`. */
function mayRepeat(entry: Entry, item: MovingItem, models: ReadModels): boolean {
  if (isTransfer(entry) || item.kind === 'TRANSFER') return isSameTransfer(entry, item);
  // Money with the amount and the category of an unpaid bill may be its payment, whatever its day.
  if (isUnpaid(item) && !isUnpaid(entry)) return true;
  if (isOwnEntryOfOtherBank(item, Object.keys(entry.moved)) && !isOfSameList(entry, item)) return false;
  return isRepeat(entry, toEntry(item, models));
}

/** Whether the entry that is corrected also looked like `item`. If so, the person was warned about that before. */
function wasDoubtedBefore(item: MovingItem, replacedItem: MovingItem | undefined, models: ReadModels): boolean {
  if (replacedItem?.partyId !== item.partyId || replacedItem.amount.minor !== item.amount.minor) return false;
  return isRepeat(toEntry(replacedItem, models), toEntry(item, models));
}

/** These accounts can't be overdrawn, unlike the one at the bank. */
const tills = ['cash', 'mobile'];

/**
 * Returns the item that the entry may repeat, and the amount by which the entry would overdraw a till. The entry is
 * compared with approved items, and with earlier items that still wait. So of two equal entries, only the later one is
 * doubted.
 */
export async function findDoubts(entry: Entry, models: ReadModels) {
  const { moved, day, categoryAccount, replacesId, undoesId = null } = entry;
  const { accounts } = models;
  const payments = day ? await accounts.paymentsLike(entry) : [];
  const bills = day && categoryAccount ? await accounts.billsLike(entry, categoryAccount) : [];
  const [replacedItem] = (replacesId ? await accounts.itemsById([replacesId]) : []) as MovingItem[];
  const candidates = [...payments, ...bills].filter(({ id }) => id !== replacesId);
  const repeatedItem = candidates.find(
    (item) => mayRepeat(entry, item, models) && !wasDoubtedBefore(item, replacedItem, models),
  );

  // A correction gives back the money of the entry that it replaces.
  const calculateChange = (account: string) => (moved[account] ?? 0) - (replacedItem?.moved?.[account] ?? 0);
  const payingTill = tills.find((account) => calculateChange(account) < 0);
  const balanceAfter = payingTill ? (await accounts.heldBefore(entry, payingTill)) + calculateChange(payingTill) : 0;
  const missingAmount = balanceAfter < 0 ? money(-balanceAfter, entry.currency) : null;
  return { repeatsId: repeatedItem?.id ?? null, missing: missingAmount, replacesId: replacesId ?? undoesId };
}
