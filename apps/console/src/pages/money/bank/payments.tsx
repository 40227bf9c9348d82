// The preview of a bank's list of payments. Its form enters the payments that are on the current page of the preview.
import type { ComponentChildren } from 'preact';
import { compact, countBy, sortBy, uniq } from 'es-toolkit';
import type { BankSummary } from '@jointly/bank-statements';
import { editedRows } from '@jointly/tables';
import { Input, Notice } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { parsedField, readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';
import { ListPreview } from '../../../parts/lists/list-preview';
import { choicesAsInput, type LoadedList, type TakenRow, takenRows } from '../../../parts/lists/load-list';
import type { Said } from '../../../parts/lists/said';
import { less, plus } from '../../../parts/money/amounts';
import { joinWithCommas } from '../../../texts/join';
import { unclear } from '../../../texts/typed';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { TillField } from '../till';
import type { Match } from './bank.query';
import { isOnlyRemembered } from './recorded';
import { isReady, paymentColumns } from './row';
import { countLines, SplitButton } from './split';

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
  /** The address of the page that follows the import. */
  readonly then: string;
  /** The comparison with the cash book, if it is shown. It has the field for the closing balance. */
  readonly comparison: ComponentChildren;
  readonly children: ComponentChildren;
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

/** Whether a row is entered as it is, or is recorded already. */
function isSettled(visit: MemberVisit, row: Row, said: Said): boolean {
  if (row.value.certainty === 'ENTERED') return row.remarks.length === 0;
  return isReady(visit, row) && !row.original && countLines(row, said) === 0;
}

/** Counts the rows of each group, as in "6 matched, 1 fee". */
function describeGroups({ t }: MemberVisit, rows: readonly Row[]): string {
  const counts = countBy(rows, ({ value }) => classifyMatch(value));
  return joinWithCommas(
    ...groups.map((group) => counts[group] > 0 && t(`money.bank.groups.${group}`, { count: counts[group] })),
  );
}

function listHiddenValues({ book, till, balance, list, parties, comparison }: Props) {
  return {
    ...choicesAsInput(list),
    ...(!comparison && { closingBalance: balance }),
    // Which rows are recorded already depends on the account, so choosing another one leads to a new preview.
    ...(book.hasSeveralBanks && { 'was.through': till }),
    parties: JSON.stringify(parties),
    leftOutRows: describeLeftOutRows(list),
    // A field `same.x` names another field, whose value the server copies into `x`. So the list is sent only once.
    ...('file' in list.content ? { 'same.bankFile': 'file' } : { 'same.bankList': 'text' }),
  };
}

export function Payments(props: Props) {
  const { book, till, list, parties, then, children } = props;
  const visit = useMemberVisit();
  const { t } = visit;
  const rows = takenRows(list);
  const countByGroup = countBy(rows, ({ value }) => classifyMatch(value));
  const pageSize = choosePageSize(rows);
  // The button counts the rows that need no choice, unless they are on several pages.
  const readyRows = rows.length <= pageSize ? rows.filter((row) => isReady(visit, row)) : [];
  const newCount = rows.length - (countByGroup.ENTERED ?? 0);
  const buttonKeyEnding = chooseButtonText(readyRows.length, newCount > readyRows.length);
  // A row without a payment is sorted into the first group.
  const getGroupPosition = (match: Match | undefined) => (match ? groups.indexOf(classifyMatch(match)) : 0);
  // Few rows name several members. The others fold their button away, so that a long list stays calm.
  const canBeSplit = (row: Row) => row.value.parts.length <= 1 && countLines(row, list.said) === 0;
  return (
    <ListPreview
      of={{ ...list, rows: sortBy(list.rows, [({ value }) => getGroupPosition(value)]) }}
      mutation="enterPayments"
      then={then}
      values={listHiddenValues(props)}
      columns={paymentColumns(visit, book, list.said)}
      pageSize={pageSize}
      asksInRows
      belowRows={props.comparison}
      needsNoChoice={(row) => isSettled(visit, row, list.said)}
      rareSteps={(row) => canBeSplit(row) && <SplitButton row={row} />}
      title={t('money.bank.matchedCount', { sure: countByGroup.SURE ?? 0, count: newCount })}
      submit={newCount > 0 && t(`money.bank.submit${buttonKeyEnding}`, { count: readyRows.length })}
    >
      {list.isConfirmed && <Outcome {...props} readyRows={readyRows} isOnePage={rows.length <= pageSize} />}
      <div class="mapping">
        <TillField book={book} name="through" value={till} />
        <Input name="evidence" label={t('money.evidence.sheet')} hint={t('money.evidence.sheetHelp')} />
      </div>
      {children}
      <datalist id="parties">
        {Object.keys(parties).map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </ListPreview>
  );
}

/** Says what the button enters, and what it enters only after a choice. */
function Outcome({ book, list, readyRows, isOnePage }: Props & { readyRows: readonly Row[]; isOnePage: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = takenRows(list);
  const addUp = (summands: readonly Row[]) => ({ amount: calculateNetTotal(summands), currency: book.currency });
  const unmatched = rows.filter((row) => classifyMatch(row.value) === 'OUT' && !isReady(visit, row));
  const openCount = rows.filter((row) => needsChoice(row.value) && countLines(row, list.said) === 0).length;
  const warnings = compact([
    openCount > 0 && t('money.bank.toChoose', { count: openCount }),
    unmatched.length > 0 &&
      t('money.bank.notEntered', { count: unmatched.length, sum: format.money(addUp(unmatched)) }),
  ]);
  return (
    <>
      <p>
        {describeGroups(visit, rows)}.{' '}
        {readyRows.length > 0 && (
          <>
            {t('money.bank.total')} <b>{format.exact(addUp(readyRows))}</b>.
          </>
        )}{' '}
        {!isOnePage && t('money.bank.onlyThisPage')} {t('money.bank.approvalHelp')}
      </p>
      {warnings.length > 0 && <Notice tone="wait">{warnings.join(' ')}</Notice>}
    </>
  );
}
