// The rows of a bank's list, a page at a time, in the form that enters them.
import { sortBy, sumBy } from 'es-toolkit';
import type { Translate } from '@jointly/languages';
import { Card, Input, MutationForm, Row as Buttons } from '../../../components';
import { useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import { BankRow, NotRead } from './row';
import type { Row } from './bank.query';
import type { Book } from '../book';
import { TillField } from '../till';
import { checkBefore } from '../../../forms/checks';
import { parsedField, readText } from '../../../forms/form-text';
import { toForm } from '../../../forms/requests';

const pageSize = 200;

/**
 * The part of the table for a row: by how certain its match with an open item is. Money that went out and matches
 * nothing is usually a charge of the bank. It is in a part of its own, because nobody has to choose a party for it.
 */
const chooseGroup = ({ certainty, direction }: Row) =>
  certainty === 'UNKNOWN' && direction === 'OUT' ? ('OUT' as const) : certainty;

/** The parts of the table, in their order. */
const groups = ['CHOOSE', 'UNKNOWN', 'SURE', 'OUT', 'ENTERED'] as const;

interface RowsProps {
  readonly book: Book;
  /** The list and how to read it. If the API refuses a payment, it is shown again. */
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly rows: readonly Row[];
  /** What the form sends for each party that somebody can type, by its name. */
  readonly parties: Readonly<Record<string, string>>;
}

/** The rows of the page that the form asks for, with their places in the list. Those that are entered come last. */
function slicePage({ form }: MemberVisit, all: readonly Row[]) {
  const last = Math.ceil(all.length / pageSize) - 1;
  const page = Math.max(0, Math.min(last, Math.trunc(Number(form?.get('ask') ?? form?.get('page'))) || 0));
  const rank = (row: Row): number => groups.indexOf(chooseGroup(row));
  const sorted = sortBy([...all.entries()], [([, one]) => rank(one)]);
  return { page, last, shown: sorted.slice(page * pageSize, (page + 1) * pageSize) };
}

/** Buttons named `ask` send the list again and enter nothing. */
function Pager({ page, last, total }: Readonly<Record<'page' | 'last' | 'total', number>>) {
  const { t } = useVisit();
  if (last === 0) return null;
  const turn = (to: number, key: 'table.previous' | 'table.next') => (
    <button name="ask" value={to} formNoValidate>
      {t(key)}
    </button>
  );
  return (
    <Buttons>
      <small>
        {t('table.range', { from: page * pageSize + 1, to: Math.min(total, (page + 1) * pageSize), total })}
      </small>
      {page > 0 && turn(page - 1, 'table.previous')}
      {page < last && turn(page + 1, 'table.next')}
    </Buttons>
  );
}

/** A name that is not in the list. The API refuses it. */
const unknownParty = 'party.kind=MEMBER&party.id=unknown';

/** A name that was typed into a row's field `who` is the choice for that row. It is looked up in the field `parties`. */
checkBefore('enterPayments', (form) => {
  if (!form.has('parties')) return form;
  const parties = parsedField(readText(form, 'parties')) as RowsProps['parties'];
  const choose = (name: string) => name && (parties[name.trim()] ?? unknownParty);
  return toForm(
    [...form].map(([name, value]) =>
      name.endsWith('.who') ? [name.replace(/who$/, ''), choose(value as string)] : [name, value],
    ),
  );
});

/** The form that enters the payments. It enters only those of the page that is shown. */
export function Rows({ book, values, rows: all, parties }: RowsProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { page, last, shown } = slicePage(visit, all);
  const rows = shown.map(([, row]) => row);
  const certainRows = rows.filter(({ certainty }) => certainty === 'SURE');
  const canChoose = rows.some(({ certainty }) => certainty === 'CHOOSE' || certainty === 'UNKNOWN');
  const total = sumBy(certainRows, ({ amount, direction }) => Number(amount.amount) * (direction === 'OUT' ? -1 : 1));
  return (
    <MutationForm
      mutation="enterPayments"
      then={book.linkTo()}
      values={{
        ...values,
        page: String(page),
        parties: JSON.stringify(parties),
        'same.bankList': 'rows',
      }}
      class="stack"
    >
      <datalist id="parties">
        {Object.keys(parties).map((name) => (
          <option value={name} />
        ))}
      </datalist>
      <Card
        title={t('money.bank.matchedCount', { sure: certainRows.length, count: rows.length })}
        action={<TillField name="through" value={rows[0]!.isMessage ? 'MOBILE' : 'BANK'} />}
        footer={
          (certainRows.length > 0 || canChoose) && (
            <Buttons>
              <button class="primary">{enterWords(t, certainRows.length, canChoose)}</button>
              <p>
                {certainRows.length > 0 && <b>{format.number(total.toFixed(2), { minimumFractionDigits: 2 })}</b>}{' '}
                {t('money.bank.approvalHelp')}
              </p>
            </Buttons>
          )
        }
        isFlush
      >
        <table class="table" aria-label={t('money.bank.title')}>
          {groups.map((group) => (
            <RowGroup book={book} group={group} shown={shown} />
          ))}
          {/* The API lists the rows that it could not read in the first row only. */}
          <NotRead rows={all[0]!.notRead} most={pageSize} />
        </table>
      </Card>
      <Input name="evidence" label={t('money.evidence.sheet')} hint={t('money.evidence.sheetHelp')} />
      <Pager page={page} last={last} total={all.length} />
    </MutationForm>
  );
}

interface RowGroupProps {
  readonly book: Book;
  readonly shown: readonly (readonly [index: number, row: Row])[];
  readonly group: (typeof groups)[number];
}

/** One part of the table, with a heading that counts its rows. */
function RowGroup({ book, group, shown }: RowGroupProps) {
  const visit = useMemberVisit();
  const rowsOfGroup = shown.filter(([, row]) => chooseGroup(row) === group);
  if (rowsOfGroup.length === 0) return null;
  return (
    <tbody>
      <tr>
        <th colSpan={4} scope="rowgroup" class="lead">
          {visit.t(`money.bank.groups.${group}`, { count: rowsOfGroup.length })}
        </th>
      </tr>
      {rowsOfGroup.map(([index, row]) => (
        <BankRow book={book} index={index} row={row} />
      ))}
    </tbody>
  );
}

/** The text of the button. It says how many certain rows will be entered, and whether chosen rows are too. */
function enterWords(t: Translate, sure: number, canChoose: boolean): string {
  if (!canChoose) return t('money.bank.submitMatched', { count: sure });
  return sure > 0 ? t('money.bank.submitMatchedAndChosen', { count: sure }) : t('money.bank.submitChosen');
}
