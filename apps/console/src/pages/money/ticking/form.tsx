// The form that enters the payments of many debts at once, in both directions and with one paper.
import { hash } from 'node:crypto';
import { uniq } from 'es-toolkit';
import { isIdOf } from '@jointly/kernel';
import { Checkbox, Field, Form, Hidden, Input, Table, type TableColumns } from '../../../components';
import { findDeadline } from '../../../parts/money/days-overdue';
import { RestsOn } from '../../../components/rests-on';
import { nameDebtor, type OpenDebt } from '../../../parts/money/open-debts';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { isLateToday, toPartyFields } from '../payments/pay';
import { TillField } from '../till';
import { noReference } from '../../../parts/money/reference';

/**
 * An open amount that comes IN or goes OUT. `leftToEnter` is the part for which no payment has been entered yet.
 * `billIds` is empty if the amount is no bill, such as a credit to refund.
 */
type Debt = OpenDebt & { readonly note?: string | undefined };

interface Props {
  readonly book: Book;
  readonly debts: readonly Debt[];
  readonly then: string;
  readonly actionId: string | undefined;
}

/** The approver's page shows this many payments at once. */
const pageSize = 200;

/** Says what a debt is for. */
export const describeDebt = ({ t }: MemberVisit, debt: Debt): string =>
  joinWithCommas(
    debt.action?.title ?? debt.purpose ?? debt.reason,
    debt.invoiceNumber && t('approval.invoicePaper', { number: debt.invoiceNumber }),
    debt.note,
    debt.billIds.length === 0 && debt.direction === 'OUT' && t('money.status.refund'),
    debt.dispute && t('money.inDispute'),
  );

/** Money that goes out is always marked, since it stands in one list with money that comes in. */
function describeWithinAction(visit: MemberVisit, debt: Debt): string {
  const namesSide = debt.direction === 'OUT' || !debt.invoiceNumber;
  const side = namesSide && visit.t(`recorded.bills.side.${debt.direction}`);
  return joinWithCommas(side, describeDebt(visit, { ...debt, action: null }));
}

/** `RestsOn` makes the form ask again if the open amounts have changed since it was shown. */
export function TickForm(props: Props) {
  const { debts, then } = props;
  const visit = useMemberVisit();
  const { t } = visit;
  const till = visit.address.searchParams.has('cash') ? 'CASH' : 'BANK';
  return (
    <Form
      mutation="enterPayments"
      values={{ isTickList: 'true' }}
      submit={t('common.sendForApproval')}
      then={then}
      cancel={then}
      done={t('money.tick.done')}
    >
      {!startsTicked(visit, props) && debts.some(isUsuallyPaid) && (
        <Checkbox name="allRows">{t('table.selectAll')}</Checkbox>
      )}
      <Table
        name={t('step.enterPayments.title')}
        rows={debts}
        columns={buildColumns(visit, props)}
        pageSize={pageSize}
        isBare
      />
      {debts.filter((debt) => isLateToday(debt, visit.format.now)).length > 1 && (
        <Field name="sharedDay" type="date" label={t('money.tick.sharedDay')} />
      )}
      {uniq(debts.map(({ direction }) => direction)).map((direction) => (
        <TillField
          book={props.book}
          name={`till.${direction}`}
          label={t(`money.tick.till.${direction}`)}
          value={till}
        />
      ))}
      <Input name="evidence" label={t('money.tick.paper')} />
      <RestsOn facts={debts.map(({ id, leftToEnter }) => [id, leftToEnter.amount])} />
    </Form>
  );
}

/**
 * Whether rows are ticked at first. They are for a recorded past action, whose bills are usually paid already, for a
 * single debt, and if the address asks for it.
 */
function startsTicked({ address }: MemberVisit, { debts, actionId }: Props): boolean {
  const isPastAction = isIdOf(actionId, 'recordedAction');
  return isPastAction || debts.length === 1 || address.searchParams.has('ticked');
}

/** A disputed bill waits for its outcome, and a member's credit is usually kept for its next bill. */
const isUsuallyPaid = ({ dispute, action, billIds }: Debt): boolean =>
  !dispute && (action !== null || billIds.length > 0);

/**
 * A row's number is a hash of its debt's id, and not its position. If only some rows are saved, a refused row thus
 * keeps its field names, and with them what was typed.
 */
const toRowPrefix = ({ id }: Debt): string => `each.payments.${parseInt(hash('sha256', id).slice(0, 10), 16)}.`;

function buildColumns(visit: MemberVisit, props: Props): TableColumns<Debt> {
  const { t, format } = visit;
  const { book, actionId } = props;
  const toField = (debt: Debt, name: string, label: string) => ({
    name: toRowPrefix(debt) + name,
    label: `${label}, ${nameDebtor(visit, debt)}`,
    isLabelHidden: true,
  });
  const amount = t('common.amountIn', { currency: book.currency });
  const isLate = (debt: Debt) => isLateToday(debt, format.now);
  const day = t('money.tick.paidOn');
  return {
    party: {
      label: t('money.columns.party'),
      cell: (debt) => <Choice debt={debt} book={book} isTicked={startsTicked(visit, props) && isUsuallyPaid(debt)} />,
      note: (debt) => (actionId ? describeWithinAction(visit, debt) : describeDebt(visit, debt)),
    },
    amount: {
      label: amount,
      cell: (debt) => (
        <Input {...toField(debt, 'amount', amount)} currency={book.currency} value={debt.leftToEnter} size={10} />
      ),
    },
    day: {
      label: day,
      cell: (debt) => (
        <Input
          {...toField(debt, 'paidAt', day)}
          day="start"
          value={isLate(debt) ? undefined : format.now}
          required={false}
        />
      ),
      note: (debt) =>
        isLate(debt) && t('money.tick.overdue', { day: format.lastDay(findDeadline(debt) ?? format.now) }),
    },
  };
}

/**
 * The tick box of a row. Its value has the payment's fixed fields as a query string. The server uses the value of
 * `ifAll.…` if "Select all" is ticked. `same.…` makes it copy the chosen account into the row.
 */
function Choice({ debt, book, isTicked }: { readonly debt: Debt; readonly book: Book; readonly isTicked: boolean }) {
  const { party, direction, billIds } = debt;
  const about = nameDebtor(useMemberVisit(), debt);
  const prefix = toRowPrefix(debt);
  const fields = new URLSearchParams({ ...toPartyFields(book, party, direction), direction, about });
  fields.set('reference', noReference);
  if (book.consortium) fields.set('book', book.consortium);
  for (const [index, id] of billIds.entries()) fields.append(index === 0 ? 'obligationId' : 'furtherObligationIds', id);
  // If somebody else enters a part meanwhile, the tick gets another value, and the row comes back unticked.
  fields.set('owed', debt.leftToEnter.amount);
  return (
    <>
      <Checkbox name={prefix} value={fields.toString()} checked={isTicked}>
        {about}
      </Checkbox>
      {isUsuallyPaid(debt) && <Hidden values={{ [`ifAll.${prefix}`]: fields.toString() }} />}
      <Hidden values={{ [`same.${prefix}through`]: `till.${direction}` }} />
    </>
  );
}
