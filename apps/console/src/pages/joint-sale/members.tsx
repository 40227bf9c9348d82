import Decimal from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Table } from '../../components';
import { FormsInCell } from '../../parts/corrections/row-forms';
import type { Quantity } from '../../texts/formatter';
import { isZero, isAboveZero } from '../../parts/money/amounts';
import type { OfSale, StaffSale } from './staff.query';
import type { TableColumns } from '../../components/table/columns';
import { useMemberVisit, type Visit } from '../../visit';
import { memberColumn, nameColumn } from '../../parts/members/member-column';
import { inGrade } from './grades';
import { MendPart } from './member-mending';
import { MovePromise } from './move';

export const sumQuantities = (all: readonly { readonly quantity: Quantity }[], unit: string): Quantity => ({
  value: all.reduce((sum, { quantity }) => sum.plus(quantity.value), new Decimal(0)).toFixed(),
  unit,
});

const tones = {
  missing: 'wait',
  short: undefined,
  complete: 'good',
  excused: undefined,
  withdrawn: undefined,
  notBound: undefined,
  noPromise: undefined,
} as const;

/**
 * A row for each member. Under a contract, a promise binds only if the buyer pays at least the member's lowest price.
 * Those who still have to deliver come first.
 */
export function listMembers({ parts, contract, item, dueAt }: StaffSale, now: string) {
  // The buyer's price in the sale's currency, in which members state their least price. If the buyer takes no goods of
  // this grade, the price is -1, and no promise of it is binding.
  const priceFor = (grade: string) =>
    Number(inGrade(contract?.prices, grade)?.unitPrice.amount ?? -1) * Number(contract?.exchange?.rate ?? 1);
  // A sale has no deadline any more once its deliveries are complete.
  const withShortfall = dueAt && dueAt > now ? 'missing' : 'short';
  return parts
    .map((part) => {
      const { enterprise, isExcused, dateStanding, promised, deliveries } = part;
      const binding = promised.filter(
        ({ grade, leastPrice }) => !contract || priceFor(grade) >= Number(leastPrice?.amount ?? 0),
      );
      const owed = sumQuantities(binding, item.unit);
      const delivered = sumQuantities(deliveries, item.unit);
      const isShort = Number(delivered.value) < Number(owed.value);
      const withoutGoods = promised.length > 0 ? 'notBound' : 'noPromise';
      const withoutShortfall = binding.length + deliveries.length > 0 ? 'complete' : withoutGoods;
      const release = isExcused ? 'excused' : dateStanding === 'WITHDRAWN' && 'withdrawn';
      const status: keyof typeof tones = isShort ? release || withShortfall : withoutShortfall;
      return { enterprise, part, owed, delivered, status };
    })
    .sort((a, b) => Number(b.status === 'missing') - Number(a.status === 'missing'));
}

/** Once the proceeds are shared out, a promise can be neither corrected nor excused. A delivery can be corrected. */
const isMendedByDeliveries = (sale: StaffSale): boolean =>
  maySend(sale, 'recordSaleDelivery') &&
  sale.viewerActions.some(
    ({ command, refusal }) => command === 'correctSalePromise' && refusal?.code === 'ALREADY_DECIDED',
  );

/** What each member promised and delivered. */
export function Members({ sale }: OfSale) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = listMembers(sale, format.now);
  const hasContract = sale.contract !== null;
  const missing = rows.filter(({ status }) => status === 'missing').length;
  return (
    <Table
      id="members"
      title={t('common.members')}
      note={
        isMendedByDeliveries(sale)
          ? t('sale.promisesStay')
          : hasContract && missing > 0 && t('sale.notDeliveredCount', { count: missing })
      }
      rows={rows}
      hasSearch={rows.length > 8}
      download={hasContract ? 'sellers.contracted' : 'sellers'}
      empty={false}
      columns={{
        name: memberColumn(visit),
        status: hasContract && {
          label: t('purchase.status.label'),
          value: ({ status }) => t(`sale.status.${status}`),
          tone: ({ status }) => tones[status],
          note: ({ part, status }) =>
            status === 'missing' && part.dateStanding === 'MUST_AGREE' && t('sale.moved.notAgreed'),
          place: 'key',
        },
        promised: { label: t('sale.promisedTotal'), value: ({ owed }) => owed, total: true, place: 'brief' },
        delivered: hasContract && {
          label: t('sale.deliveredTotal'),
          value: 'delivered',
          total: true,
          place: 'brief',
        },
        mend: {
          label: t('mend.correct'),
          cell: ({ part, status }) => (
            <FormsInCell>
              <MendPart sale={sale} part={part} isShort={status === 'missing' || status === 'short'} />
              <MovePromise sale={sale} part={part} />
            </FormsInCell>
          ),
          place: 'end',
        },
      }}
    />
  );
}

type Share = Pick<StaffSale['shares'][number], 'quantity' | 'proceeds' | 'costs' | 'due' | 'amount'> & {
  readonly enterprise: { readonly name: string | null } | null;
};

export function shareColumns(visit: Visit, shares: readonly Share[]): TableColumns<Share> {
  const column = (name: 'quantity' | 'proceeds' | 'costs' | 'due' | 'amount') => ({
    label: visit.t(`sale.shares.${name}`),
    value: name,
    total: true as const,
  });
  return {
    name: nameColumn(visit),
    quantity: column('quantity'),
    proceeds: column('proceeds'),
    costs: column('costs'),
    due: { ...column('due'), place: 'key' },
    amount: shares.some(({ amount }) => Number(amount.amount)) && column('amount'),
  };
}

const isEmptyShare = ({ quantity, proceeds, costs, due, amount }: Share): boolean =>
  Number(quantity.value) === 0 && [proceeds, costs, due, amount].every(isZero);

/** Shares are shown once the buyer has paid something. A member whose deliveries were all taken back has none. */
export const sharesToShow = <Row extends Share>(shares: readonly Row[]): readonly Row[] =>
  shares.some(({ proceeds }) => isAboveZero(proceeds)) ? shares.filter((share) => !isEmptyShare(share)) : [];

const isOvercredited = ({ proceeds, costs, due }: Share): boolean =>
  Decimal.sub(proceeds.amount, costs.amount).lt(due.amount);

/** Who gets how much of what the buyer has paid, before the proceeds are shared and afterwards. */
export function Shares({ sale: { shares, phase } }: OfSale) {
  const visit = useMemberVisit();
  return (
    <Table<Share>
      id="shares"
      title={visit.t('sale.shares.title')}
      note={
        ['COLLECTING', 'DELIVERED'].includes(phase) &&
        sharesToShow(shares).some(isOvercredited) &&
        visit.t('sale.shares.overcredited')
      }
      rows={sharesToShow(shares)}
      download="saleShares"
      empty={false}
      columns={shareColumns(visit, shares)}
    />
  );
}
