// The page behind the task "3 members owe 565.28". The treasurer first records what has arrived, and then reminds the rest.
import { Card, EmptyState, LinkButton, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { Send } from '../../../parts/members/send';
import { BankStatementForm } from '../../../parts/money/bank-statement-form';
import { countDaysLate, loadDebtors, summariseDebtors, type Debtor } from '../../../parts/money/debtors';
import { withHeader } from '../../../parts/page-content';
import { Due } from '../../../parts/tasks/rows';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';

export async function debtorsPage(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, format } = visit;
  const debtors = await loadDebtors(visit, book.consortium);
  const title = summariseDebtors(visit, debtors) ?? t('money.tabs.receivables');
  const tickButton = <LinkButton href={book.linkTo('received')}>{t('step.enterPayments.title')}</LinkButton>;
  return withHeader(
    { back: book.backTo('receivables'), title, note: t('debtors.help'), actions: tickButton },
    <>
      <Card title={t('money.bank.title')}>
        <BankStatementForm action={book.linkTo('bank')} />
      </Card>
      <Table
        title={t('debtors.title')}
        rows={debtors}
        columns={{
          name: { label: t('common.member'), value: ({ enterprise }) => format.name(enterprise) },
          due: {
            label: t('common.status'),
            cell: ({ dueAt, overdueAt }) => <Due at={overdueAt ?? dueAt} isByDay />,
            place: 'brief',
          },
          amount: { label: t('money.columns.open'), value: 'amount', place: 'key' },
          reminder: { label: t('debtors.remind'), cell: (debtor) => <Reminder of={debtor} />, place: 'end' },
        }}
        empty={<EmptyState icon="check" title={t('money.empty.receivables')} />}
      />
    </>,
  );
}

/** The text is for this member alone. Its link leads to the member's own bills, with the account to pay to. */
function Reminder({ of: debtor }: { readonly of: Debtor }) {
  const visit = useMemberVisit();
  const { t, format, address, linkAs } = visit;
  const text = t('debtors.reminder', {
    name: format.name(debtor.enterprise),
    amount: format.money(debtor.amount),
    days: countDaysLate(visit, debtor),
    link: address.origin + linkAs(debtor.enterprise?.id, 'money'),
  });
  return (
    <Send to={null} text={text} subject="" isInRow>
      <span class="to-copy">
        <button type="button" class="quiet" data-copy={text} data-copied={t('money.pay.copied')}>
          {t('debtors.copy')}
        </button>
      </span>
    </Send>
  );
}
