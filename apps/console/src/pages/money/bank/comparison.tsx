// Shows the closing balance of a bank's list beside the balance of the cash book, and the rows that explain a
// difference.
import { Card, Facts, Field, FieldGroup, Hidden, Notice, Row as Buttons, Table, Alert } from '../../../components';
import { ListField, UpdateButton } from '../../../parts/lists/fields';
import type { Money } from '../../../texts/formatter';
import type { Compared } from './comparison.query';
import type { Book } from '../book';
import { getItemWords } from '../items/item-words';
import { TillField } from '../till';
import { useVisit, useMemberVisit } from '../../../visit';
import { isZero } from '../../../parts/money/amounts';

interface ComparisonProps {
  readonly book: Book;
  /** The account that the list is of. */
  readonly till: string;
  readonly of: Compared;
  /**
   * The hidden fields that send the bank's list again, with the person's choices on how to read it. A preview's own
   * form has them.
   */
  readonly values: Readonly<Record<string, string | undefined>> | undefined;
  /** The closing balance as the person typed it. */
  readonly typed: string;
  /** Why the typed balance can't be read; undefined if it can. */
  readonly problem: string | undefined;
}

export function Comparison(props: ComparisonProps) {
  const { book, of: comparison, values } = props;
  const { t, format } = useVisit();
  const day = format.day(format.noonOf(comparison.lastDay));
  const formatUnlessZero = (amount: Money | null) => amount && !isZero(amount) && format.money(amount);

  return (
    <>
      <Card title={t('money.compare.title')}>
        <Verdict difference={comparison.difference} day={day} />
        <Facts
          of={[
            [t('money.compare.bookBalance', { day }), comparison.bookBalance],
            [t('money.compare.plusRows'), formatUnlessZero(comparison.onlyInListTotal)],
            [t('money.compare.lessLines'), formatUnlessZero(comparison.onlyInBookTotal)],
            [
              t('money.compare.earlier', { day: format.day(format.noonOf(comparison.firstDay)) }),
              formatUnlessZero(comparison.earlier),
            ],
          ]}
          total={[t('money.compare.listBalance'), comparison.listBalance]}
        />
        {values ? <CompareAgain {...props} /> : <CompareInPreview {...props} />}
      </Card>
      <Explanation book={book} of={comparison} />
    </>
  );
}

function CompareAgain({ book, till, of: comparison, values, typed, problem }: ComparisonProps) {
  const { t } = useVisit();
  return (
    <form method="post" encType="multipart/form-data" class="stack">
      <Hidden values={values} />
      <Alert>{problem}</Alert>
      <FieldGroup label={t('money.compare.again')}>
        <Field name="closingBalance" label={t('money.cashBook.closing')} value={typed} size={14} />
        <TillField book={book} name="through" label={t('money.compare.account')} value={till} />
      </FieldGroup>
      <Buttons>
        <button>{t('common.compare')}</button>
        {comparison.onlyInList.some(({ isWaiting }) => !isWaiting) && (
          <button formAction={book.linkTo('bank')}>{t('money.compare.enterRest')}</button>
        )}
      </Buttons>
    </form>
  );
}

/** These fields are a part of the preview's form, so that the choices in its rows stay. */
function CompareInPreview({ typed, problem }: ComparisonProps) {
  const { t } = useVisit();
  return (
    <>
      <Alert>{problem}</Alert>
      <ListField name="closingBalance" label={t('money.cashBook.closing')} value={typed} size={14} />
      <Buttons>
        <UpdateButton>{t('common.compare')}</UpdateButton>
      </Buttons>
    </>
  );
}

/** Says whether the two balances agree. `difference` is null if the list's closing balance is unknown. */
function Verdict({ difference, day }: { readonly difference: Money | null; readonly day: string }) {
  const { t, format } = useVisit();
  if (!difference) return <Notice>{t('money.compare.noBalance', { day })}</Notice>;
  if (isZero(difference)) return <Notice tone="good">{t('money.compare.agrees', { day })}</Notice>;
  const amountWithoutSign = format.money(difference).replace(/[-−]/, '');
  return <Notice tone="wait">{t('money.compare.differs', { day, amount: amountWithoutSign })}</Notice>;
}

/** Lists the payments that are only in the bank's list, or only in the cash book. */
function Explanation({ book, of: comparison }: Pick<ComparisonProps, 'book' | 'of'>) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const rows = [
    ...comparison.onlyInList.map(({ isWaiting, ...row }) => ({
      ...row,
      why: t(isWaiting ? 'money.compare.notCounted' : 'money.compare.notInBook'),
      href: undefined,
    })),
    ...comparison.onlyInBook.map(({ item, ...line }) => {
      const href = item ? linkTo('money', 'items', item.id) : undefined;
      return { ...line, text: item && getItemWords(visit, book, item).name, why: t('money.compare.notInList'), href };
    }),
  ];
  if (rows.length === 0) return null;
  return (
    <Table
      id="difference"
      title={t('money.compare.rows')}
      rows={rows}
      pageSize={Infinity}
      columns={{
        text: { label: t('common.details'), value: 'text', href: ({ href }) => href },
        date: {
          label: t('common.date'),
          value: ({ day }) => ({ at: visit.format.noonOf(day) }),
          place: 'brief',
        },
        why: { label: t('common.status'), value: 'why', place: 'brief' },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}
