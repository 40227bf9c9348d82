import { orThrow } from '@jointly/kernel';
import { PrintSheet, Table, DownloadMenu, type TableColumns } from '../../../components';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { joinWithCommas } from '../../../texts/join';
import { lastMomentBefore } from '../../../texts/moments';
import { useMemberVisit, isDownload, type MemberVisit } from '../../../visit';
import { billFor } from '../../../parts/money/bill';
import { countedFrom } from '../../../parts/money/entry-name';
import { PeriodForm, readPeriod } from '../../../parts/pickers/period';
import { printPage } from '../../../parts/page-content';
import { Seal } from '../../../parts/print/seal';
import { readBookId, loadIssuer, loadStatement, type Issuer, type Row, type Statement } from './statement.query';
import { withoutSign, isAboveZero, isZero } from '../../../parts/money/amounts';
import { isAnyUnknown } from '../../../address/unknown-ids';

/**
 * The printable statement of account of a member or supplier for a period. A page has 100 lines, and the next page
 * continues it. A download has all lines.
 */
export async function statement(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, address } = visit;
  const page = isDownload(visit) ? undefined : { after: address.searchParams.get('after') || null };
  const [account, issuer] = await Promise.all([loadStatement(visit, id, page), loadIssuer(visit)]);
  if (!account) return undefined;
  // The first row is the balance brought forward.
  if (account.nodes.length === 1 && (await isAnyUnknown(visit, id, readBookId(visit)))) return undefined;
  // A member may read its own account in a consortium's book, but not the book.
  const back = visit.firm?.id === id ? ([visit.linkTo('money'), t('money.title')] as const) : backToBook(visit);
  const pageToPrint = printPage(
    { back, title: account.name, actions: <DownloadMenu /> },
    <>
      <PeriodForm />
      <StatementSheet of={account} issuer={issuer} />
    </>,
  );
  return { ...pageToPrint, title: t('print.statementTitle') };
}

/** Returns the address and the text of the link back to the book that the statement is from. */
export function backToBook(visit: MemberVisit) {
  const book = readBookId(visit);
  return [visit.linkTo('money', ...(book ? [book] : [])), visit.t('money.title')] as const;
}

interface SheetProps {
  readonly of: Statement;
  readonly issuer: Issuer;
  /** Set if other statements are printed before this one on the same page. */
  readonly isLater?: boolean;
}

export function StatementSheet({ of: account, issuer, isLater }: SheetProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { start, end } = readPeriod(visit);
  const title = t('print.statementTitle');
  const until = format.dayAndYear(end ? lastMomentBefore(end) : format.now);
  const period = start ? t('print.period', { from: format.dayAndYear(start), until }) : t('print.upTo', { until });
  const lastRow = orThrow(account.nodes.at(-1), 'the last row of the statement');
  return (
    <PrintSheet
      from={issuer.name}
      title={title}
      details={
        <>
          <b>{account.name}</b>
          <p>{period}</p>
        </>
      }
      footer={issuer.checkpoint && <Seal checkpoint={issuer.checkpoint} isCopy={isLater} />}
    >
      <Table
        name={title}
        rows={account}
        rowId={({ item }) => item?.id}
        columns={buildColumns(visit)}
        download={isDownload(visit) && 'statement'}
        fileCells={{
          purpose: (row) => describePurpose(visit, row),
          recorded: ({ at }) => at && { at },
          recovered: ({ recovered }) => recovered,
        }}
        isBare
      />
      <p>
        <b>{describeBalance(visit, account.name, lastRow.balance, account.pageInfo.hasNextPage)}</b>
      </p>
    </PrintSheet>
  );
}

/** Says who owes whom after the last line. */
function describeBalance({ t, format }: MemberVisit, name: string, balance: Money, isContinued: boolean): string {
  if (isContinued) return t('print.carriedForward', { amount: format.money(balance) });
  const amount = format.money(withoutSign(balance));
  if (isZero(balance)) return t('print.closing.settled');
  return t(isAboveZero(balance) ? 'print.closing.owes' : 'print.closing.isOwed', { name, amount });
}

const describePurpose = (visit: MemberVisit, { item, action = null }: Row) => billFor(visit, { ...item, action });

function buildColumns(visit: MemberVisit): TableColumns<Row> {
  const { t, format, linkTo } = visit;
  const describeRow = ({ item = null, action = null, at, datedAt, belongsAt }: Row) => {
    const openReference = item?.paymentReference && item.standing !== 'SETTLED' && item.paymentReference;
    const isRecordedOnOtherDay = at && format.field(at) !== format.field(datedAt);
    return joinWithCommas(
      billFor(visit, { ...item, action }),
      openReference && t('print.reference', { reference: openReference }),
      belongsAt && t('year.belongsTo', { day: format.dayAndYear(belongsAt) }),
      countedFrom(visit, item),
      isRecordedOnOtherDay && t('print.recordedOn', { day: format.shortDay(at) }),
    );
  };
  // A payment that was reversed has an amount of zero, and no receipt.
  const linkToReceipt = ({ item }: Row) =>
    item?.paidAt && !isZero(item.amount) ? linkTo('print', 'receipt', item.id) : undefined;
  return {
    date: { label: t('common.date'), day: 'datedAt' },
    what: {
      label: t('common.details'),
      value: 'what',
      note: describeRow,
      href: (row) => (row.item?.memberInvoice ? linkTo('invoices', row.item.memberInvoice.id) : linkToReceipt(row)),
      place: 'full',
    },
    amount: { label: t('common.amount'), value: 'amount', place: 'key' },
    balance: { label: t('print.columns.balance'), value: 'balance', place: 'brief' },
  };
}
