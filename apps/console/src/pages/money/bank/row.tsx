// One row in the preview of a bank's list. The row shows a payment, and lets the person choose what it is for.
// The server makes the payment's input from these fields, here for row 3 (see `splitIntoRequests`):
// - `each.payments.3.with` has the day, the amount and the other details of the payment, as a query string.
// - `each.payments.3.` has the chosen party and the items that are paid, as a query string.
// - `each.payments.3.who` has the name of another party, if somebody typed one.
// - `same.each.payments.3.through` makes the server copy the form's field `through` into the row.
// A row without a party is not entered.
// A "match" is a payment with the party and the open bills ("items") that the API found for it. Its `certainty` is
// SURE, CHOOSE if the person has to choose, UNKNOWN if nothing fits, or ENTERED if the payment is recorded already.
// A match `isOnlyRemembered` if it rests only on an earlier payment with the same text. The person has to confirm it.
import { ifSet } from '@jointly/kernel';
import { rowText, type ListRow } from '@jointly/tables';
import type { TableColumns } from '../../../components';
import type { TakenRow } from '../../../parts/lists/list-preview';
import { isAboveZero } from '../../../parts/money/amounts';
import { billFor } from '../../../parts/money/bill';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { listCategories } from '../categories';
import { Related } from '../payments/doubts';
import { toPartyFields } from '../payments/pay';
import type { Match } from './bank.query';
import { isOnlyRemembered, Recorded } from './recorded';
import { isAddedTill, listTills } from '../till';
import { noReference } from '../../../parts/money/reference';

type Row = TakenRow<Match>;

/** Whether the payment is not recorded yet, and both it and its items are in the association's currency. */
const canBeEntered = ({ who }: MemberVisit, { certainty, amount, items }: Match): boolean =>
  certainty !== 'ENTERED' &&
  [amount, ...items.map(({ open }) => open)].every(({ currency }) => currency === who.association?.currency);

/** Moves a payment in another currency to the rows that are not imported. */
export function skipIfForeign(visit: MemberVisit, row: ListRow<Match>): ListRow<Match> {
  const { value: match } = row;
  if (!match || match.certainty === 'ENTERED' || canBeEntered(visit, match)) return row;
  const amount = `${visit.format.exact(match.amount)} ${match.amount.currency}`;
  return { ...row, status: 'SKIPPED', value: undefined, remarks: [{ code: 'FOREIGN_PAYMENT', values: { amount } }] };
}

/** Whether the row is entered without a choice: a sure match or a fee, if nothing about it is in doubt. */
export function isReady(visit: MemberVisit, row: Row): boolean {
  const { value: match } = row;
  const isBankFee = match.isFee && match.direction === 'OUT';
  const needsNoChoice = (match.certainty === 'SURE' && !isOnlyRemembered(match)) || isBankFee;
  return canBeEntered(visit, match) && !isInDoubt(row) && needsNoChoice;
}

/** Whether reading the list gave a remark about the row, or the payment looks like a recorded one. */
const isInDoubt = ({ value: match, remarks }: Row): boolean => remarks.length > 0 || Boolean(match.repeats);

export function paymentColumns(visit: MemberVisit, book: Book): TableColumns<Row> {
  const { t, format, who } = visit;
  const formatWithSign = ({ direction, amount }: Match) => {
    const sign = direction === 'OUT' ? '−' : '';
    const foreignCurrency = amount.currency === who.association?.currency ? '' : ` ${amount.currency}`;
    return `${sign}${format.exact(amount)}${foreignCurrency}`;
  };
  return {
    text: {
      label: t('common.details'),
      value: ({ value }) => value.text,
      // The reference is the text followed by the bank's own number for the payment. The note shows only that number.
      note: ({ value }) => value.reference.slice(value.text.length).trim(),
    },
    day: { label: t('common.date'), value: ({ value }) => ({ at: format.noonOf(value.day) }), place: 'brief' },
    amount: {
      label: t('common.amount'),
      value: ({ value }) => value.amount,
      cell: ({ value }) => formatWithSign(value),
      place: 'key',
    },
    party: { label: t('money.bank.choosePayer'), cell: (row) => <Party book={book} row={row} />, place: 'full' },
  };
}

