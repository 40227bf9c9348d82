// Two tables on the officers' page of a joint sale. `Members` compares what each member promised with what it
// delivered. `Shares` shows each member's share of the money that the buyer paid. A `part` has one member's promises
// and deliveries.
import Decimal from 'decimal.js';
import { intersection, partition } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Table } from '../../components';
import type { Quantity } from '../../texts/formatter';
import { isZero, isAboveZero } from '../../parts/money/amounts';
import type { OfSale, StaffSale } from './staff.query';
import { sumValues, writeValue, type TableColumns } from '../../components/table/columns';
import { keepsBooks, useMemberVisit, type Visit } from '../../visit';
import { memberColumn, nameColumn } from '../../parts/members/member-column';
import { findForGrade } from './grades';
import { MendPart, promiseMutation } from './member-mending';
import { MovePromise } from './move';

export const sumQuantities = (entries: readonly { readonly quantity: Quantity }[], unit: string): Quantity => ({
  value: entries.reduce((sum, { quantity }) => sum.plus(quantity.value), new Decimal(0)).toFixed(),
  unit,
});

/** The colour of each status of a member. */
const tones = {
  missing: 'wait',
  short: undefined,
  complete: 'good',
  excused: undefined,
  unweighed: undefined,
  withdrawn: undefined,
  notBound: undefined,
  noPromise: undefined,
} as const;

type TableProps = OfSale & { readonly isFolded?: boolean };
type Status = keyof typeof tones;
type Part = StaffSale['parts'][number];

/**
 * Whether a promise binds the member. Until there is a contract, every promise counts. Under a contract, a promise
 * binds only if the buyer takes goods of its grade, and pays at least the member's lowest price.
 */
function isBinding({ grade, leastPrice }: Part['promised'][number], contract: StaffSale['contract']): boolean {
  if (!contract) return true;
  const buyersPrice = findForGrade(contract.prices, grade)?.unitPrice;
  if (!buyersPrice) return false;
  // Members state their lowest price in the sale's currency, so the buyer's price is converted.
  const convertedPrice = Number(buyersPrice.amount) * Number(contract.exchange?.rate ?? 1);
  return convertedPrice >= Number(leastPrice?.amount ?? 0);
}

/** The status of a member that has delivered less than it owes. It is `missing` as long as it can still deliver. */
function getShortfallStatus({ isExcused, isUnweighed, dateStanding }: Part, canStillDeliver: boolean): Status {
  if (isExcused) return 'excused';
  // The member withdrew the rest of its promise after the deadline for deliveries was moved.
  if (dateStanding === 'WITHDRAWN') return 'withdrawn';
  if (isUnweighed) return 'unweighed';
  return canStillDeliver ? 'missing' : 'short';
}

/** The status of a member that has no goods left to deliver. */
function getSettledStatus({ promised, deliveries }: Part, hasBindingPromise: boolean): Status {
  if (hasBindingPromise || deliveries.length > 0) return 'complete';
  return promised.length > 0 ? 'notBound' : 'noPromise';
}

/** A row for each member, with what it owes and what it has delivered. Those who still have to deliver come first. */
export function listMembers({ parts, contract, item, dueAt }: StaffSale, now: string) {
  // A sale has no deadline any more once its deliveries are complete.
  const canStillDeliver = Boolean(dueAt && dueAt > now);
  const rows = parts.map((part) => {
    const bindingPromises = part.promised.filter((promise) => isBinding(promise, contract));
    const owed = sumQuantities(bindingPromises, item.unit);
    const delivered = sumQuantities(part.deliveries, item.unit);
    const isShort = Number(delivered.value) < Number(owed.value);
    const status = isShort
      ? getShortfallStatus(part, canStillDeliver)
      : getSettledStatus(part, bindingPromises.length > 0);
    return { enterprise: part.enterprise, part, owed, delivered, status };
  });
  const [missingRows, otherRows] = partition(rows, ({ status }) => status === 'missing');
  return [...missingRows, ...otherRows];
}

