// The preview of a bank's list of payments. Its form enters the payments that are on the current page of the preview.
import { countBy, sortBy, uniq } from 'es-toolkit';
import type { BankSummary } from '@jointly/bank-statements';
import { editedRows } from '@jointly/tables';
import { Input, Notice } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { parsedField, readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';
import type { TakenRow } from '../../../parts/lists/list-preview';
import { ListPreview, takenRows } from '../../../parts/lists/list-preview';
import { choicesAsInput, type LoadedList } from '../../../parts/lists/load-list';
import { less, plus } from '../../../parts/money/amounts';
import { joinWithCommas } from '../../../texts/join';
import { unclear } from '../../../texts/typed';
import { useMemberVisit } from '../../../visit';
import type { Book } from '../book';
import { TillField } from '../till';
import type { Match } from './bank.query';
import { isOnlyRemembered } from './recorded';
import { isReady, paymentColumns } from './row';
import { countLines } from './split';

/**
 * The groups of rows, in the order in which the preview shows them:
 * - CHOOSE: open items fit the payment, but not clearly, so the person has to choose.
 * - UNKNOWN: money came in, and nothing matches it.
 * - SURE: the payment clearly matches open items.
 * - FEE: the bank charged a fee.
 * - OUT: other money went out, and nothing matches it.
 * - ENTERED: the payment is recorded already.
 */
const groups = ['CHOOSE', 'UNKNOWN', 'SURE', 'FEE', 'OUT', 'ENTERED'] as const;

function classifyMatch(match: Match): (typeof groups)[number] {
  const { certainty, direction, isFee } = match;
  // Such a match rests only on an earlier payment with the same text, which any member could have written.
  if (isOnlyRemembered(match)) return 'CHOOSE';
  if (match.mayBeReturn) return 'CHOOSE';
  const isUnmatchedPayout = certainty === 'UNKNOWN' && direction !== 'IN';
  if (!isUnmatchedPayout) return certainty;
  return isFee ? 'FEE' : 'OUT';
}

const needsChoice = (match: Match): boolean => ['CHOOSE', 'UNKNOWN'].includes(classifyMatch(match));

interface Props {
  readonly book: Book;
  /** The account that the list is of. */
  readonly till: string;
  /** The closing balance that the person typed. It can decide whether a row is recorded already. */
  readonly balance: string;
  readonly list: LoadedList<Match, BankSummary>;
  /** The names that a person can type as a party, each with the form fields that identify that party. */
  readonly parties: Readonly<Record<string, string>>;
}

/** The fields that are sent for a typed name that no party has. The API refuses them. */
const unknownParty = 'party.kind=MEMBER&party.id=unknown';

/**
 * Replaces each typed name in the form by the fields that identify its party. A row has the typed name in its field
 * `who`. The hidden field `parties` has the fields of all parties by their names, as JSON.
 */
export const resolveTypedParties: Check = (form) => {
  if (!form.has('parties')) return form;
  const parties = parsedField(readText(form, 'parties')) as Props['parties'];
  const lookUpParty = (partyName: string) => partyName && (parties[partyName.trim()] ?? unknownParty);
  return toForm(
    [...form].map(([field, value]) => {
      if (!field.endsWith('.who')) return [field, value];
      // The party goes into the field that chooses the row: "each.payments.3.who" becomes "each.payments.3.".
      return [field.replace(/who$/, ''), lookUpParty(value as string)];
    }),
  );
};

/** The API accepts an empty list of payments, and the next page would say that it was saved. */
export const requireChosenPayment: Check = (form) => {
  const hasChoice = [...form].some(([field, value]) => /^each\.payments\.\d+\.$/.test(field) && value !== '');
  return form.has('parties') && !hasChoice ? unclear('NOTHING_TICKED', {}) : form;
};

type Row = TakenRow<Match>;

/**
 * Returns how many rows a page has. A row that needs a choice lists all categories, so its HTML is four times as long
 * as that of another row. Pages are shorter if there are many such rows.
 */
function choosePageSize(rows: readonly Row[]): number {
  const rowsNeedingChoice = rows.filter(({ value }) => value.certainty !== 'SURE' && value.certainty !== 'ENTERED');
  return rowsNeedingChoice.length > 30 ? 50 : 200;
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
  const leftOutRows = editedRows(rows.filter(({ value }) => !value));
  const rowNumbers = uniq(leftOutRows.map(({ row }) => row));
  const text = rowNumbers.join(', ');
  return text.length > 990 ? `${text.slice(0, 990)}…` : text;
}

/** Returns the end of the key of the button's text. */
function chooseButtonText(readyCount: number, hasRowsToChoose: boolean) {
  if (readyCount === 0) return 'Chosen';
  return hasRowsToChoose ? 'MatchedAndChosen' : 'Matched';
}

export function Payments({ book, till, balance, list, parties }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rowsToImport = takenRows(list);
  const countByGroup = countBy(rowsToImport, ({ value }) => classifyMatch(value));
  const pageSize = choosePageSize(rowsToImport);
  const isOnePage = rowsToImport.length <= pageSize;
  // The button counts the rows that need no choice, unless they are on several pages.
  const readyRows = isOnePage ? rowsToImport.filter((row) => isReady(visit, row)) : [];
  const newCount = rowsToImport.length - (countByGroup.ENTERED ?? 0);
  const hasRowsToChoose = newCount > readyRows.length;
  const unmatched = rowsToImport.filter((row) => classifyMatch(row.value) === 'OUT' && !isReady(visit, row));
  const openCount = rowsToImport.filter((row) => needsChoice(row.value) && countLines(row, list.said) === 0).length;
  const total = calculateNetTotal(readyRows);
  const buttonKeyEnding = chooseButtonText(readyRows.length, hasRowsToChoose);
  // A row without a payment is sorted into the first group.
  const getGroupPosition = (match: Match | undefined) => (match ? groups.indexOf(classifyMatch(match)) : 0);
  const rowsByGroup = sortBy(list.rows, [({ value }) => getGroupPosition(value)]);
  return (
    <ListPreview
      of={{ ...list, rows: rowsByGroup }}
      mutation="enterPayments"
      then={book.linkTo()}
      values={{
        ...choicesAsInput(list),
        closingBalance: balance,
        // Which rows are recorded already depends on the account, so choosing another one leads to a new preview.
        ...(book.hasSeveralBanks && { 'was.through': till }),
        parties: JSON.stringify(parties),
        leftOutRows: describeLeftOutRows(list),
        // A field `same.x` names another field, whose value the server copies into `x`. So the list is sent only once.
        ...('file' in list.content ? { 'same.bankFile': 'file' } : { 'same.bankList': 'text' }),
      }}
      columns={paymentColumns(visit, book, list.said)}
      pageSize={pageSize}
      asksInRows
      rowQuestions={openCount > 0 ? [<a href="#rows-TAKEN">{t('money.bank.toChoose', { count: openCount })}</a>] : []}
      title={t('money.bank.matchedCount', { sure: countByGroup.SURE ?? 0, count: newCount })}
      submit={
        (readyRows.length > 0 || hasRowsToChoose) &&
        t(`money.bank.submit${buttonKeyEnding}`, { count: readyRows.length })
      }
    >
      <p>
        {joinWithCommas(
          ...groups.map(
            (group) => countByGroup[group] > 0 && t(`money.bank.groups.${group}`, { count: countByGroup[group] }),
          ),
        )}
      </p>
      {unmatched.length > 0 && (
        <Notice tone="wait">
          {t('money.bank.notEntered', {
            count: unmatched.length,
            sum: format.money({ amount: calculateNetTotal(unmatched), currency: book.currency }),
          })}
        </Notice>
      )}
      <TillField book={book} name="through" value={till} />
      <Input name="evidence" label={t('money.evidence.sheet')} hint={t('money.evidence.sheetHelp')} />
      <p>
        {readyRows.length > 0 && (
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