/** The cell in which the person chooses the party and the items of a payment, or a category. */
function Party({ book, row }: { readonly book: Book; readonly row: Row }) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  const { value: match } = row;
  if (match.certainty === 'ENTERED') return <Recorded row={row} />;
  const name = `each.payments.${match.index}.`;
  const payment = encodePayment(row, visit, book);
  const asksForName = (match.certainty !== 'SURE' || isOnlyRemembered(match)) && !match.isFee;
  // A choice stays when the preview is updated, unless the row has changed.
  const isUnchanged = form?.get(`${name}with`) === payment && form.has(`${name}who`) === asksForName;
  const readEarlierValues = (field: string) => (isUnchanged ? (form.getAll(field) as string[]) : undefined);
  const chosenValues = readEarlierValues(name) ?? [proposeChoice(visit, book, row)];
  const options = listPartyOptions(visit, book, match);
  const offersOnlyLastCategory = Boolean(match.categoryAccount) && options.length === 1;
  const isYesOrNo = match.certainty === 'SURE' || offersOnlyLastCategory;
  // A category that is also among the options is ticked there, and not selected again in the list of categories.
  const chosenCategories = chosenValues.filter((value) => !options.some((option) => option.value === value));
  return (
    <>
      <input type="hidden" name={`${name}with`} value={payment} />
      <input type="hidden" name={`same.${name}through`} value="through" />
      <Related as="repeats" to={match.repeats} />
      {isOnlyRemembered(match) && <p>{t('money.bank.onlyRemembered')}</p>}
      <fieldset>
        <legend class="hide">{t('money.bank.choosePayer')}</legend>
        {options.map((option) => (
          <Choice
            name={name}
            type={isYesOrNo ? 'checkbox' : 'radio'}
            option={option}
            isChecked={chosenValues.includes(option.value)}
          />
        ))}
        {asksForName && (
          <input
            name={`${name}who`}
            value={readEarlierValues(`${name}who`)?.[0]}
            list="parties"
            placeholder={t('money.bank.otherMember')}
            aria-label={t('money.bank.otherMember')}
          />
        )}
        {match.certainty !== 'SURE' && (
          <CategorySelect name={name} book={book} match={match} chosenValues={chosenCategories} />
        )}
      </fieldset>
    </>
  );
}

interface ChoiceProps {
  readonly name: string;
  readonly type: 'checkbox' | 'radio';
  readonly option: ReturnType<typeof listPartyOptions>[number];
  readonly isChecked: boolean;
}

function Choice({ name, type, option, isChecked }: ChoiceProps) {
  const { format } = useMemberVisit();
  return (
    <label class="choice">
      <input type={type} name={name} value={option.value} checked={isChecked} />
      <span>
        {format.name(option.party)} <small>{option.note}</small>
      </span>
    </label>
  );
}

interface CategorySelectProps {
  readonly name: string;
  readonly book: Book;
  readonly match: Match;
  readonly chosenValues: readonly (string | undefined)[];
}

function CategorySelect({ name, book, match, chosenValues }: CategorySelectProps) {
  const visit = useMemberVisit();
  const prompt = visit.t(match.direction === 'IN' ? 'money.bank.asIncome' : 'money.bank.asExpense');
  const options = [{ value: '', label: prompt }, ...listCategoryOptions(visit, book, match)];
  return (
    <select name={name} aria-label={prompt}>
      {options.map(({ value, label }) => (
        <option value={value} selected={value !== '' && chosenValues.includes(value)}>
          {label}
        </option>
      ))}
    </select>
  );
}

/** Returns the account of the category that was last used for a similar row, unless that category is hidden. */
const findLastCategory = (book: Book, { categoryAccount }: Match) =>
  book.categories.find(({ account, isHidden }) => account === categoryAccount && !isHidden)?.account;

/**
 * Returns the choice that a row has at first. A sure match or a fee is chosen. Any other row gets the category that was
 * last used for a similar row, unless the row is in doubt or has the same amount as an open item.
 */
function proposeChoice(visit: MemberVisit, book: Book, row: Row): string | undefined {
  const { value: match } = row;
  const lastCategory = findLastCategory(book, match);
  if (isReady(visit, row)) {
    if (match.isFee) return encodeOwnEntry(book, lastCategory ?? 'expense:bank_fees');
    return encodePartyAndItems(book, match, match.items);
  }
  const hasAmountOfOpenItem = match.items.some(({ open }) => open.amount === match.amount.amount);
  if (!lastCategory || isInDoubt(row) || hasAmountOfOpenItem) return undefined;
  return encodeOwnEntry(book, lastCategory);
}

/** The fields of the payment, without its party. */
function encodePayment({ value, original }: Row, { format }: MemberVisit, book: Book): string {
  const { day, amount, direction, reference } = value;
  return new URLSearchParams({
    ...(book.consortium && { book: book.consortium }),
    ...(original && { correctedFrom: rowText(original).slice(0, 1_000) || '–' }),
    direction,
    reference: reference || noReference,
    'paidAt.start': day,
    'amount.amount': format.typed(amount.amount),
    'amount.currency': amount.currency,
  }).toString();
}

