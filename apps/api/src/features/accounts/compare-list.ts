// Reads a bank statement and compares it with the book. The queries `bankRows` and `bankComparison` both answer from
// this comparison. The statement is called the "list" and has "rows". The book's entries become "lines".
import { difference as without } from 'es-toolkit';
import { compare, partyFinderAmong, referenceOf, referencesIn, rowPartyFinder } from '@jointly/bank-statements';
import { associationBook, startOfDate } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy, indexBy, localDay, orThrow, parseMoney, type Instant } from '@jointly/kernel';
import type { Viewer } from '../../core/rights/viewer';
import type { BankRowsArgs } from './bank-list.args';
import { inBook } from './book.args';
import { readKnownForRows } from './known-for-rows';
import { readBankList, requirePayments, type BankList } from './read-bank-list';
import { parseAmount, toEntry, isOwnEntryOfOtherBank, type MovingItem } from './doubts';
import { checkBankAccount } from './bank-accounts';

/**
 * Payers are remembered from payments up to this many days before the first row. If the bank names the payer of an
 * earlier payment again, the same party is suggested.
 */
const rememberedDays = 400;

/**
 * Leaves out each entry that was reversed with the entry's own date, and its reversal too. Such an entry was a mistake,
 * which no bank statement has. A payment that the bank returned on the same day is in the statement, so it stays.
 */
function withoutMistakes(items: readonly MovingItem[]): MovingItem[] {
  // `belongsAt` is the real date of an entry that was booked later, because its year was already closed.
  const ownDate = ({ belongsAt, datedAt }: MovingItem) => belongsAt ?? datedAt;
  const itemsById = indexBy(items, 'id');
  const mistakeIds = new Set<string>();
  for (const item of items) {
    const reversed = itemsById.get(item.undoesId ?? '');
    if (!reversed || item.status !== 'POSTED' || item.amount.minor <= 0) continue;
    const returnsPayment = item.isReturned && !reversed.undoesId;
    if (!returnsPayment && ownDate(reversed) === ownDate(item)) mistakeIds.add(item.id).add(reversed.id);
  }
  return items.filter(({ id }) => !mistakeIds.has(id));
}

type Payment = ReturnType<typeof requirePayments>[number];

/** Finds the account and the days that a list covers, and the closing balance that it states. */
function findCoverage(list: BankList, payments: readonly Payment[], args: BankRowsArgs, { clock }: ReadModels) {
  const { closing, isOfMessages } = list.summary ?? {};
  const days = payments.map(({ day }) => day).sort();
  const firstDay = days[0] ?? localDay(clock.now(), list.timeZone);
  const lastRowDay = days.at(-1) ?? firstDay;
  // A balance from before the last row is not the closing one.
  const balanceAfterLastRow = closing && closing.day >= lastRowDay ? closing : undefined;
  // A balance in the arguments replaces the one in the list.
  const statedBalance = args.closingBalance ? undefined : balanceAfterLastRow;
  const period = {
    account: args.account ?? (isOfMessages && !args.bankAccount ? 'MOBILE' : 'BANK'),
    firstDay,
    lastDay: statedBalance?.day ?? lastRowDay,
  };
  return { period, statedBalance };
}

/** The amount of a row in minor units, below zero if money went out. */
function parseSignedAmount(row: Payment, bookCurrency: string): number {
  // A row has a `currency` only if that differs from the book's. Such a row counts as zero, so it matches no entry.
  if (row.currency) return 0;
  const { minor } = parseMoney(row.amount, bookCurrency);
  return row.direction === 'IN' ? minor : -minor;
}

/** The part of the book that a list is compared with. */
interface ComparedAccount {
  /** Such as "bank", "bank:savings" or "cash". */
  readonly account: string;
  /** The end of the list's last day. */
  readonly datedUntil: Instant;
}

/** Gives an entry of the book the form in which it is compared with the rows. */
function toBookLine(item: MovingItem, { account, datedUntil }: ComparedAccount, models: ReadModels) {
  const { id: itemId, day, moved, status, kind, reference, reason } = item;
  // `moved` has the minor units that the entry moved, by account of money.
  const isInAccount = account in moved;
  return {
    itemId,
    day,
    minor: moved[account] ?? orThrow(Object.values(moved)[0], 'the money that an entry moved'),
    reference: models.name(reference ?? reason) ?? '',
    // An entry in another account of money matches only a row with the same day and the same words.
    isExact: !isInAccount,
    // The entry is counted if the book's balance on the list's last day contains it.
    isCounted: isInAccount && status === 'POSTED' && item.datedAt < datedUntil,
    isFromList: kind !== 'TRANSFER' && toEntry(item, models).isFromList,
    isReturn: item.isReturned === true,
    isOpening: isInAccount && kind === 'OPENING' && item.amount.minor > 0,
  };
}

