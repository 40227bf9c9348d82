// A member's own money page. It shows which bills the member has to pay, where to pay them, and the history of the
// member's account.
import { days, groupBy, millisecondsBetween } from '@jointly/kernel';
import {
  Card,
  EmptyState,
  FinishedStage,
  LinkButton,
  MenuLink,
  Notice,
  Table,
  type TableColumns,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { isClosed, useMemberVisit, type Firm, type MemberVisit } from '../../../visit';
import { billFor } from '../../../parts/money/bill';
import {
  countedFrom,
  describeDays,
  entryName,
  withCorrectedRecoveries,
  withJoinedSteps,
  withRecoveriesApart,
} from '../../../parts/money/entry-name';
import { DueBadge } from '../items/item-words';
import { loadConsortiumAccountCard, linksToBooks } from './consortia';
import { accountDocument, type Bill, type Entry } from './account.query';
import { Credit } from '../../../parts/money/owed';
import { PayTo } from '../../../parts/money/pay-to';
import { loadToPay, type ToPay } from '../../../parts/money/to-pay.query';
import { ownCapital } from '../../../parts/money/own-capital';
import { ReportAllForm, ReportForms, ReportLink, ReportStatus } from './report-payment';
import { loadMemberDebts } from '../../../parts/member-debts/balances';
import { withHeader } from '../../../parts/page-content';
import { isAboveZero, isZero } from '../../../parts/money/amounts';
import { loadOwnSplits } from '../../../parts/splits/own';

export async function account(visit: MemberVisit, firm: Firm): Promise<PageContent> {
  const { t, linkAs, address } = visit;
  const variables = { firm: firm.id, first: 25, after: address.searchParams.get('after') || null };
  const { consortia, enterprise, memberStatement } = await visit.query(accountDocument, variables);
  const bills = enterprise?.bills ?? [];
  const payments = await loadToPay(visit, firm.id);
  const billsByOutcome = groupBy(bills, ({ paymentNotice: notice }) => `${notice?.status} ${notice?.reason}`);
  const listBills = (payment: ToPay) => bills.filter(({ book }) => book?.id === payment.book?.id);
  // A correction can be booked in several steps, which `withJoinedSteps` joins into one entry. That function needs the
  // earliest entry first, but the API and the table have the latest entry first.
  const earliestFirst = (memberStatement?.nodes ?? []).toReversed();
  const nodes = withRecoveriesApart(withCorrectedRecoveries(withJoinedSteps(earliestFirst))).toReversed();
  const consortiumList = consortia?.nodes ?? [];
  const memberDebts = await loadMemberDebts(visit, firm);
  const headerButtons = (
    <>
      {linksToBooks(visit, consortiumList)}
      <LinkButton href={linkAs(firm.id, 'invoices')}>{t('invoices.title')}</LinkButton>
      <LinkButton href={linkAs(firm.id, 'print', 'statement', firm.id)}>{t('money.statement.short')}</LinkButton>
    </>
  );
  return withHeader(
    { title: t('money.title'), note: firm.name, actions: headerButtons, isNarrow: true },
    <>
      {nodes
        .filter((entry) => isCreditWrittenOff(visit, entry))
        .map(({ amount, at }) => (
          <Notice tone="wait">
            {t('money.creditWrittenOff', { amount: visit.format.money(amount), day: visit.format.day(at) })}
          </Notice>
        ))}
      {[...billsByOutcome.values()].map((group) => (
        <ReportStatus bills={group} name={visit.format.list(group.map((bill) => nameBill(visit, bill)))} />
      ))}
      {bills.length === 0 && !memberDebts.owesMembers && (
        <Card isFlush>
          <EmptyState icon="check" title={t('money.empty.payables')} />
        </Card>
      )}
      <Credit of={enterprise?.owed} />
      {payments.map((payment) => (
        <>
          <PayTo of={payment} />
          {!isClosed(visit) && (
            <ReportAllForm payment={payment} bills={listBills(payment).filter(({ dispute }) => !dispute)} />
          )}
          <Bills firm={firm} payment={payment} bills={listBills(payment)} />
        </>
      ))}
      {memberDebts.cards}
      {await loadOwnSplits(visit)}
      {await Promise.all(consortiumList.map((consortium) => loadConsortiumAccountCard(visit, firm, consortium)))}
      {await Promise.all(consortiumList.map((consortium) => ownCapital(visit, firm, consortium)))}
      {memberStatement && nodes.length > 0 && (
        <FinishedStage
          title={t('money.history')}
          outcome=""
          isOpen={bills.length === 0 || variables.after !== null}
          isFlush
        >
          <Table
            name={t('money.history')}
            rows={{ ...memberStatement, nodes }}
            columns={historyColumns(visit, firm)}
            menu={(entry) => offerDispute(visit, firm, entry)}
          />
        </FinishedStage>
      )}
    </>,
  );
}

/** Whether money that the member was owed was written off in the last 30 days, and this was not reversed. */
const isCreditWrittenOff = ({ format }: MemberVisit, { kind, correctsDay, amount, item, at }: Entry): boolean =>
  kind === 'WRITE_OFF' &&
  !correctsDay &&
  isAboveZero(amount) &&
  isAboveZero(item?.amount) &&
  millisecondsBetween(at, format.now) < days(30);

/** Returns the name of a bill, which says what it is for. A joining fee and an opening balance also name their kind. */
function nameBill(visit: MemberVisit, { kind, ...bill }: Bill): string {
  const kindName = (kind === 'JOINING_FEE' || kind === 'OPENING') && visit.t(`money.entryKinds.${kind}`);
  const outlay = bill.isOutlay && visit.t('money.outlayCorrected');
  return joinWithCommas(kindName, billFor(visit, bill), outlay) || visit.t('money.entryKinds.CHARGE');
}

function Bills({ firm, payment, bills }: { firm: Firm; payment: ToPay; bills: readonly Bill[] }) {
  const visit = useMemberVisit();
  const { t, linkAs } = visit;
  const { book, isAllEntered } = payment;
  // With more bills, one button reports them all, and each has that step in its menu.
  const mayReport = !isAllEntered && !isClosed(visit);
  const hasLinks = mayReport && bills.length <= 2;
  const menu = (bill: Bill) => (
    <>
      <ReportForms {...bill} isInMenu={mayReport && !hasLinks} />
      <MenuLink
        href={linkAs(firm.id, 'disputes', bill.id)}
        label={t(bill.dispute ? 'money.viewDispute' : 'money.reportProblem')}
      />
    </>
  );
  return (
    <Table
      id={book ? `bills-${book.id}` : 'bills'}
      title={book ? t('money.pay.billsFrom', { title: book.title }) : t('money.pay.bills')}
      rows={bills}
      columns={{
        bill: {
          label: t('money.entryKinds.CHARGE'),
          value: (bill) => nameBill(visit, bill),
          note: (bill) => <DueBadge of={bill} />,
          href: ({ memberInvoice }) => (memberInvoice ? linkAs(firm.id, 'invoices', memberInvoice.id) : undefined),
        },
        open: { label: t('money.columns.open'), value: 'open', place: 'key' },
        report: hasLinks && {
          label: t('money.notice.title'),
          cell: (bill) => <ReportLink {...bill} />,
          place: 'end',
        },
      }}
      menu={menu}
    />
  );
}

function historyColumns(visit: MemberVisit, firm: Firm): TableColumns<Entry> {
  const { t, linkAs } = visit;
  const linkToReceiptOrInvoice = ({ item }: Entry) => {
    if (item?.paidAt) {
      const wasReversed = isZero(item.amount);
      return wasReversed ? undefined : linkAs(firm.id, 'print', 'receipt', item.id);
    }
    return item?.memberInvoice ? linkAs(firm.id, 'invoices', item.memberInvoice.id) : undefined;
  };
  return {
    what: {
      label: t('common.details'),
      value: (entry) => entryName(t, entry, { isOwn: true }),
      note: (entry) =>
        joinWithCommas(
          describeDays(visit, entry),
          countedFrom(visit, entry.item),
          billFor(visit, { ...entry.item, action: entry.action }),
        ),
      href: linkToReceiptOrInvoice,
    },
    amount: { label: t('common.amount'), value: 'amount', place: 'key' },
    balance: { label: t('print.columns.balance'), value: 'balance', place: 'brief' },
  };
}

/**
 * Only a debt can be disputed, and only a debt has a due date. A member that disagrees with a credit note disputes the
 * bill that the credit note lowers.
 */
const offerDispute = ({ t, linkAs }: MemberVisit, firm: Firm, { item }: Entry) =>
  item?.dueAt &&
  !item.paidAt && <MenuLink href={linkAs(firm.id, 'disputes', item.id)} label={t('money.reportProblem')} />;
