// What a book owes the tax office, and the form that records a payment or a refund. Both are transfers.
import { graphql } from '../../../api/graphql';
import { Card, Form, Input, Notice, Stat, Stats, Tabs } from '../../../components';
import { isAboveZero } from '../../../parts/money/amounts';
import { withHeader } from '../../../parts/page-content';
import type { Money } from '../../../texts/formatter';
import { useVisit, withParameter, type MemberVisit } from '../../../visit';
import type { Book, InBook } from '../book';
import { loadWaiting } from '../items/waiting';
import { nameTaxTransfer, TillField } from '../till';
import { AccountingDate } from './pay';

const document = graphql(`
  query TaxOwed($book: ID!) {
    bookSummary(book: $book) {
      taxOwed {
        amount
        currency
      }
    }
  }
`);

type Direction = 'payment' | 'refund';

/** Which way the money has to go, and how much. */
function readBalance({ amount, currency }: Money) {
  const direction: Direction = Number(amount) < 0 ? 'refund' : 'payment';
  return { direction, amount: { amount: amount.replace('-', ''), currency } };
}

/** Stands beside the total of "To pay", or beside that of "To receive" if a refund is due. */
export function TaxStat({ book, owed }: InBook & { readonly owed: Money }) {
  const { t } = useVisit();
  const { direction, amount } = readBalance(owed);
  const link = book.mayRecord && <u>{book.link('tax', `money.tax.record.${direction}`)}</u>;
  return <Stat label={t(`money.tax.due.${direction}`)} value={amount} note={link} />;
}

function TaxForm({
  book,
  direction,
  amount,
}: InBook & { readonly direction: Direction; readonly amount: Money | undefined }) {
  const { t } = useVisit();
  const [tillField, taxField] = direction === 'payment' ? (['from', 'to'] as const) : (['to', 'from'] as const);
  return (
    <Form
      mutation="enterTransfer"
      submit={t(`money.tax.record.${direction}`)}
      values={{ book: book.consortium, [taxField]: 'TAX' }}
      then={book.linkTo()}
      cancel={book.linkTo()}
      done={t('money.tax.done')}
    >
      <Input name="amount" currency={book.currency} value={amount} size={14} />
      <TillField book={book} name={tillField} label={t('money.transfer.account')} />
      <Input name="reason" label={t('money.own.purpose')} value={t(`money.tax.${direction}`)} />
      <AccountingDate />
      <Input name="evidence" label={t('money.tax.paper')} />
    </Form>
  );
}

export async function taxOffice(visit: MemberVisit, book: Book) {
  const { t, format, address } = visit;
  const { bookSummary } = await visit.query(document, { book: book.id });
  const due = readBalance(bookSummary?.taxOwed ?? { amount: '0', currency: book.currency });
  const directions = ['payment', 'refund'] as const;
  const direction = directions.find((way) => way === address.searchParams.get('way')) ?? due.direction;
  const tabs = directions.map((way) => ({
    label: t(`money.tax.${way}`),
    href: withParameter(visit, 'way', way),
    isCurrent: way === direction,
  }));
  const entries = await loadWaiting(visit, book.id, book.id);
  const waiting = entries.filter(({ fromAccount, toAccount }) => fromAccount === 'tax' || toAccount === 'tax');
  const proposesAmount = direction === due.direction && waiting.length === 0 && isAboveZero(due.amount);
  const title = t('money.transfer.TAX');
  return withHeader(
    { back: book.back, title, note: t('money.tax.help'), isNarrow: true },
    <>
      <Stats>
        <Stat label={t(`money.tax.due.${due.direction}`)} value={due.amount} note={t('money.tax.untaxed')} />
      </Stats>
      {waiting.map(({ kind, amount, ...route }) => (
        <Notice tone="wait">
          {t('money.item.waiting', {
            kind: nameTaxTransfer(visit, route) ?? t(`money.entryKinds.${kind}`),
            amount: format.money(amount),
          })}
        </Notice>
      ))}
      <Tabs label={title} tabs={tabs} />
      <Card>
        <TaxForm book={book} direction={direction} amount={proposesAmount ? due.amount : undefined} />
      </Card>
    </>,
  );
}
