// Finds what speaks against an entry: it may be in the books already, or it pays out more cash than there is.
import type { ReadModels } from '@jointly/installation';
import { InvalidMoney, money, parseMoney, type Currency } from '@jointly/kernel';
import { listScheme } from '@jointly/papers';
import { wordsOf } from '@jointly/tables';
import { isEmptyObject } from 'es-toolkit';
import { badInput } from '../../core/http/fault';

export type MovingItem = Awaited<ReturnType<ReadModels['accounts']['movements']>>[number];

/** An entry that waits for a second person or, without `since`, one that somebody is about to make. */
export interface Entry extends Pick<MovingItem, 'partyId' | 'bookId' | 'moved'> {
  readonly currency: Currency;
  /** Above zero if the money comes in, now or when it is paid. */
  readonly minor: number;
  readonly categoryAccount?: string | null;
  readonly since?: number;
  /** Only payments, income and expenses have one. */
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

export const toEntry = ({ evidence, ...item }: MovingItem, models: ReadModels) => ({
  ...item,
  currency: item.amount.currency,
  minor: (item.inFavourOf === 'PARTY') === isUnpaid(item) ? -item.amount.minor : item.amount.minor,
  day: item.paidAt || isUnpaid(item) ? item.day : null,
  reference: models.name(item.reference),
  paper: evidence?.sha256,
  isFromList: Boolean(evidence && models.name(evidence.uri)?.startsWith(listScheme)),
});

/**
 * For entries with the same party and amount. A list is the paper of many payments, and a standing order has the same
 * text each month, so two rows of lists are the same only if both their day and their text are.
 */
export function isRepeat(one: Partial<Entry>, other: Partial<Entry>): boolean {
  const words = wordsOf(one.reference ?? '');
  const sameDay = one.day === other.day;
  const sameWords = words !== '' && words === wordsOf(other.reference ?? '');
  if (one.isFromList && other.isFromList) return sameDay && sameWords;
  return sameDay || sameWords || (Boolean(one.paper) && one.paper === other.paper);
}

/** It counts what is approved, and what was entered earlier and waits. So of two equal entries only one is doubted. */
export async function findDoubts(entry: Entry, models: ReadModels) {
  const { moved, day, categoryAccount, replacesId, undoesId = null } = entry;
  const { accounts } = models;
  const payments = day ? await accounts.paymentsLike(entry) : [];
  const bills = day && categoryAccount ? await accounts.billsLike(entry, categoryAccount) : [];
  // Money with the amount and the category of an unpaid bill may be its payment, whatever its day.
  const isAlike = (item: MovingItem) => (isUnpaid(item) && !isUnpaid(entry)) || isRepeat(entry, toEntry(item, models));
  const [wrong] = (replacesId ? await accounts.itemsById([replacesId]) : []) as MovingItem[];
  // What the wrong entry was like was asked about when that was entered.
  const wasAsked = (item: MovingItem) =>
    wrong?.partyId === item.partyId &&
    wrong.amount.minor === item.amount.minor &&
    isRepeat(toEntry(wrong, models), toEntry(item, models));
  const repeated = [...payments, ...bills].find((item) => item.id !== replacesId && isAlike(item) && !wasAsked(item));
  // A bank account can be overdrawn. A correction gives back what it replaces.
  const changeOf = (name: string) => (moved[name] ?? 0) - (wrong?.moved?.[name] ?? 0);
  const till = ['cash', 'mobile'].find((name) => changeOf(name) < 0);
  const left = till ? (await accounts.heldBefore(entry, till)) + changeOf(till) : 0;
  const missing = left < 0 ? money(-left, entry.currency) : null;
  return { repeatsId: repeated?.id ?? null, missing, replacesId: replacesId ?? undoesId };
}
