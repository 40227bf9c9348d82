// The preview of a bank's list, whose form enters the payments of the page that is shown.
import { countBy, sortBy, uniq } from 'es-toolkit';
import type { BankSummary } from '@jointly/bank-statements';
import { editedRows } from '@jointly/tables';
import { Input } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { parsedField, readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';
import type { TakenRow } from '../../../parts/lists/list-preview';
import { ListPreview, takenRows } from '../../../parts/lists/list-preview';
import { choicesAsInput, type LoadedList } from '../../../parts/lists/load-list';
import { less, plus } from '../../../parts/money/amounts';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit } from '../../../visit';
import type { Book } from '../book';
import { TillField } from '../till';
import type { Match } from './bank.query';
import { isReady, paymentColumns } from './row';

/**
 * The order of the rows. Money that went out and matches nothing is usually a charge of the bank, and needs no party.
 */
const groups = ['CHOOSE', 'UNKNOWN', 'SURE', 'FEE', 'OUT', 'ENTERED'] as const;

function classifyMatch({ certainty, direction, isFee }: Match): (typeof groups)[number] {
  if (certainty !== 'UNKNOWN' || direction === 'IN') return certainty;
  return isFee ? 'FEE' : 'OUT';
}

interface Props {
  readonly book: Book;
  /** The closing balance that the person typed. It can decide whether a row is recorded already. */
  readonly balance: string;
  readonly list: LoadedList<Match, BankSummary>;
  /** What the form sends for each party that somebody can type, by its name. */
  readonly parties: Readonly<Record<string, string>>;
}

/** A name that is not in the list. The API refuses it. */
const unknownParty = 'party.kind=MEMBER&party.id=unknown';

/**
 * A name that was typed into a row's field `who` is the choice for that row. It is looked up in the field `parties`.
 */
export const resolveTypedParties: Check = (form) => {
  if (!form.has('parties')) return form;
  const parties = parsedField(readText(form, 'parties')) as Props['parties'];
  const lookUpParty = (partyName: string) => partyName && (parties[partyName.trim()] ?? unknownParty);
  return toForm(
    [...form].map(([field, value]) => {
      if (!field.endsWith('.who')) return [field, value];
      // The row's choice has the same name, without "who".
      return [field.replace(/who$/, ''), lookUpParty(value as string)];
    }),
  );
};

type Row = TakenRow<Match>;

/** A row that needs a choice lists all categories and is four times as large as another, so fewer fit on a page. */
function choosePageSize(rows: readonly Row[]): number {
  const withChoice = rows.filter(({ value }) => value.certainty !== 'SURE' && value.certainty !== 'ENTERED');
  return withChoice.length > 30 ? 50 : 200;
}

/** The money that came in, less the money that went out. */
function calculateNetTotal(rows: readonly Row[]): string {
  let total = '0';
  for (const { value } of rows) {
    const { amount } = value.amount;
    total = value.direction === 'IN' ? plus(total, amount) : less(total, amount);
  }
  return total;
}

/** Lists the numbers of the rows that the person left out or emptied. The text is cut after 990 characters. */
function describeLeftOutRows({ rows }: Props['list']): string {
  const leftOut = editedRows(rows.filter(({ value }) => !value));
  const rowNumbers = uniq(leftOut.map(({ row }) => row));
  return rowNumbers.join(', ').replace(/(?<=^.{990}).+/, '…');
}

/** Returns the end of the key of the button's text. */
function chooseButtonText(readyCount: number, canChoose: boolean) {
  if (readyCount === 0) return 'Chosen';
  return canChoose ? 'MatchedAndChosen' : 'Matched';
}

export function Payments({ book, balance, list, parties }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const taken = takenRows(list);
  const counts = countBy(taken, ({ value }) => classifyMatch(value));
  const pageSize = choosePageSize(taken);
  const isOnePage = taken.length <= pageSize;
  // The button counts the rows that need no choice, unless they are on several pages.
  const ready = isOnePage ? taken.filter((row) => isReady(visit, row)) : [];
  const canChoose = taken.length > ready.length + (counts.ENTERED ?? 0);
  const total = calculateNetTotal(ready);
  const submit = chooseButtonText(ready.length, canChoose);
  const rowsByGroup = sortBy(list.rows, [({ value }) => (value ? groups.indexOf(classifyMatch(value)) : 0)]);
  return (
    <ListPreview
      of={{ ...list, rows: rowsByGroup }}
      mutation="enterPayments"
      then={book.linkTo()}
      values={{
        ...choicesAsInput(list),
        closingBalance: balance,
        parties: JSON.stringify(parties),
        leftOutRows: describeLeftOutRows(list),
        ...('file' in list.content ? { 'same.bankFile': 'file' } : { 'same.bankList': 'text' }),
      }}
      columns={paymentColumns(visit, book)}
      pageSize={pageSize}
      asksInRows
      title={t('money.bank.matchedCount', { sure: counts.SURE ?? 0, count: taken.length })}
      submit={(ready.length > 0 || canChoose) && t(`money.bank.submit${submit}`, { count: ready.length })}
    >
      <p>
        {joinWithCommas(
          ...groups.map((group) => counts[group] > 0 && t(`money.bank.groups.${group}`, { count: counts[group] })),
        )}
      </p>
      <TillField name="through" value={list.summary?.isOfMessages ? 'MOBILE' : 'BANK'} />
      <Input name="evidence" label={t('money.evidence.sheet')} hint={t('money.evidence.sheetHelp')} />
      <p>
        {ready.length > 0 && (
          <>
            {t('money.bank.total')} <b>{format.exact({ amount: total, currency: book.currency })}</b>.
          </>
        )}{' '}
        {!isOnePage && t('money.bank.onlyThisPage')} {t('money.bank.approvalHelp')}
      </p>
      <datalist id="parties">
        {Object.keys(parties).map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </ListPreview>
  );
}
