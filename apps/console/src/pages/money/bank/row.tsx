// A payment of a bank's list in the preview. `splitIntoRequests` makes a payment from these fields of its row:
// - `with`: the payment without its party.
// - the field without a name: the chosen party, and the item that is paid.
// - `who`: the name of another party, if somebody typed one.
// A row without a party is not entered.
import { ifSet } from '@jointly/kernel';
import { rowText } from '@jointly/tables';
import type { TableColumns } from '../../../components';
import type { TakenRow } from '../../../parts/lists/list-preview';
import { billFor } from '../../../parts/money/bill';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { listCategories } from '../categories';
import { Related } from '../payments/doubts';
import { toPartyFields } from '../payments/pay';
import type { Match } from './bank.query';

type Row = TakenRow<Match>;

/** A payment can't settle an item in another currency. */
const canBeEntered = ({ who }: MemberVisit, { certainty, amount, items }: Match): boolean =>
  certainty !== 'ENTERED' &&
  [amount, ...items.map(({ open }) => open)].every(({ currency }) => currency === who.association?.currency);

/** Whether the row is entered without a choice: a sure match or a fee, if nothing about it is in doubt. */
export const isReady = (visit: MemberVisit, { value, remarks }: Row): boolean =>
  canBeEntered(visit, value) &&
  remarks.length === 0 &&
  !value.repeats &&
  (value.certainty === 'SURE' || (value.isFee && value.direction === 'OUT'));

export function paymentColumns(visit: MemberVisit, book: Book): TableColumns<Row> {
  const { t, format, who } = visit;
  const signed = ({ direction, amount }: Match) =>
    `${direction === 'OUT' ? '−' : ''}${format.exact(amount)}${amount.currency === who.association?.currency ? '' : ` ${amount.currency}`}`;
  return {
    text: {
      label: t('common.details'),
      value: ({ value }) => value.text,
      // The bank's number is stored behind the text.
      note: ({ value }) => value.reference.slice(value.text.length).trim(),
    },
    day: { label: t('common.date'), value: ({ value }) => ({ at: format.noonOf(value.day) }), place: 'brief' },
    amount: {
      label: t('common.amount'),
      value: ({ value }) => value.amount,
      cell: ({ value }) => signed(value),
      place: 'key',
    },
    party: { label: t('money.bank.choosePayer'), cell: (row) => <Party book={book} row={row} />, place: 'full' },
  };
}

/** The party that a row is from or for, or a choice of parties. */
function Party({ book, row }: { readonly book: Book; readonly row: Row }) {
  const visit = useMemberVisit();
  const { t, format, form } = visit;
  const { value: match } = row;
  if (match.certainty === 'ENTERED') return <Related as="recorded" to={match.repeats} />;
  if (!canBeEntered(visit, match)) return <>{t('money.bank.isForeign')}</>;
  const name = `each.payments.${match.index}.`;
  const payment = encodePayment(row, visit, book);
  // A choice stays when the preview is updated, unless the row has changed.
  const asksWho = match.certainty !== 'SURE' && !match.isFee;
  const isSame = form?.get(`${name}with`) === payment && form.has(`${name}who`) === asksWho;
  const earlier = (field = '') => (isSame ? (form.getAll(name + field) as string[]) : undefined);
  const chosen = earlier() ?? [proposeChoice(visit, book, row)];
  const options = optionsFor(visit, book, match);
  const categories = categoriesFor(visit, book, match);
  return (
    <>
      <input type="hidden" name={`${name}with`} value={payment} />
      <input type="hidden" name={`same.${name}through`} value="through" />
      <Related as="repeats" to={match.repeats} />
      <fieldset>
        <legend class="hide">{t('money.bank.choosePayer')}</legend>
        {options.map(({ value, party, note }) => (
          <label class="choice">
            <input
              type={
                match.certainty === 'SURE' || (match.categoryAccount && options.length === 1) ? 'checkbox' : 'radio'
              }
              name={name}
              value={value}
              checked={chosen.includes(value)}
            />
            <span>
              {format.name(party)} <small>{note}</small>
            </span>
          </label>
        ))}
        {asksWho && (
          <input
            name={`${name}who`}
            value={earlier('who')?.[0]}
            list="parties"
            placeholder={t('money.bank.otherMember')}
            aria-label={t('money.bank.otherMember')}
          />
        )}
        {match.certainty !== 'SURE' && (
          <select name={name} aria-label={categories[0]![1]}>
            {categories.map(([value, label]) => (
              <option
                value={value}
                selected={value !== '' && chosen.includes(value) && !options.some((option) => option.value === value)}
              >
                {label}
              </option>
            ))}
          </select>
        )}
      </fieldset>
    </>
  );
}

