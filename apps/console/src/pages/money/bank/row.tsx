import { ifSet } from '@jointly/kernel';
import { useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import { joinWithCommas } from '../../../texts/join';
import type { Row } from './bank.query';
import type { Book } from '../book';
import { billFor } from '../../../parts/money/bill';
import { listCategories } from '../payments/own-entries';
import { getPartyKind } from '../payments/pay';

// The form has many rows. `splitIntoRequests` makes payments of them from these fields of a row:
// - `with`: the payment without its party.
// - the field without a name: the chosen party, and the item that is paid.
// - `who`: the name of another party, if somebody typed one.
// A row without a party is not entered.

interface BankRowProps {
  readonly book: Book;
  readonly index: number;
  readonly row: Row;
}

/** A row of the bank's list, with the party that it is from or for, or a choice of parties. */
export function BankRow({ book, index, row }: BankRowProps) {
  const { t, format, who } = useMemberVisit();
  const { day, text, amount, direction, certainty, items } = row;
  // A payment can't settle an item in another currency.
  const canBeEntered = certainty !== 'ENTERED' && items.every(({ open }) => open.currency === amount.currency);
  return (
    <tr>
      <td class="date brief">{format.day(format.noonOf(day))}</td>
      <th scope="row" class="lead">
        {text}
      </th>
      <td class="num key">
        {direction === 'OUT' && '−'}
        {format.exact(amount)} {amount.currency !== who.association?.currency && amount.currency}
      </td>
      <td class="full">
        {canBeEntered && (
          <input type="hidden" name={getFieldName(index, 'with')} value={encodePayment(row, format, book)} />
        )}
        {canBeEntered && <input type="hidden" name={`same.${getFieldName(index, 'through')}`} value="through" />}
        {certainty === 'SURE' && (
          <>
            <input type="hidden" name={getFieldName(index, '')} value={partyAndItem(book, row, ...items)} />
            {describeItem(items[0]!, format)}
            {items.length > 1 && <small>{t('money.bank.paysBills', { count: items.length })}</small>}
          </>
        )}
        {certainty !== 'SURE' && canBeEntered && <PartyChoice book={book} index={index} row={row} />}
      </td>
    </tr>
  );
}

const getFieldName = (index: number, name: string): string => `each.payments.${index}.${name}`;

/** The fields of the payment, without its party. */
const encodePayment = ({ day, amount, direction, reference }: Row, format: MemberVisit['format'], book: Book): string =>
  new URLSearchParams({
    ...(book.consortium && { book: book.consortium }),
    direction,
    reference,
    'paidAt.start': day,
    'amount.amount': format.typed(amount.amount),
    'amount.currency': amount.currency,
  }).toString();

type Item = Row['items'][number];

/** An item on the association's own account has no party, and is known by its joint action. */
const describeItem = ({ party, action }: Item, format: MemberVisit['format']): string =>
  format.name(party ?? action?.title);

/** The party of the payment, and the items that it pays. Without an item, it is an advance payment. */
function partyAndItem(book: Book, row: Row, ...[item, ...further]: readonly Item[]): string {
  const party = item ? item.party : row.party;
  return new URLSearchParams({
    'party.kind': getPartyKind(party),
    'party.id': party?.id ?? (row.direction === 'OUT' ? book.id : 'association'),
    ...ifSet({ obligationId: item?.id }),
    ...Object.fromEntries(further.map(({ id }, place) => [`furtherObligationIds.${place}`, id])),
  }).toString();
}

/** A choice between the items that the payment may be for, and a field for the name of another party. */
function PartyChoice({ book, index, row }: BankRowProps) {
  const { t, format } = useVisit();
  const { items, party } = row;
  return (
    <fieldset>
      <legend class="hide">{t('money.bank.choosePayer')}</legend>
      {items.map((item) => (
        <label class="choice">
          <input type="radio" name={getFieldName(index, '')} value={partyAndItem(book, row, item)} />
          <span>
            {describeItem(item, format)}{' '}
            <small>{joinWithCommas(format.exact(item.open), billFor({ t, format }, item))}</small>
          </span>
        </label>
      ))}
      {party && (
        <label class="choice">
          <input type="radio" name={getFieldName(index, '')} value={partyAndItem(book, row)} />
          <span>
            {format.name(party)} <small>{t('money.bank.advancePayment')}</small>
          </span>
        </label>
      )}
      <input
        name={getFieldName(index, 'who')}
        list="parties"
        placeholder={t('money.bank.otherMember')}
        aria-label={t('money.bank.otherMember')}
      />
      <CategoryChoice book={book} index={index} row={row} />
    </fieldset>
  );
}

/** A row that is no party's payment, such as a fee of the bank, is the book's own expense or income. */
function CategoryChoice({ book, index, row }: BankRowProps) {
  const { t } = useVisit();
  const kind = row.direction === 'IN' ? 'income' : 'expense';
  const label = t(kind === 'income' ? 'money.bank.asIncome' : 'money.bank.asExpense');
  const choiceOf = (category: string) =>
    new URLSearchParams({ 'party.kind': 'BOOK', 'party.id': book.id, [`${kind}Category`]: category }).toString();
  return (
    <select name={getFieldName(index, '')} aria-label={label}>
      <option value="">{label}</option>
      {Object.entries(listCategories(t, kind)).map(([category, name]) => (
        <option value={choiceOf(category)}>{name}</option>
      ))}
    </select>
  );
}

interface NotReadProps {
  readonly rows: Row['notRead'];
  /** The number of rows that are listed. The heading counts all. */
  readonly most: number;
}

/** Rows that were not read as payments, each with the reason, so that none is left out unnoticed. */
export function NotRead({ rows, most }: NotReadProps) {
  const { t } = useVisit();
  if (rows.length === 0) return null;
  return (
    <tbody>
      <tr>
        <th colSpan={4} scope="rowgroup" class="lead">
          {t('money.bank.skippedCount', { count: rows.length })}
        </th>
      </tr>
      {rows.slice(0, most).map(({ row, text, reason }) => (
        <tr>
          <td class="date brief">{row}</td>
          <th scope="row" class="lead">
            {text}
          </th>
          <td />
          <td class="full">{t(`money.bank.skipReasons.${reason}`)}</td>
        </tr>
      ))}
    </tbody>
  );
}
