// Notes the uses and joint runs of a shared asset, and their bills.
import { amountAt, calculateNetHire, tariffAt, type Asset, type SharedAssetEvent } from '@jointly/domain';
import { daysAfter, type DataOfType, type Instant } from '@jointly/kernel';
import { daysToBill, type Note, type Supply } from './note';

type Data<Type extends SharedAssetEvent['type']> = DataOfType<SharedAssetEvent, Type>;

const unbilled = { billed: 0, lines: [], isOpen: true };
const millisecondsPerHour = 3_600_000;

export function noteUses(event: SharedAssetEvent, asset: Asset): Note<Supply>[] {
  const { type, data } = event;
  if (type === 'AssetHandedOver') return [noteStart(asset, data, data.at)];
  if (type === 'UseEntered')
    return [noteStart(asset, data, data.start), ...(data.corrects ? [{ id: data.corrects, isReplaced: true }] : [])];
  if (type === 'UseCorrected' || type === 'UseCorrectedFromLogbook') return [{ id: data.bookingId, at: data.start }];
  if (type === 'UseWithdrawn') return [{ id: data.bookingId, isWithdrawn: true, isReplaced: data.isReplaced === true }];
  if (type === 'BookingExcused') return [{ id: data.bookingId, isWithdrawn: true }];
  if (type === 'UsageBilled') return [noteBill(asset, data)];
  if (type === 'RunJoiningClosed' || type === 'RunCompleted') return noteRun(asset, data.runId);
  if (type === 'RunCancelled') return noteRun(asset, data.runId).map(({ id }) => ({ id, worth: 0, isOpen: false }));
  return type === 'RunCostShared' ? [noteRunShare(data)] : [];
}

/** Until its bill, a use is worth the booked hours at the members' tariff, or else the minimum charge. */
function noteStart(asset: Asset, use: Data<'AssetHandedOver' | 'UseEntered'>, at: Instant): Note<Supply> {
  const { bookingId: id, enterpriseId: enterprise } = use;
  const { start = at, end = at, pieces = 1 } = asset.bookings.get(id) ?? {};
  const tariff = tariffAt(asset, at);
  const hours = {
    value: (((Date.parse(end) - Date.parse(start)) * pieces) / millisecondsPerHour).toFixed(2),
    unit: 'h',
  };
  const worth =
    tariff?.basis === 'HOUR' ? amountAt(tariff.member, hours).minor : (tariff?.minimumCharge?.minor ?? 0) * pieces;
  const billBy = daysAfter(end, daysToBill.known);
  const booked = tariff?.basis === 'HOUR' && { bookedWorth: worth };
  return { id, part: id, kind: 'USE', enterprise, at, worth, billBy, isWithdrawn: false, ...booked, ...unbilled };
}

/** Guests and the owner have terms of their own, and a minimum charge is no price for a unit. These are not compared. */
function noteBill({ owner }: Asset, bill: Data<'UsageBilled'>): Note<Supply> {
  const { bookingId: id, amount, quantity, rate, replaces, invoiceAt } = bill;
  const minor = rate && bill.minimumApplied ? amountAt(rate, quantity).minor : calculateNetHire(bill);
  const isCompared = bill.member && bill.enterpriseId !== owner.enterpriseId;
  const isTakenBack = replaces !== undefined && amount.minor === 0;
  return {
    id,
    billed: amount.minor,
    isOpen: false,
    lines: isCompared ? [{ quantity: Number(quantity.value), unit: quantity.unit, minor }] : [],
    ...(!isTakenBack && { worth: amount.minor }),
    ...(invoiceAt && { billBy: daysAfter(invoiceAt, daysToBill.known) }),
  };
}

/** Until its cost is shared, a run is worth its estimate, in equal parts. */
function noteRun({ runs }: Asset, part: string): Note<Supply>[] {
  const run = runs.get(part);
  if (!run) return [];
  const at = run.completed?.at ?? run.end;
  const worth = Math.round(run.estimatedCost.minor / run.participants.size);
  const share = { part, at, worth, billBy: daysAfter(at, daysToBill.awaited), isShare: true, ...unbilled };
  return [...run.participants.keys()].map((enterprise) => {
    return { id: `${part} ${enterprise}`, kind: 'RUN', enterprise, ...share };
  });
}

function noteRunShare({ runId, enterpriseId, quantity, amount: { minor } }: Data<'RunCostShared'>): Note<Supply> {
  const lines = [{ code: runId, quantity: Number(quantity.value), unit: quantity.unit, minor }];
  return { id: `${runId} ${enterpriseId}`, billed: minor, isOpen: false, lines, ...(minor > 0 && { worth: minor }) };
}
