import type { Translate } from '@jointly/languages';
import { Card, Field, LongTextField, MutationForm, Notice, PageHeader, Row as Buttons } from '../../components';
import { textIn } from '../../form-text';
import { fieldsOf } from '../../lists/choices';
import { ListCells, ListColumns, NotRead as HiddenRows, PreviewForm } from '../../lists/preview';
import type { Page } from '../../page';
import type { MemberVisit } from '../../visit';
import { meanings, readList, partiesByName, type BankList, type Question, type Row } from './bank.query';
import { optionsFor } from './bank-question';
import { BankRow, NotRead } from './bank-row';
import { TillField } from './till';

/**
 * The part of the table for a row: by how certain its match with an open item is. Money that went out and matches
 * nothing is usually a charge of the bank. It is in a part of its own, because nobody has to choose a party for it.
 */
const groupOf = ({ certainty, direction }: Row) =>
  certainty === 'UNKNOWN' && direction === 'OUT' ? ('OUT' as const) : certainty;

/** The parts of the table, in their order. */
const groups = ['CHOOSE', 'UNKNOWN', 'SURE', 'OUT', 'ENTERED'] as const;

/**
 * The bank's list, uploaded or pasted. Each row shows what will be entered. One button enters all rows that are certain
 * or were chosen.
 */
export const bank: Page = async (visit) => {
  const { t, linkTo, form } = visit;
  // The list is read again with each form, so nothing is stored until its rows are entered.
  const list: BankList = form ? await readList(visit, form) : { text: '' };
  const { text, rows = [], chosen, question, reason, hidden } = list;
  const answers = Object.fromEntries(
    ['dayOrder', 'decimalMark'].map((name) => [name, (form && textIn(form, name)) || undefined]),
  );
  const values = { rows: text, ...answers };
  const withChoices = { ...values, ...(chosen && fieldsOf(chosen)) };
  const title = t('money.bank.title');
  const body = (
    <>
      <PageHeader back={[linkTo('money'), t('money.title')]} title={title} />
      <HiddenRows hidden={hidden} />
      {reason && (
        <Notice tone="bad" role="alert">
          {t.optional(`list.unreadable.${reason}`) ?? t(`money.bank.unreadable.${reason as 'NO_ROWS'}`)}
        </Notice>
      )}
      {question && (
        <PreviewForm values={withChoices}>
          <ListQuestion visit={visit} {...question} />
        </PreviewForm>
      )}
      {rows.length > 0 && <Rows visit={visit} values={withChoices} rows={rows} parties={await partiesByName(visit)} />}
      {chosen && chosen.columns.length > 0 && (
        <PreviewForm values={values}>
          <ListColumns of={chosen} meanings={t.labels('money.bank.meanings', meanings)} />
          <ListCells of={chosen} wrong={wrongCells(t, list)} />
        </PreviewForm>
      )}
      <ListForm visit={visit} {...list} />
    </>
  );
  return { title, body, isNarrow: !form };
};

const unreadMeanings: Readonly<Record<string, readonly string[]>> = {
  NO_DAY: ['day'],
  NO_AMOUNT: ['amount', 'in', 'out'],
};

/** The cells in which a day or an amount is missing or unclear. */
const wrongCells = (t: Translate, { rows, chosen }: BankList) =>
  (rows?.[0]?.notRead ?? []).flatMap(({ row, text, reason }) =>
    chosen!.columns
      .filter(({ meaning }) => unreadMeanings[reason]?.includes(meaning))
      .map(({ column, heading }) => ({
        cell: `${column}${row}`,
        holds: '',
        problem: `${heading || column}? ${t('money.bank.rowSays', { text })}`,
      })),
  );

/** The form for a new list, or for changes in the text of this one. */
function ListForm({ visit: { t }, text, rows }: BankList & { readonly visit: MemberVisit }) {
  return (
    <Card title={text !== '' && t('money.bank.another')}>
      <PreviewForm>
        <Field
          type="file"
          name="list"
          label={t('money.bank.file')}
          accept=".xlsx,.xls,.csv,.txt,.tsv,.xml,.sta,.mt940,.940,.ofx,.qfx"
        />
        <LongTextField name="rows" label={t('money.bank.paste')} value={text} required={false} />
        <Buttons>
          <button class={text ? undefined : 'primary'}>
            {rows ? t('money.bank.previewAgain') : t('money.bank.preview')}
          </button>
        </Buttons>
      </PreviewForm>
    </Card>
  );
}

/** A question about a day or an amount that can be read in two ways, with a button for each. */
function ListQuestion({ visit: { t, format }, question, example }: Question & { readonly visit: MemberVisit }) {
  const texts = {
    DAY_ORDER: t('money.bank.askDay', { example }),
    DECIMAL_MARK: t('money.bank.askAmount', { example }),
    COLUMNS: t('money.bank.unclearColumns', { example }),
  };
  return (
    <Notice tone="wait" role="alert">
      <p>{texts[question]}</p>
      {question !== 'COLUMNS' && (
        <Buttons>
          {optionsFor({ question, example }, format).map(({ value, label }) => (
            <button name={question === 'DAY_ORDER' ? 'dayOrder' : 'decimalMark'} value={value}>
              {label}
            </button>
          ))}
        </Buttons>
      )}
    </Notice>
  );
}

interface RowsProps {
  readonly visit: MemberVisit;
  /** The list and how to read it. If the API refuses a payment, it is shown again. */
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly rows: readonly Row[];
  /** What the form sends for each party that somebody can type, by its name. */
  readonly parties: Readonly<Record<string, string>>;
}

/** The form that enters the payments. */
function Rows({ visit, values, rows, parties }: RowsProps) {
  const { t, format, linkTo } = visit;
  const certainRows = rows.filter(({ certainty }) => certainty === 'SURE');
  const canChoose = rows.some(({ certainty }) => certainty === 'CHOOSE' || certainty === 'UNKNOWN');
  const total = certainRows.reduce(
    (sum, { amount, direction }) => sum + Number(amount.amount) * (direction === 'OUT' ? -1 : 1),
    0,
  );
  return (
    <MutationForm
      mutation="enterPayments"
      then={linkTo('money')}
      values={{ ...values, parties: JSON.stringify(parties) }}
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
            <RowGroup visit={visit} group={group} rows={rows} />
          ))}
          {/* The API lists the rows that it could not read in the first row only. */}
          <NotRead visit={visit} rows={rows[0]!.notRead} />
        </table>
      </Card>
    </MutationForm>
  );
}

interface RowGroupProps extends Pick<RowsProps, 'visit' | 'rows'> {
  readonly group: (typeof groups)[number];
}

/** One part of the table, with a heading that counts its rows. */
function RowGroup({ visit, group, rows }: RowGroupProps) {
  const rowsOfGroup = [...rows.entries()].filter(([, row]) => groupOf(row) === group);
  if (rowsOfGroup.length === 0) return null;
  return (
    <tbody>
      <tr>
        <th colSpan={4} scope="rowgroup" class="lead">
          {visit.t(`money.bank.groups.${group}`, { count: rowsOfGroup.length })}
        </th>
      </tr>
      {rowsOfGroup.map(([index, row]) => (
        <BankRow visit={visit} index={index} row={row} />
      ))}
    </tbody>
  );
}

/** The text of the button. It says how many certain rows will be entered, and whether chosen rows are too. */
function enterWords(t: Translate, sure: number, canChoose: boolean): string {
  if (!canChoose) return t('money.bank.submitMatched', { count: sure });
  return sure > 0 ? t('money.bank.submitMatchedAndChosen', { count: sure }) : t('money.bank.submitChosen');
}
