// Empties are crates and bottles that go back to the supplier, who then refunds their deposit. This page shows the
// deposits that suppliers still owe. Its form records that they were paid, or writes them off as a loss.
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { Card, Form, Input, Stat, Stats } from '../../../components';
import { isAboveZero, isBelowZero, withoutSign } from '../../../parts/money/amounts';
import { WaitingEntries } from '../../../parts/money/waiting-entries';
import { withHeader } from '../../../parts/page-content';
import type { Money } from '../../../texts/formatter';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Book, InBook } from '../book';
import { loadWaiting } from '../items/waiting';
import { listTills } from '../till';
import { AccountingDate } from './pay';

const document = graphql(`
  query DepositsOnEmpties($book: ID!) {
    trialBalance(book: $book) {
      account
      balance {
        amount
        currency
      }
    }
  }
`);

function DepositsForm({ book, claim }: InBook & { readonly claim: Money }) {
  const visit = useVisit();
  const { t } = visit;
  const tills = Object.entries(listTills(visit, book));
  const payments = tills.map(([till, account]) => [till, t('money.empties.paidInto', { account })] as const);
  const outcomes = { LOSS: t('money.empties.lost'), ...Object.fromEntries(payments) };
  return (
    <Card>
      <Form
        mutation="enterTransfer"
        submit={t('money.empties.submit')}
        values={{ book: book.consortium, from: 'EMPTIES' }}
        then={book.linkTo('empties')}
        cancel={book.linkTo()}
        done={t('money.tax.done')}
      >
        <Input name="to" label={t('money.empties.outcome')} options={outcomes} blank="" required />
        <Input name="amount" currency={book.currency} value={claim} expected={null} size={14} />
        <Input name="reason" />
        <AccountingDate />
      </Form>
    </Card>
  );
}

export async function depositsOnEmpties(visit: MemberVisit, book: Book) {
  const { t } = visit;
  const { trialBalance } = await visit.query(document, { book: book.id });
  const nothing = { amount: '0', currency: book.currency };
  const claim = trialBalance?.find(({ account }) => account === 'empties')?.balance ?? nothing;
  const waiting = (await loadWaiting(visit, book.id, book.id)).filter(({ fromAccount }) => fromAccount === 'empties');
  const label = t(isBelowZero(claim) ? 'year.liabilities.EMPTIES' : 'year.assets.EMPTIES');
  return withHeader(
    { back: book.back, title: t('year.groups.EMPTIES'), note: t('money.empties.help'), isNarrow: true },
    <>
      <Stats>
        <Stat label={label} value={withoutSign(claim)} />
      </Stats>
      <WaitingEntries of={waiting} />
      {book.mayRecord && isAboveZero(claim) && <DepositsForm book={book} claim={claim} />}
      <a href={withQuery(book.linkTo('payments'), { show: 'corrections' })}>{t('money.empties.earlier')}</a>
    </>,
  );
}
