// What a member was billed, what it put in and what it received, each in a table of its own.
import { Table, type TableColumns } from '../../components';
import { add, isAboveZero, isZero, negate, subtract, sum } from '../../parts/money/amounts';
import type { Money } from '../../texts/formatter';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Visit } from '../../visit';
import { listBillRows, type BillRow } from './bill-rows';
import type { Bills, Heading } from './bills.query';
import type { ActionRow } from './query';

interface Props {
  readonly of: Bills;
  readonly heading: Heading;
  /** The member's results in the joint action. */
  readonly results?: ActionRow;
}

/** A machine's `costTogether` also has wear and surpluses, which are on no bill. */
function findUncomparedBills({ kind, costAlone, costTogether, uncompared, account }: ActionRow, total: Money): Money {
  if (kind !== 'SHARED_ASSET') return subtract(total, costTogether);
  // If no use is compared, a share of the surplus was taken off `uncompared`.
  const hasOnlyUncomparedUses = isZero(costAlone) && !isZero(uncompared);
  return account && hasOnlyUncomparedUses ? add(uncompared, account.dividends) : uncompared;
}

/** Says which part of the table's total does not count in the calculation of the saving, and why. */
function explainTotal({ t, format }: Visit, { heading, results }: Props, total: Money | undefined) {
  const isCompared = heading === 'BILLED' || heading === 'EARNED';
  if (!isCompared || !total) return undefined;
  if (!results?.kind || results.kind === 'CONSORTIUM') return undefined;
  const uncomparedAmount =
    heading === 'BILLED' ? findUncomparedBills(results, total) : subtract(total, results.incomeTogether);
  if (isZero(uncomparedAmount)) return undefined;
  const amountText = t('benefits.uncomparedPart', { amount: format.money(uncomparedAmount) });
  const reason = t(`benefits.leftOut.${results.action?.__typename === 'RecordedAction' ? 'RECORDED' : results.kind}`);
  return `${amountText} ${reason}`;
}

/**
 * A bill that takes a wrong outlay back has no row, since it is no cost. The results know how much of it is for the
 * member's share in the record, and the share's first row shows that as unpaid too.
 */
function withReopenedShare(rows: readonly BillRow[], { heading, results }: Props): readonly BillRow[] {
  const [first, ...others] = rows;
  const isOfRecord = heading === 'BILLED' && results?.action?.__typename === 'RecordedAction';
  if (!isOfRecord || !results.account || !first) return rows;
  const unpaid = add(results.account.unpaid, ...others.flatMap((row) => (row.unpaid ? negate(row.unpaid) : [])));
  return isAboveZero(unpaid) ? [{ ...first, unpaid }, ...others] : rows;
}

/** Shows the member's bills under one heading, such as `BILLED` or `DUES`. Only the dues are shown when empty. */
export function BillTable(props: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { of: bills, heading } = props;
  // Rows are negative where the member receives money. Tables of received money show them as positive.
  const isReceived = heading === 'EARNED' || heading === 'DIVIDENDS';
  const rows = withReopenedShare(listBillRows(visit, bills, heading), props).map((row) =>
    isReceived ? { ...row, amount: negate(row.amount) } : row,
  );
  return (
    <Table
      id={heading.toLowerCase()}
      title={t(`benefits.headings.${heading}`)}
      note={explainTotal(visit, props, sum(rows.map(({ amount }) => amount)))}
      rows={rows}
      columns={buildColumns(visit, rows)}
      empty={heading === 'DUES' ? undefined : false}
    />
  );
}

function buildColumns({ t, format }: Visit, rows: readonly BillRow[]): TableColumns<BillRow> {
  return {
    what: {
      label: t('common.details'),
      value: 'name',
      note: ({ note, unpaid }) => joinWithDots(note, unpaid && t('benefits.unpaid', { amount: format.exact(unpaid) })),
      href: ({ href }) => href,
    },
    date: { label: t('common.date'), day: 'datedAt', place: 'brief' },
    amount: { label: t('common.amount'), value: 'amount', total: rows.length > 1 || undefined, place: 'key' },
  };
}
