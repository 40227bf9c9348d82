// Reads from a joint action's own records what a member got, what it was billed, and what that costs alone.
import { sumBy, uniqBy } from 'es-toolkit';
import type * as domain from '@jointly/domain';
import { aggregateOf } from '@jointly/domain/testing';
import { sumAmounts, sumMinor, type RecordedEvent } from '@jointly/kernel';
import { assetOf } from '../../moves/machine-bookings';
import { purchaseOf } from '../../moves/purchase-settling';
import { roundOf } from '../../moves/round-billing';
import type { MemberPocket } from './pocket';

/** Something with a hard baseline, before disputes and write-offs. Amounts are in minor units. */
export interface Paper {
  /** Set if no recent quote proves a machine's hire rate. */
  readonly isEstimate?: boolean;
  /** The booking, and the part of the joint action that has its bill. */
  readonly part?: string;
  readonly billPart?: string;
  readonly bill: number;
  readonly alone: number;
  /** What the bill asks for the compared things, without tax. */
  readonly net: number;
  /** How many amounts were rounded to the cent on the way. */
  readonly roundings?: number;
}

const findLastShare = (events: MemberPocket['events'], member: string) =>
  (events as RecordedEvent<domain.BulkPurchaseEvent>[])
    .flatMap((event) => (event.type === 'MemberDeliveryShared' && event.data.enterpriseId === member ? event.data : []))
    .at(-1);

function hasBilledGoods({ invoices }: ReturnType<typeof purchaseOf>): boolean {
  const lines = [...invoices.values()].flatMap(({ allocationId, lines }) => (allocationId ? lines : []));
  return sumAmounts(lines.filter(({ kind }) => kind === 'GOODS')) > 0;
}

function readPurchase({ play, action, member, events, invoices }: MemberPocket): Paper[] {
  const purchase = purchaseOf(play, action.id);
  const parts = (events as RecordedEvent<domain.BulkPurchaseEvent>[]).flatMap((event) =>
    event.type === 'MemberCostAllocated' && event.data.enterpriseId === member ? event.data.lines : [],
  );
  const prices = (purchase.commitments.get(member)?.baselines ?? [])
    .filter(({ baselineId }) => !/BENCHMARK|BUDGET/.test(purchase.baselines.get(baselineId)!.basis))
    .map(({ unitPrice }) => 100 * Number(unitPrice.amount));
  const cost = purchase.memberCosts.get(member);
  const billedGoods = invoices.flatMap(({ lines }) => lines).filter(({ kind }) => kind === 'GOODS');
  const share = findLastShare(events, member);
  const quantity = Math.min(
    Number(share?.quantity.value ?? 0),
    sumBy(billedGoods, (line) => Number(line.quantity ?? 0)),
  );
  // A member that got only free goods is billed nothing for them. It saves their price once the purchase is billed.
  const isGift = share?.freeQuantity?.value === share?.quantity.value && hasBilledGoods(purchase);
  if (!cost || prices.length === 0 || quantity === 0 || (sumMinor(billedGoods) <= 0 && !isGift)) return [];
  const net = sumBy(parts, ({ invoiceId, lineId, amount }) => {
    const invoice = purchase.invoices.get(invoiceId);
    const taxRate = invoice?.recovered ? 0 : invoice?.lines.find((line) => line.lineId === lineId)?.taxRate;
    return amount.minor / (1 + Number(taxRate ?? 0));
  });
  const bill = cost.charged.minor + cost.tax.minor;
  return [
    { bill, alone: Math.min(...prices) * quantity, net: Math.min(net, cost.charged.minor), roundings: parts.length },
  ];
}

function readRound({ play, action, member }: MemberPocket): Paper[] {
  const { bills, basis } = roundOf(play, action.id);
  const { lines = [], sums } = bills.get(member) ?? {};
  if (!sums?.covered || basis !== 'STANDALONE') return [];
  const sumKind = (wanted: string) => sumMinor(lines.filter(({ kind }) => kind === wanted));
  const reliefOnGoods = Math.max(0, -sumKind('RELIEF') - Math.max(0, sumKind('OTHER')) - sumKind('SUPPLIER_TAX'));
  const net = sums.alone - sums.saving - (reliefOnGoods * sums.covered) / sums.goods;
  return [{ bill: sums.total - sumKind('EMPTIES'), alone: sums.alone, net }];
}

/** Finds the monthly invoice of each use. A machine forgets its old bookings, so its present state can't tell. */
function findInvoiceIds(events: readonly RecordedEvent[]): Map<string, string> {
  const invoiceIds = new Map<string, string>();
  let asset: unknown;
  for (const event of events.filter(({ stream }) => stream.startsWith('sharedAsset-'))) {
    const aggregate = aggregateOf(event.stream);
    asset = aggregate.evolve(asset ?? aggregate.initial, event);
    if (event.type !== 'UsesInvoiced') continue;
    for (const [id, { billingId }] of (asset as domain.Asset).bookings) if (billingId) invoiceIds.set(id, billingId);
  }
  return invoiceIds;
}

function readUses({ play, action, member, events }: MemberPocket): Paper[] {
  const asset = assetOf(play, action.id);
  if (asset.owner.enterpriseId === member) return [];
  const bills = (events as RecordedEvent<domain.SharedAssetEvent>[]).flatMap((event) =>
    (event.type === 'UsageBilled' || event.type === 'UseComparedAgain') && event.data.enterpriseId === member
      ? event.data
      : [],
  );
  const invoiceIds = findInvoiceIds(events);
  const estimatedIds = events.filter(({ data }) => data['isEstimate']).map(({ data }) => data['baselineId']);
  const findTaxRate = (baselineId?: string) =>
    Number(events.find(({ data }) => data['baselineId'] === baselineId)?.data['includedTaxRate'] ?? 0);
  return uniqBy(bills.toReversed(), ({ bookingId }) => bookingId).flatMap(
    ({ bookingId: part, amount, tax, baselines }) => {
      const rates = baselines.filter(({ basis }) => basis === 'HIRE_RATE').map(({ cost }) => cost.minor);
      const isEstimate = baselines.some(({ baselineId }) => estimatedIds.includes(baselineId));
      const billPart = invoiceIds.get(part) ?? part;
      const net = (amount.minor - (tax?.minor ?? 0)) / (1 + findTaxRate(baselines[0]?.baselineId));
      return rates.length === 0
        ? []
        : { part, billPart, isEstimate, bill: amount.minor, alone: Math.min(...rates), net };
    },
  );
}

export const paperReaders: Partial<Record<string, (pocket: MemberPocket) => Paper[]>> = {
  bulkPurchase: readPurchase,
  orderRound: readRound,
  sharedAsset: readUses,
};
