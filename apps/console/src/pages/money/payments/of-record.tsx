// The page that enters the payments for all open bills of a recorded action at once, in both directions.
import { hash } from 'node:crypto';
import { Card, Checkbox, EmptyState, Form, Hidden, Input, Table, type TableColumns } from '../../../components';
import { isAboveZero, subtract } from '../../../parts/money/amounts';
import { loadOpenDebts, nameDebtor, type OpenDebt } from '../../../parts/money/open-debts';
import { withHeader } from '../../../parts/page-content';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { loadBook, type Book } from '../book';
import { loadWaiting, waitingFor, type Waiting } from '../items/waiting';
import { TillField } from '../till';
import { noReference, toPartyFields } from './pay';

/** Lowers a debt by the payments that wait for approval, so that nobody enters them twice. */
function withoutWaiting(debt: OpenDebt, entries: readonly Waiting[]): OpenDebt {
  const amounts = waitingFor(debt, entries, debt.billIds).map(({ amount }) => amount);
  return { ...debt, open: amounts.reduce(subtract, debt.open) };
}

export async function paymentsOfRecord(visit: MemberVisit, recordId: string) {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit) || !recordId.startsWith('recorded_')) return undefined;
  const book = await loadBook(visit, undefined);
  const [openDebts, waiting] = await Promise.all([loadOpenDebts(visit, recordId), loadWaiting(visit, book.id)]);
  const debts = openDebts.map((debt) => withoutWaiting(debt, waiting)).filter(({ open }) => isAboveZero(open));
  const recordPage = linkTo('recorded', recordId);
  const title = t('recorded.bills.enter');
  const back = [recordPage, openDebts[0]?.action?.title ?? t('navigation.to.recorded')] as const;
  if (debts.length === 0)
    return withHeader({ back, title }, <EmptyState icon="check" title={t('recorded.bills.none')} />);
  return withHeader(
    { back, title, note: t('recorded.bills.help') },
    <Card>
      <Form
        mutation="enterPayments"
        submit={t('common.sendForApproval')}
        then={recordPage}
        cancel={recordPage}
        done={t('recorded.bills.entered')}
      >
        <Table name={title} rows={debts} columns={buildColumns(visit, book)} pageSize={Infinity} isBare />
        {(['IN', 'OUT'] as const)
          .filter((direction) => debts.some((debt) => debt.direction === direction))
          .map((direction) => (
            <TillField name={`till.${direction}`} label={t(`recorded.bills.till.${direction}`)} />
          ))}
        <Input name="evidence" label={t('recorded.bills.paper')} />
      </Form>
    </Card>,
  );
}

/** A row's number follows from its bill. So a refused row keeps what was typed, although the entered rows are gone. */
const toRowPrefix = ({ id }: OpenDebt): string => `each.payments.${parseInt(hash('sha256', id).slice(0, 10), 16)}.`;

function buildColumns(visit: MemberVisit, book: Book): TableColumns<OpenDebt> {
  const { t, format } = visit;
  const toField = (debt: OpenDebt, name: string, label: string) => ({
    name: toRowPrefix(debt) + name,
    label: `${label}, ${nameDebtor(visit, debt)}`,
    isLabelHidden: true,
  });
  const amount = t('common.amountIn', { currency: book.currency });
  const day = t('recorded.bills.paidOn');
  return {
    party: {
      label: t('money.columns.party'),
      cell: (debt) => <Choice debt={debt} book={book} />,
      note: ({ direction }) => t(`money.entryKinds.PAYMENT_${direction}`),
    },
    amount: {
      label: amount,
      cell: (debt) => (
        <Input {...toField(debt, 'amount', amount)} currency={book.currency} value={debt.open} size={10} />
      ),
    },
    day: { label: day, cell: (debt) => <Input {...toField(debt, 'paidAt', day)} day="start" value={format.now} /> },
  };
}

/** The tick that chooses a row. forms/requests.ts explains the names of its fields. */
function Choice({ debt, book }: { readonly debt: OpenDebt; readonly book: Book }) {
  const { id: obligationId, party, direction, billIds } = debt;
  const about = nameDebtor(useMemberVisit(), debt);
  const prefix = toRowPrefix(debt);
  const payment = { ...toPartyFields(book, party, direction), direction, obligationId, reference: noReference, about };
  const fields = new URLSearchParams(payment);
  for (const id of billIds.slice(1)) fields.append('furtherObligationIds', id);
  return (
    <>
      <Checkbox name={prefix} value={fields.toString()} checked={!debt.dispute}>
        {about}
      </Checkbox>
      <Hidden values={{ [`same.${prefix}through`]: `till.${direction}` }} />
    </>
  );
}
