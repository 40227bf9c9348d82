// Judges the commitments that are no payments: to use a booking, to return in time, to come to a run, and to deliver.
import { groupBy, sumBy } from 'es-toolkit';
import type { Asset, Sale } from '@jointly/domain';
import type { EnterpriseId, Instant, Quantity } from '@jointly/kernel';
import type { SimulatedWorld } from '../simulated-world';
import type { Debt } from './debts';
import { findMidnight } from './due-days';
import { keepLatest, listEvents, listStates, type Commitment } from './records';

export const judgeDuties = (world: SimulatedWorld, debts: readonly Debt[], now: Instant): Commitment[] => [
  ...judgeBookings(world, debts),
  ...judgeRuns(world, debts),
  ...listStates<Sale>(world, 'jointSale').flatMap((sale) => judgePromises(sale, now, world)),
];

/** Trust is earned by paying, so what was kept does not count while its bill is in default. */
const isInDefault = (debts: readonly Debt[], member: string, subject: string): boolean =>
  debts.some((debt) => debt.member === member && debt.subject === subject && debt.isInDefault);

const listBookingEvents = (world: SimulatedWorld) =>
  listEvents(
    world,
    'BookingRequested',
    'WaitlistJoined',
    'BookingExtended',
    'BookingReleased',
    'BookingMissed',
    'BookingExcused',
    'AssetHandedOver',
    'AssetReturned',
    'UseCorrected',
    'UseCorrectedFromLogbook',
    'UseWithdrawn',
    'UsageBilled',
  );
type BookingEvents = ReturnType<typeof listBookingEvents>;

function judgeBookings(world: SimulatedWorld, debts: readonly Debt[]): Commitment[] {
  const invoices = findMonthlyInvoices(world);
  return Object.values(groupBy(listBookingEvents(world), ({ data }) => data.bookingId)).flatMap((events) => {
    const request = events.find((event) => event.type === 'BookingRequested' || event.type === 'WaitlistJoined');
    if (!request) return [];
    const {
      assetId: actionId,
      bookingId,
      enterpriseId: member,
      start,
      expectedCharge,
      lateReleaseOutcome,
    } = request.data;
    if (world.state<Asset>(request.stream).owner.enterpriseId === member) return [];
    const { end } = (events.findLast((event) => event.type === 'BookingExtended') ?? request).data;
    const bill = events.findLast((event) => event.type === 'UsageBilled')?.data.amount;
    const isWaived = bill?.minor === 0 && Boolean(expectedCharge?.minor);
    const earnsTrust = !isWaived && !isInDefault(debts, member, invoices.get(bookingId) ?? bookingId);
    const duties = [
      { at: start, isKept: wasUsed(events, lateReleaseOutcome) },
      { at: end, isKept: wasReturnedBy(events, end) },
    ];
    return duties.flatMap(({ at, isKept }) =>
      isKept === undefined || (isKept && !earnsTrust) ? [] : { actionId, member, at, isKept },
    );
  });
}

/** Returns the id of the monthly invoice of each booking that is on one. */
function findMonthlyInvoices(world: SimulatedWorld): Map<string, string> {
  const invoices = new Map<string, string>();
  const issued = listEvents(world, 'UsesInvoiced');
  for (const { data: use, revision } of listEvents(world, 'UsageBilled')) {
    const invoice = issued
      .filter((event) => event.data.assetId === use.assetId && event.revision > revision)
      .find(({ data }) => data.enterpriseId === use.enterpriseId && data.tradedAt === use.tradedAt);
    if (invoice && use.invoiceAt) invoices.set(use.bookingId, use.credits ?? invoice.data.memberInvoice.billingId);
  }
  return invoices;
}

/** The last word on a booking counts. Undefined if it counts neither way. */
function wasUsed(events: BookingEvents, lateReleaseOutcome: string): boolean | undefined {
  for (const { type, data } of events.toReversed()) {
    if (type === 'BookingExcused' || type === 'UseWithdrawn') return undefined;
    if (type === 'AssetHandedOver') return true;
    if (type === 'BookingMissed') return false;
    if (type === 'BookingReleased' && data.late && Number(lateReleaseOutcome) < 1) return false;
  }
  return undefined;
}

/** Undefined if nobody has recorded a return. */
function wasReturnedBy(events: BookingEvents, end: Instant): boolean | undefined {
  for (const { type, data } of events.toReversed()) {
    if (type === 'UseWithdrawn') return undefined;
    if (type === 'UseCorrected' || type === 'UseCorrectedFromLogbook') return data.end <= end;
    if (type === 'AssetReturned') return data.isAsBooked ? undefined : data.at <= end;
  }
  return undefined;
}

function judgeRuns(world: SimulatedWorld, debts: readonly Debt[]): Commitment[] {
  const shares = listEvents(world, 'RunCostShared').map(({ data }) => data);
  return keepLatest(shares, ({ runId, enterpriseId }) => `${runId} ${enterpriseId}`)
    .filter(({ attended, enterpriseId, runId }) => !attended || !isInDefault(debts, enterpriseId, runId))
    .map(({ assetId: actionId, enterpriseId: member, at, attended: isKept }) => ({ actionId, member, at, isKept }));
}

const sumQuantities = (entries: readonly { readonly quantity: Quantity }[]): number =>
  sumBy(entries, ({ quantity }) => Math.round(Number(quantity.value) * 1000));

/** Whether the first contract was approved only after its deadline for deliveries, which has not moved since. */
function wasBoundTooLate(world: SimulatedWorld, saleId: string, dueAt: Instant): boolean {
  const approval = listEvents(world, 'SaleContracted').find(({ data }) => data.saleId === saleId);
  return approval?.data.deliveryDueAt === dueAt && approval.occurredAt >= dueAt;
}

function judgePromises(sale: Sale, now: Instant, world: SimulatedWorld): Commitment[] {
  const { saleId: actionId, contract, ended, deliveries, promises, excused, dateStandings } = sale;
  if (!contract || !ended || contract.deliveryDueAt > now) return [];
  const at = contract.deliveryDueAt;
  const timelyDeliveries = [...deliveries.values()].filter(
    ({ weighedAt }) => weighedAt <= at && weighedAt < findMidnight(at, world.timeZone),
  );
  return [...promises.keys()].flatMap((member) => {
    const isReleased = excused.has(member) || ['WITHDRAWN', 'MUST_AGREE'].includes(dateStandings?.get(member) ?? '');
    const promised = sumBindingPromises(sale, member);
    const delivered = sumQuantities(timelyDeliveries.filter(({ enterpriseId }) => enterpriseId === member));
    // With weighing sheets, goods are missing only if the last sheet says so.
    const brought = sumQuantities([...deliveries.values()].filter(({ enterpriseId }) => enterpriseId === member));
    const isUntyped = (sale.knownBuyer ?? sale.weighedIds) && !sale.weighedIds?.has(member) && brought < promised;
    const isKept = delivered >= promised;
    const couldNotKeep = !isKept && wasBoundTooLate(world, actionId, at);
    return isReleased || isUntyped || couldNotKeep || promised === 0 ? [] : { actionId, member, at, isKept };
  });
}

/** A promise binds only if the contract pays at least its least price. */
function sumBindingPromises({ status, promises, contract }: Sale, member: EnterpriseId): number {
  if (status === 'CANCELLED') return 0;
  const bindingPromises = (promises.get(member) ?? []).filter(({ grade, leastPrice }) =>
    contract?.prices.some(
      (offer) => offer.grade === grade && Number(offer.unitPrice.amount) >= Number(leastPrice?.amount ?? 0),
    ),
  );
  return sumQuantities(bindingPromises);
}
