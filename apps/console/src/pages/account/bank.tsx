import { MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { Translate } from '@jointly/languages';
import type { MemberVisit } from '../../visit';
import { readList, partiesByName, type BankList, type Question, type Row } from './bank.query';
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
export async function bank(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, form } = visit;
  // The list is read again with each form, so nothing is stored until its rows are entered.
  const list: Partial<BankList> = form ? await readList(visit, form) : {};
  const { text = '', rows } = list;
  const certainCount = rows?.filter(({ certainty }) => certainty === 'SURE').length ?? 0;
  return {
    title: t('money.bank.title'),
    body: (
      <>
        <PageHeader back={[linkTo('money'), t('frame.tabs.money')]} title={t('money.bank.title')} />
        <div class={rows ? 'side' : undefined}>
          <section>
            {rows && (
              <>
                <h2>{t('money.bank.matched')}</h2>
                <p class="big">
                  <b>{certainCount}</b> {t('money.bank.ofRows', { count: rows.length })}
                </p>
              </>
            )}
            <ListForm visit={visit} {...list} />
          </section>
          {rows && rows.length > 0 && (
            <Rows visit={visit} text={text} rows={rows} parties={await partiesByName(visit)} />
          )}
        </div>
      </>
    ),
  };
}

/** The form for the list, with what has to be answered or changed before it can be read. */
function ListForm({ visit, text = '', rows, question, reason }: Partial<BankList> & { readonly visit: MemberVisit }) {
  const { t } = visit;
  return (
    <>
      {reason && (
        <p class="alert" role="alert">
          {t(`money.bank.unreadable.${reason as 'NO_ROWS'}`)}
        </p>
      )}
      <form method="post" encType="multipart/form-data" class="paste">
        {question && <ListQuestion visit={visit} {...question} />}
        <label for="list">{t('money.bank.file')}</label>
        <input id="list" name="list" type="file" accept=".xlsx,.csv,.txt,.tsv,.xml,.sta,.mt940,.940,.ofx,.qfx" />
        <label for="rows">{t('money.bank.paste')}</label>
        <textarea id="rows" name="rows" rows={9} spellcheck={false}>
          {text}
        </textarea>
        <button class={rows ? undefined : 'do'}>{rows ? t('money.bank.previewAgain') : t('money.bank.preview')}</button>
      </form>
    </>
  );
}

/** A question about a day or an amount that can be read in two ways, with a button for each. */
function ListQuestion({ visit: { t, format }, question, example }: Question & { readonly visit: MemberVisit }) {
  if (question === 'COLUMNS')
    return (
      <p class="alert" role="alert">
        {t('money.bank.unclearColumns')}
      </p>
    );
  return (
    <div class="alert" role="alert">
      <p>{question === 'DAY_ORDER' ? t('money.bank.askDay', { example }) : t('money.bank.askAmount', { example })}</p>
      {optionsFor({ question, example }, format).map(({ value, label }) => (
        <button name={question === 'DAY_ORDER' ? 'dayOrder' : 'decimalMark'} value={value}>
          {label}
        </button>
      ))}
    </div>
  );
}

interface RowsProps {
  readonly visit: MemberVisit;
  /** The list as it was read. */
  readonly text: string;
  readonly rows: readonly Row[];
  /** What the form sends for each party that somebody can type, by its name. */
  readonly parties: Readonly<Record<string, string>>;
}

/** The form that enters the payments. */
function Rows({ visit, text, rows, parties }: RowsProps) {
  const { t, format, linkTo, form } = visit;
  const certainRows = rows.filter(({ certainty }) => certainty === 'SURE');
  const canChoose = rows.some(({ certainty }) => certainty === 'CHOOSE' || certainty === 'UNKNOWN');
  const total = certainRows.reduce(
    (sum, { amount, direction }) => sum + Number(amount.amount) * (direction === 'OUT' ? -1 : 1),
    0,
  );
  // If the API refuses a payment, the list is shown again. So the form also has the list, and how to read it.
  const answers = ['dayOrder', 'decimalMark'].map((name) => [name, form?.get(name) as string | null] as const);
  return (
    <MutationForm mutation="enterPayments" then={linkTo('money')}>
      <input type="hidden" name="rows" value={text} />
      {answers.map(([name, value]) => value && <input type="hidden" name={name} value={value} />)}
      <input type="hidden" name="parties" value={JSON.stringify(parties)} />
      <datalist id="parties">
        {Object.keys(parties).map((name) => (
          <option value={name} />
        ))}
      </datalist>
      <TillField name="through" value={rows[0]!.isMessage ? 'MOBILE' : 'BANK'} />
      <table class="bank">
        {groups.map((group) => (
          <RowGroup visit={visit} group={group} rows={rows} />
        ))}
        {/* The API lists the rows that it could not read in the first row only. */}
        <NotRead visit={visit} rows={rows[0]!.notRead} />
      </table>
      {(certainRows.length > 0 || canChoose) && (
        <div class="foot">
          <p>
            {certainRows.length > 0 && <b>{format.number(total.toFixed(2), { minimumFractionDigits: 2 })}</b>}{' '}
            {t('money.bank.approvalHelp')}
          </p>
          <button class="do">{enterWords(t, certainRows.length, canChoose)}</button>
        </div>
      )}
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
        <th colSpan={4} scope="rowgroup">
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
