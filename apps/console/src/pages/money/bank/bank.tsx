import type { Translate } from '@jointly/languages';
import { Card, Field, Notice, Row as Buttons, Alert } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { PageContent } from '../../../frame';
import { toFields } from '../../../parts/lists/choices';
import { ListCells, ListColumns, NotRead as HiddenRows, PreviewForm } from '../../../parts/lists/preview';
import { useVisit, type MemberVisit } from '../../../visit';
import { toArguments, meanings, readList, partiesByName, type BankList, type Question } from './bank.query';
import { Comparison } from './comparison';
import { loadComparison } from './comparison.query';
import { optionsFor } from './question';
import { Rows } from './rows';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';

/**
 * The bank's list, uploaded or pasted. Each row shows what will be entered. One button enters all rows that are certain
 * or were chosen.
 */
export async function bank(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, form } = visit;
  // The list is read again with each form, so nothing is stored until its rows are entered.
  const list: BankList = form ? await readList(visit, form, book.consortium ?? null) : { text: '' };
  const { text, rows = [], chosen, question, reason, hidden } = list;
  const answers = Object.fromEntries(
    ['dayOrder', 'decimalMark'].map((name) => [name, (form && readText(form, name)) || undefined]),
  );
  const values = { rows: text, ...answers };
  const withChoices = { ...values, ...(chosen && toFields(chosen)) };
  const compared =
    rows.length > 0 && (await loadComparison(visit, toArguments(form!, text, chosen!, book.consortium ?? null)));
  return withHeader(
    { back: [book.linkTo(), t('money.title')], title: t('money.bank.title'), isNarrow: !form },
    <>
      <HiddenRows hidden={hidden} />
      {reason && (
        <Alert>{t.optional(`list.unreadable.${reason}`) ?? t(`money.bank.unreadable.${reason as 'NO_ROWS'}`)}</Alert>
      )}
      {question && (
        <PreviewForm values={withChoices}>
          <ListQuestion {...question} />
        </PreviewForm>
      )}
      {rows.length > 0 && <Rows book={book} values={withChoices} rows={rows} parties={await partiesByName(visit)} />}
      {compared && <Comparison book={book} values={withChoices} {...compared} />}
      {chosen && chosen.columns.length > 0 && (
        <PreviewForm values={values}>
          <ListColumns of={chosen} meanings={t.labels('money.bank.meanings', meanings)} />
          <ListCells of={chosen} wrong={wrongCells(t, list)} />
        </PreviewForm>
      )}
      <ListForm {...list} />
    </>,
  );
}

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
function ListForm({ text, rows }: BankList) {
  const { t } = useVisit();
  return (
    <Card title={text !== '' && t('money.bank.another')}>
      <PreviewForm>
        <Field
          type="file"
          name="list"
          label={t('money.bank.file')}
          accept=".xlsx,.xls,.csv,.txt,.tsv,.xml,.sta,.mt940,.940,.ofx,.qfx"
        />
        <Field name="rows" type="textarea" label={t('money.bank.paste')} value={text} />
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
function ListQuestion({ question, example }: Question) {
  const { t, format } = useVisit();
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