/** What each member promised and delivered. */
export function Members({ sale, isFolded }: TableProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = listMembers(sale, format.now);
  const hasContract = sale.contract !== null;
  const missingCount = rows.filter(({ status }) => status === 'missing').length;
  const missingNote = hasContract && missingCount > 0 && t('sale.notDeliveredCount', { count: missingCount });
  const sellers = rows.filter(({ status }) => status !== 'noPromise' && status !== 'notBound');
  const complete = sellers.filter(({ status }) => status === 'complete').length;
  const outcome =
    missingNote || (sellers.length > 0 ? t('sale.outcome.members', { complete, count: sellers.length }) : '–');
  const mayMend = keepsBooks(visit) || maySend(sale, 'excuseSalePromise') || maySend(sale, promiseMutation(sale));
  return (
    <Table
      id="members"
      title={t('common.members')}
      note={missingNote}
      outcome={isFolded && (hasContract ? outcome : format.number(`${sellers.length}`))}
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
      }}
      menu={
        mayMend &&
        (({ part, status }) => (
          <>
            <MendPart sale={sale} part={part} isShort={status === 'missing' || status === 'short'} />
            <MovePromise sale={sale} part={part} />
          </>
        ))
      }
    />
  );
}

/**
 * One member's share. `proceeds` and `costs` are its parts of what the buyer paid and of the sale's costs. `due` is its
 * total, including advances. `amount` is the part of that total that sharing out would credit now.
 */
type Share = Pick<StaffSale['shares'][number], 'quantity' | 'proceeds' | 'costs' | 'due' | 'amount'> & {
  readonly enterprise: { readonly name: string | null } | null;
};

export function shareColumns(visit: Visit, shares: readonly Share[]): TableColumns<Share> {
  const buildTotalColumn = (name: 'quantity' | 'proceeds' | 'costs' | 'due' | 'amount') => ({
    label: visit.t(`sale.shares.${name}`),
    value: name,
    total: true as const,
  });
  const hasAmountsToCredit = shares.some(({ amount }) => !isZero(amount));
  return {
    name: nameColumn(visit),
    quantity: buildTotalColumn('quantity'),
    proceeds: buildTotalColumn('proceeds'),
    costs: buildTotalColumn('costs'),
    due: { ...buildTotalColumn('due'), place: 'key' },
    amount: hasAmountsToCredit && buildTotalColumn('amount'),
  };
}

const byName = (left: Share, right: Share): number =>
  (left.enterprise?.name ?? '').localeCompare(right.enterprise?.name ?? '', 'en', { numeric: true });

const isEmptyShare = ({ quantity, proceeds, costs, due, amount }: Share): boolean =>
  Number(quantity.value) === 0 && [proceeds, costs, due, amount].every(isZero);

/**
 * Returns no shares until the buyer has paid something. After that, returns the shares that are not empty. A share is
 * empty if all of the member's deliveries were withdrawn.
 */
export const sharesToShow = <Row extends Share>(shares: readonly Row[]): readonly Row[] =>
  shares.some(({ proceeds }) => isAboveZero(proceeds))
    ? shares.filter((share) => !isEmptyShare(share)).sort(byName)
    : [];

/** Whether the member is credited more than its proceeds less its costs. */
const isOvercredited = ({ proceeds, costs, due }: Share): boolean =>
  Decimal.sub(proceeds.amount, costs.amount).lt(due.amount);

/** Who gets how much of what the buyer has paid, before the proceeds are shared and afterwards. */
export function Shares({ sale: { shares, phase }, isFolded }: TableProps) {
  const visit = useMemberVisit();
  const sortedShares = sharesToShow(shares);
  // The download keeps the order in which programs have always got it.
  const isFile = visit.address.searchParams.has('shares.download');
  const rows = isFile ? intersection(shares, sortedShares) : sortedShares;
  const warnsOfOvercredit = ['COLLECTING', 'DELIVERED'].includes(phase) && rows.some(isOvercredited);
  const warning = warnsOfOvercredit && visit.t('sale.shares.overcredited');
  const amount = writeValue(sumValues(rows.map(({ due }) => due)), visit.format);
  return (
    <Table<Share>
      id="shares"
      title={visit.t('sale.shares.title')}
      note={!isFolded && warning}
      outcome={isFolded && (warning || visit.t('sale.outcome.shares', { amount }))}
      rows={rows}
      download="saleShares"
      empty={false}
      columns={shareColumns(visit, shares)}
    />
  );
}
