// One row in the preview of a bank's list. The row shows a payment, and lets the person choose what it is for.
// The server makes the payment's input from these fields, here for row 3 (see `splitIntoRequests`):
// - `each.payments.3.with` has the day, the amount and the other details of the payment, as a query string.
// - `each.payments.3.` has the chosen party and the items that are paid, as a query string.
// - `each.payments.3.who` has the name of another party, if somebody typed one.
// - `same.each.payments.3.through` makes the server copy the form's field `through` into the row.
// A row without a party is not entered. A row that is split has the fields that split-form.ts lists.
// A "match" is a payment with the party and the open bills ("items") that the API found for it. Its `certainty` is
// SURE, CHOOSE if the person has to choose, UNKNOWN if nothing fits, or ENTERED if the payment is recorded already.
// A match `isOnlyRemembered` if it rests only on an earlier payment with the same text. The person has to confirm it.
import { compact } from 'es-toolkit';
import type { ListRow } from '@jointly/tables';
import type { TableColumns } from '../../../components';
import type { TakenRow } from '../../../parts/lists/load-list';
import type { Said } from '../../../parts/lists/said';
import { isAboveZero } from '../../../parts/money/amounts';
import { billFor } from '../../../parts/money/bill';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { Related } from '../payments/doubts';
import { describeEffect } from '../payments/effect';
import type { Match } from './bank.query';
import { encodePartyAndItems, encodePayment } from './encode';
import { encodeOwnEntry, listCategoryOptions } from './own-entries';
import { isOnlyRemembered, isPartlyEntered, PossibleReturn, Recorded } from './recorded';
import { countLines, listSplitOptions, SplitButton, SplitFields } from './split';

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

/** Whether reading the list gave a remark about the row, or it looks like a recorded payment or its return. */
const isInDoubt = ({ value: match, remarks }: Row): boolean =>
  remarks.length > 0 || Boolean(match.repeats) || match.mayBeReturn;

export function paymentColumns(visit: MemberVisit, book: Book, said: Said): TableColumns<Row> {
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
    party: {
      label: t('money.bank.choosePayer'),
      cell: (row) => <Party book={book} row={row} said={said} />,
      place: 'full',
    },
  };
}

interface RowProps {
  readonly book: Book;
  readonly row: Row;
}

/** The cell in which the person says whose payment a row is, or splits it. */
function Party({ book, row, said }: RowProps & { readonly said: Said }) {
  const visit = useMemberVisit();
  const { value: match } = row;
  if (match.certainty === 'ENTERED') return <Recorded row={row} />;
  const name = `each.payments.${match.index}.`;
  const lineCount = countLines(row, said);
  return (
    <>
      <input type="hidden" name={`${name}with`} value={encodePayment(row, visit, book)} />
      <input type="hidden" name={`same.${name}through`} value="through" />
      {isPartlyEntered(match) ? <Recorded row={row} /> : <Related as="repeats" to={match.repeats} />}
      {lineCount > 0 ? <SplitFields book={book} row={row} lineCount={lineCount} /> : <Choices book={book} row={row} />}
    </>
  );
}

/** The choice of the party and the items of a payment, or of a category. */
function Choices({ book, row }: RowProps) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  const { value: match } = row;
  const name = `each.payments.${match.index}.`;
  const payment = encodePayment(row, visit, book);
  const asksForName = (match.certainty !== 'SURE' || isOnlyRemembered(match)) && !match.isFee;
  // A choice stays when the preview is updated, unless the row has changed.
  const isUnchanged = form?.get(`${name}with`) === payment && form.has(`${name}who`) === asksForName;
  const readEarlierValues = (field: string) => (isUnchanged ? (form.getAll(field) as string[]) : undefined);
  const chosenValues = readEarlierValues(name) ?? [proposeChoice(visit, book, row)];
  const splitOptions = listSplitOptions(visit, book, match);
  const isRestKnown = isPartlyEntered(match) && splitOptions.length > 0;
  const options = isRestKnown ? splitOptions : [...splitOptions, ...listPartyOptions(visit, book, match)];
  const offersOnlyLastCategory = Boolean(match.categoryAccount) && options.length === 1;
  const isYesOrNo = match.certainty === 'SURE' || offersOnlyLastCategory;
  // A category that is also among the options is ticked there, and not selected again in the list of categories.
  const chosenCategories = chosenValues.filter((value) => !options.some((option) => option.value === value));
  return (
    <>
      <PossibleReturn match={match} />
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
        <div class="otherwise">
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
        </div>
      </fieldset>
      {match.parts.length > 1 && <SplitButton row={row} />}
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
    return encodeChoice(book, match, match.items);
  }
  const hasAmountOfOpenItem = match.items.some(({ open }) => open.amount === match.amount.amount);
  if (!lastCategory || isInDoubt(row) || hasAmountOfOpenItem) return undefined;
  return encodeOwnEntry(book, lastCategory);
}

type Item = Match['items'][number];

/**
 * Lists the choices for a payment: its matching items, an advance payment of its party, and the last used category. An
 * item on the association's own account has no party, so its choice is named after its joint action.
 */
function listPartyOptions({ t, format }: MemberVisit, book: Book, match: Match) {
  const { items, party, certainty, effect } = match;
  const toOption = (item: Item, furtherItems: readonly Item[] = []) => ({
    value: encodeChoice(book, match, [item, ...furtherItems]),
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
  const withoutItem = (note: string) => ({ value: encodeChoice(book, match, []), party, note });
  // A sure match has one choice, which pays all its items.
  if (certainty === 'SURE') {
    const option = items[0] ? toOption(items[0], items.slice(1)) : withoutItem(t('money.bank.paysAccount'));
    if (!effect) return [option];
    // The note of a single bill names it already.
    const isOneBill = items.length === 1 && effect.items.length === 1;
    const sentences = describeEffect({ t, format }, isOneBill ? { ...effect, itemCount: 0 } : effect);
    return [{ ...option, note: compact([isOneBill && option.note, sentences]).join('. ') }];
  }
  // Money to a supplier or from a member is paid in advance. Money that goes the other way is a refund.
  const isAdvance = match.direction === (party?.__typename === 'Supplier' ? 'OUT' : 'IN');
  const advanceText = party?.__typename === 'Supplier' ? 'money.bank.advancePayment' : 'money.bank.paysAccount';
  const advanceOptions = party ? [withoutItem(t(isAdvance ? advanceText : 'money.bank.refund'))] : [];
  const account = findLastCategory(book, match);
  const lastCategoryOptions = account
    ? [{ value: encodeOwnEntry(book, account), party: book.nameCategory(account), note: t('money.bank.lastUsed') }]
    : [];
  return [...items.map((item) => toOption(item)), ...advanceOptions, ...lastCategoryOptions];
}

/** An item on the book's own account has no party. Without an item, the party is the one that the row names. */
const encodeChoice = (book: Book, match: Match, items: readonly Item[]): string =>
  encodePartyAndItems(book, { ...match, ...(items[0] && { party: items[0].party }) }, items);