type Item = Match['items'][number];

/**
 * Lists the choices for a payment: its matching items, an advance payment of its party, and the last used category. An
 * item on the association's own account has no party, so its choice is named after its joint action.
 */
function listPartyOptions({ t, format }: MemberVisit, book: Book, match: Match) {
  const { items, party, certainty } = match;
  const toOption = (item: Item, furtherItems: readonly Item[] = []) => ({
    value: encodePartyAndItems(book, match, [item, ...furtherItems]),
    party: item.party ?? item.action?.title ?? item.reason,
    note:
      furtherItems.length > 0
        ? t('money.bank.paysBills', { count: items.length })
        : joinWithCommas(
            isAboveZero(item.open) && format.exact(item.open),
            isAboveZero(item.writtenOff) && `${t('benefits.writtenOff')} ${format.exact(item.writtenOff)}`,
            billFor({ t, format }, item),
          ),
  });
  const withoutItem = (note: string) => ({ value: encodePartyAndItems(book, match, []), party, note });
  // A sure match has one choice, which pays all its items.
  if (certainty === 'SURE')
    return [items[0] ? toOption(items[0], items.slice(1)) : withoutItem(t('money.bank.paysAccount'))];
  // Money to a supplier or from a member is paid in advance. Money that goes the other way is a refund.
  const isAdvance = match.direction === (party?.__typename === 'Supplier' ? 'OUT' : 'IN');
  const advanceOptions = party ? [withoutItem(t(isAdvance ? 'money.bank.advancePayment' : 'money.bank.refund'))] : [];
  const account = findLastCategory(book, match);
  const lastCategoryOptions = account
    ? [{ value: encodeOwnEntry(book, account), party: book.nameCategory(account), note: t('money.bank.lastUsed') }]
    : [];
  return [...items.map((item) => toOption(item)), ...advanceOptions, ...lastCategoryOptions];
}

/** Encodes the party and the items that the payment settles as a query string. Without an item, it is an advance. */
function encodePartyAndItems(book: Book, match: Match, items: readonly Item[]): string {
  const [item, ...furtherItems] = items;
  return new URLSearchParams({
    ...toPartyFields(book, item ? item.party : match.party, match.direction),
    ...ifSet({ obligationId: item?.id }),
    ...Object.fromEntries(furtherItems.map(({ id }, index) => [`furtherObligationIds.${index}`, id])),
  }).toString();
}

/**
 * Encodes a row as an entry of the book itself, which has no other party. By default, `account` is a category of income
 * or expenses. If `field` is "transferWith", the row is a transfer and `account` is its other account.
 */
const encodeOwnEntry = (book: Book, account: string, field = 'account'): string =>
  new URLSearchParams({ 'party.kind': 'BOOK', 'party.id': book.id, [field]: account }).toString();

/**
 * Lists the choices for a row that is no party's payment, such as a fee of the bank. The row can be an income or an
 * expense of the book, a transfer, or the refund of an income or an expense.
 */
function listCategoryOptions(visit: MemberVisit, book: Book, { direction }: Match) {
  const { t } = visit;
  const usualSide = direction === 'IN' ? 'revenue' : 'expense';
  const refundedSide = direction === 'IN' ? 'expense' : 'revenue';
  const listSide = (side: string) =>
    Object.entries(listCategories(visit, book, side)).map(([account, name]) => ({
      value: encodeOwnEntry(book, account),
      label: side === usualSide ? name : t('money.categories.refund', { name }),
    }));
  return [...listSide(usualSide), ...listTransferOptions(visit, book), ...listSide(refundedSide)];
}

/** Lists the accounts with which a row can be a transfer. The account that was chosen for the list is left out. */
function listTransferOptions(visit: MemberVisit, book: Book) {
  const { t, form } = visit;
  const toOption = (account: string) => ({
    value: encodeOwnEntry(book, account, 'transferWith'),
    label: t('money.bank.asTransfer', { account }),
  });
  if (!book.hasSeveralBanks) return ['CASH', 'MOBILE', 'BANK', 'LOAN', 'TAX'].map(toOption);
  // A till holds the book's money: BANK, CASH, MOBILE, or an added bank account ("bank:…").
  const tillOptions = Object.entries(listTills(visit, book))
    .filter(([till]) => till !== form?.get('through'))
    .map(([till, name]) => ({
      value: isAddedTill(till) ? `${toOption('BANK').value}&transferBankAccount=${till}` : toOption(till).value,
      label: t('money.banks.asTransfer', { name }),
    }));
  return [...tillOptions, toOption('LOAN'), toOption('TAX')];
}