/**
 * Pairs the `rows` of the bank's list with the `lines` of the book, and compares their closing balances.
 * @throws Fault FORBIDDEN, BAD_USER_INPUT
 */
export async function compareList(viewer: Viewer, args: BankRowsArgs, models: ReadModels) {
  const list = await readBankList(viewer, args, models);
  await checkBankAccount(args, models);
  const payments = requirePayments(list);
  const bookFilter = inBook(args);
  // `book` is the id of a consortium, or undefined for the association's own book.
  const { book } = bookFilter;
  const { period, statedBalance } = findCoverage(list, payments, args, models);
  const account = args.bankAccount ?? period.account.toLowerCase();
  const datedUntil = startOfDate(period.lastDay, list.timeZone, 1);
  const rememberedSince = startOfDate(period.firstDay, list.timeZone, -rememberedDays);

  const movements = await models.accounts.movements(rememberedSince, book);
  const entries = withoutMistakes(movements);
  const known = await readKnownForRows(models, payments, entries, book);
  const findParties = rowPartyFinder(known);
  const findNamedParties = partyFinderAmong({ ...known, payments: [] });
  // The book's own account is no payer or payee.
  const withoutBook = (partyIds: string[]) => partyIds.filter((id) => id !== (book ?? associationBook));
  const ownersByReference = groupBy([...known.bills, ...(known.members ?? [])], (owner) => owner.paymentReference);
  const findKnownReferences = (row: Payment) => referencesIn(row).filter((code) => ownersByReference.has(code));
  const rows = payments.map((row) => ({
    ...row,
    reference: referenceOf(row, findKnownReferences(row)),
    // The members and the bills whose payment references the row has.
    referred: referencesIn(row).flatMap((code) => ownersByReference.get(code) ?? []),
    minor: parseSignedAmount(row, list.currency),
    partyIds: withoutBook(findParties(row)),
    // The person has answered that this row is a new payment, although an entry of the book fits it.
    isCalledNew: list.affirmed.has(`NEW_PAYMENT:${row.place}`),
  }));
  const returnedIds = new Set(entries.filter(({ isReturned }) => isReturned).map(({ undoesId }) => undoesId));
  const toLine = (item: MovingItem) => {
    const line = toBookLine(item, { account, datedUntil }, models);
    // The entry's reference may name other parties than its own, since one member can pay for another.
    const namedIds = line.day < period.firstDay ? [] : findNamedParties(line.reference);
    // The amount of a reversed entry is zero. If the bank returned it, such as one cheque of a deposit, it had arrived.
    const isTakenBack = item.amount.minor === 0 && !returnedIds.has(item.id);
    return { ...line, partyIds: withoutBook([item.partyId]), namedIds, isTakenBack };
  };
  const lines = entries.filter((item) => !isOwnEntryOfOtherBank(item, [account])).map(toLine);
  // A part that was taken back shows that the other parts of its row are not the whole.
  const rejected = await models.accounts.movements(rememberedSince, book, ['REJECTED']);
  const mistakes = [...without(movements, entries), ...rejected]
    .filter(({ undoesId }) => !undoesId)
    .map((item) => ({ ...toLine(item), isTakenBack: true, isMistake: true, isOpening: false }));

  const ledgers = await models.accounts.balances({ ...bookFilter, datedUntil });
  const bookBalance = ledgers.find((ledger) => ledger.account === account)?.balance.minor ?? 0;
  const hasForeignCurrency = payments.some((row) => row.currency);
  const isComparable = payments.length > 0 && !hasForeignCurrency;
  const closingBalance = isComparable ? (args.closingBalance ?? statedBalance?.amount) : undefined;
  const listBalance = closingBalance ? parseAmount(closingBalance, list, 'closingBalance').minor : undefined;
  const difference = listBalance === undefined ? undefined : listBalance - bookBalance;
  return {
    account,
    list,
    payments,
    rows,
    lines,
    entries,
    known,
    period,
    isComparable,
    listBalance,
    bookBalance,
    difference,
    ...(await compare(rows, [...lines, ...mistakes], period, difference)),
  };
}

export type ComparedList = Awaited<ReturnType<typeof compareList>>;