const findLastCategory = (book: Book, { categoryAccount }: Match) =>
  book.categories.find(({ account, isHidden }) => account === categoryAccount && !isHidden)?.account;

/** What is chosen at first. The category that was used last is not, if the row is in doubt or may pay an open item. */
function proposeChoice(visit: MemberVisit, book: Book, row: Row): string | undefined {
  const { isFee, items, amount, repeats } = row.value;
  const categoryAccount = findLastCategory(book, row.value);
  if (isReady(visit, row))
    return isFee ? ownEntry(book, categoryAccount ?? 'expense:bank_fees') : partyAndItem(book, row.value, ...items);
  const isInDoubt = repeats ?? (row.remarks.length > 0 || items.some(({ open }) => open.amount === amount.amount));
  return categoryAccount && !isInDoubt ? ownEntry(book, categoryAccount) : undefined;
}

/** The fields of the payment, without its party. */
const encodePayment = (
  { value: { day, amount, direction, reference }, original }: Row,
  { format }: MemberVisit,
  book: Book,
): string =>
  new URLSearchParams({
    ...(book.consortium && { book: book.consortium }),
    ...(original && { correctedFrom: rowText(original).slice(0, 1_000) || '–' }),
    direction,
    reference: reference || '–',
    'paidAt.start': day,
    'amount.amount': format.typed(amount.amount),
    'amount.currency': amount.currency,
  }).toString();

type Item = Match['items'][number];

/** What a payment may be for. An item on the association's own account has no party, and is known by its joint action. */
function optionsFor({ t, format }: MemberVisit, book: Book, match: Match) {
  const { items, party, certainty } = match;
  const paying = (item: Item, ...further: readonly Item[]) => ({
    value: partyAndItem(book, match, item, ...further),
    party: item.party ?? item.action?.title ?? item.reason,
    note:
      further.length > 0
        ? t('money.bank.paysBills', { count: items.length })
        : joinWithCommas(format.exact(item.open), billFor({ t, format }, item)),
  });
  if (certainty === 'SURE') return [paying(items[0]!, ...items.slice(1))];
  const advance = party ? [{ value: partyAndItem(book, match), party, note: t('money.bank.advancePayment') }] : [];
  const account = findLastCategory(book, match);
  const lastUsed = account
    ? [{ value: ownEntry(book, account), party: book.nameCategory(account), note: t('money.bank.lastUsed') }]
    : [];
  return [...items.map((item) => paying(item)), ...advance, ...lastUsed];
}

/** The party of the payment, and the items that it pays. Without an item, it is an advance payment. */
function partyAndItem(book: Book, match: Match, ...[item, ...further]: readonly Item[]): string {
  return new URLSearchParams({
    ...toPartyFields(book, item ? item.party : match.party, match.direction),
    ...ifSet({ obligationId: item?.id }),
    ...Object.fromEntries(further.map(({ id }, place) => [`furtherObligationIds.${place}`, id])),
  }).toString();
}

const ownEntry = (book: Book, account: string, field = 'account'): string =>
  new URLSearchParams({ 'party.kind': 'BOOK', 'party.id': book.id, [field]: account }).toString();

/** A row that is no party's payment, such as a fee of the bank, is the book's own expense or income, or a refund of one. */
function categoriesFor(visit: MemberVisit, book: Book, { direction }: Match): [value: string, label: string][] {
  const { t } = visit;
  const [usual, refunded] = direction === 'IN' ? ['revenue', 'expense'] : ['expense', 'revenue'];
  const list = (prefix: string) =>
    Object.entries(listCategories(visit, book, prefix)).map(([account, name]): [string, string] => [
      ownEntry(book, account),
      prefix === usual ? name : t('money.categories.refund', { name }),
    ]);
  return [
    ['', t(direction === 'IN' ? 'money.bank.asIncome' : 'money.bank.asExpense')],
    ...list(usual),
    ...['CASH', 'MOBILE', 'BANK', 'LOAN'].map((account): [string, string] => [
      ownEntry(book, account, 'transferWith'),
      t('money.bank.asTransfer', { account }),
    ]),
    ...list(refunded),
  ];
}
