// The texts and badges with which lists and pages describe an item, such as a bill or a payment. They say whom the item
// concerns, what it is for, and what its status is.
import { countDaysOverdue, findDeadline, isDueToday } from '../../../parts/money/days-overdue';
import { Badge } from '../../../components';
import { joinWithCommas } from '../../../texts/join';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { billFor } from '../../../parts/money/bill';
import { entryName } from '../../../parts/money/entry-name';
import type { Item } from './items.query';
import { isZero } from '../../../parts/money/amounts';
import { nameTaxTransfer, nameTill, toTill } from '../till';

/** Whether an open item is a credit, which is money that a party paid beyond its debts. */
export const isCredit = ({ kind }: Pick<Item, 'kind'>): boolean => kind === 'PAYMENT_IN' || kind === 'DEPOSIT';

/** Whether the association owes this item to a consortium. Such an item is a charge without a party or a category. */
const isOfAssociation = (book: Book, { party, kind, categoryAccount }: Item): boolean =>
  !party && !categoryAccount && Boolean(book.consortium) && kind === 'CHARGE';

/** Returns the name of the item's party, or undefined for an item on the book's own account. */
export function getPartyName({ format, who }: MemberVisit, book: Book, item: Item): string | undefined {
  if (item.party) return format.name(item.party);
  return isOfAssociation(book, item) ? who.association?.name : undefined;
}

/** Names a consortium's bill for capital, its dividend or its redemption of shares. Only the id tells them apart. */
function nameOfCapitalItem({ t }: MemberVisit, { id, action }: Item): string | undefined {
  const [, kind] = /^(charge|dividend|redemption)_/.exec(id) ?? [];
  return kind && action?.__typename === 'Consortium' ? t('consortium.own.item', { kind }) : undefined;
}

/**
 * Words an item for lists and headings.
 * - `name` is its party or, without one, its joint action, its category or its kind.
 * - `purpose` says what it is for.
 * - `details` stands below the name. It is the purpose, without what the name says already.
 */
export function getItemWords(visit: MemberVisit, book: Book, item: Item) {
  const party = getPartyName(visit, book, item);
  const isDepreciation = item.id.startsWith('depreciation_');
  const kind = isDepreciation
    ? visit.t('equipment.lines.depreciation')
    : (nameTaxTransfer(visit, item) ?? entryName(visit.t, { kind: item.kind, item }));
  const category = item.categoryAccount ? book.nameCategory(item.categoryAccount) : undefined;
  // Only an unpaid income or expense has its reason here. Lists of payments add the reason of other items themselves.
  const isUnpaidIncomeOrExpense = category && item.dueAt;
  const note = isUnpaidIncomeOrExpense ? item.reason : item.note;
  const outlay = item.isOutlay && item.kind === 'CHARGE' && kind;
  const purpose = joinWithCommas(
    nameOfCapitalItem(visit, item),
    billFor(visit, item),
    outlay,
    item.dueAt && category,
    note,
  );
  if (party) return { name: party, details: purpose, purpose, kind };
  const isDecidedSpending = item.action?.__typename === 'Consortium' && item.kind === 'ADVANCED';
  if (isDecidedSpending) return { name: item.purpose ?? visit.t('money.decidedSpending'), details: '', purpose, kind };
  const details = joinWithCommas(billFor(visit, { ...item, action: null }), outlay, note);
  return { name: item.action?.title ?? category ?? kind, details, purpose, kind };
}

/** Names the item's bank account, or both accounts of a transfer. A book with one bank account needs neither. */
export function nameBanksOfItem(visit: MemberVisit, book: Book, item: Item): string | undefined {
  // The reversal of a transfer names only one of its two accounts, which would mislead.
  if (!book.hasSeveralBanks || item.kind === 'REVERSAL') return undefined;
  const [from, to] = [item.fromAccount, item.toAccount].map(
    (account) => account && nameTill(visit, book, toTill(account)),
  );
  if (from && to) return visit.t('money.banks.route', { from, to });
  if (nameTaxTransfer(visit, item)) return from || to || undefined;
  return item.through === 'BANK' ? nameTill(visit, book, item.bankAccount ?? 'BANK') : undefined;
}

/** Says that an entry corrects another one, or that it has a correction itself. */
export function describeCorrection({ t }: MemberVisit, { isCorrection, correction, status }: Item): string | undefined {
  if (correction?.status === 'ENTERED') return t('money.correct.mark.waits');
  if (correction?.status === 'POSTED') return t('money.correct.mark.replaced');
  if (!isCorrection) return undefined;
  return t(status === 'POSTED' ? 'money.correct.mark.corrected' : 'money.correct.mark.replaces');
}

type DueItem = Pick<Item, 'dueAt' | 'extendedDueAt' | 'overduePart' | 'standing' | 'dispute'>;

/** "Due 13 Nov", "25 days overdue" or "In dispute". */
export function dueInWords(
  { t, format }: Pick<MemberVisit, 't' | 'format'>,
  { standing, dispute, overduePart, ...dates }: DueItem,
): string | undefined {
  if (dispute) return t('money.inDispute');
  const dueAt = findDeadline(dates);
  if (!dueAt) return undefined;
  if (standing === 'DUE' && isDueToday(format, dueAt)) return t('tasks.dueToday');
  if (standing !== 'OVERDUE') return t('money.due', { day: format.shortDay(lastMomentBefore(dueAt)) });
  if (overduePart) return t('people.members.overdue', { amount: format.money(overduePart) });
  return t('money.overdue', { days: countDaysOverdue(format, dueAt) });
}

export function DueBadge({ of: item }: { readonly of: DueItem }) {
  const words = dueInWords(useVisit(), item);
  if (!words) return null;
  if (item.dispute) return <Badge tone="wait">{words}</Badge>;
  return <Badge tone={item.standing === 'OVERDUE' ? 'bad' : undefined}>{words}</Badge>;
}

/**
 * Finds the reason why an entry does not count in the books, as the key of a text and the tone of its badge. Returns
 * undefined if the entry counts. An entry that was reversed has an amount of zero.
 */
export function findFlaw({ status, isWithdrawn, amount, waitsForMember }: Item) {
  if (isWithdrawn) return { key: 'ownEntries.status', tone: undefined } as const;
  if (waitsForMember) return { key: 'money.status.waitingForMember', tone: 'wait' } as const;
  if (status === 'ENTERED') return { key: 'money.status.waiting', tone: 'wait' } as const;
  if (status === 'REJECTED') return { key: 'money.status.rejected', tone: 'bad' } as const;
  return isZero(amount) ? ({ key: 'money.status.reversed', tone: undefined } as const) : undefined;
}

/** Whether a receipt can be printed: for payments that count, but not for the book's own income and expenses. */
export const hasReceipt = (item: Item): boolean =>
  Boolean(item.paidAt) && !/^(EXPENSE|INCOME)/.test(item.kind) && !findFlaw(item);
