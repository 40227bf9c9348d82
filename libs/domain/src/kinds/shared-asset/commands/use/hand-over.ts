// A custodian hands the asset over to the enterprise that booked it.
import { uniq } from 'es-toolkit';
import { accept, daysAfter, defineIdKind, optional, type Instant, type PersonId } from '@jointly/kernel';
import { enterpriseRefusal, type MemberLookups } from '../../../../authority';
import { requireExisting } from '../../../../framework/existing';
import { isMandateInForce, type RegisteredEnterprise } from '../../../../party-states/enterprise/state';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withEnterprise } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import type { SharedAssetEvent } from '../../events';
import { feeWaivedEvents, missedRefusal } from '../../rules/excuses';
import { fitsTheMeter } from '../../rules/meter';
import { refusal } from '../../refusals';
import { decidesForOthers, onBooking, type AssetRule } from '../../rules/asset';
import { bookingIdFields, readingSchema } from '../../events/schemas';
import type { Asset, Booking } from '../../state/asset';
import { withDueMaintenance } from '../../rules/upkeep';
import { assetCommand } from '../asset-command';
import { conditionSchema } from '../../events/enums';
import { firstHandOver } from '../../state/bookings';
import { areTooManyOut, areTooFewLeft, listOtherDemands, listUsesInHand, wasHeldByOthers } from '../../state/pieces';

/** The id of the meter reading that this command takes. */
export const newReadingId = defineIdKind('reading');

/**
 * The booking must be confirmed. A booking that counts as missed is accepted too, if the hand-over was in time and is
 * only recorded late. `missedRefusal` checks the time, and that nobody else has the slot now.
 */
const isConfirmed = onBooking((booking, asset, { occurredAt }) => {
  const { status } = booking;
  if (status === 'CONFIRMED') return undefined;
  if (wasMissed(booking)) return missedRefusal(asset, booking, occurredAt);
  return refusal('NOT_CONFIRMED', { why: `this booking is ${status}`, field: 'bookingId' });
});

/** An erased enterprise can't be charged. */
const isNotErased: AssetRule<unknown, MemberLookups> = (_asset, _command, { enterprise }) =>
  enterpriseRefusal(enterprise.state);

const canBeUsed = onBooking((booking, asset) => {
  if (asset.downtime && !wasMissed(booking))
    return refusal('OUT_OF_SERVICE', { instead: 'End the downtime first if it is back.' });
  const areOut = areTooManyOut(asset, booking, listUsesInHand(asset));
  return areOut ? refusal('ASSET_IN_HAND', { instead: 'Record its return first.' }) : undefined;
});

/**
 * Whether the booking ended, as a no-show or displaced, because no hand-over was recorded in time. Its hand-over can be
 * recorded late. `missedRefusal` has checked that there was no downtime and no other use at that time, so the other
 * rules skip these checks.
 */
function wasMissed({ status, closedAt, noShowAt }: Booking): boolean {
  if (status === 'NO_SHOW') return true;
  return status === 'DISPLACED' && closedAt !== undefined && closedAt >= noShowAt;
}

/**
 * The hand-over can't be earlier than the return of its pieces. It may be up to one day before the booked start, if
 * they are free until that start.
 */
const isTimeForHandOver = onBooking((booking, asset, { occurredAt: at, now }) => {
  const { start } = booking;
  if (!wasMissed(booking) && wasHeldByOthers(asset, booking, { start: at, end: daysAfter(now, 1) }))
    return refusal('ASSET_IN_HAND', { instead: 'Check the time.', field: 'occurredAt' });
  if (at >= start) return undefined;
  if (at < firstHandOver(booking)) return refusal('TOO_EARLY', { start });
  const timeBefore = { ...booking, start: at, end: start };
  return areTooFewLeft(asset, timeBefore, listOtherDemands(asset, booking, timeBefore, at))
    ? refusal('TOO_EARLY', { start })
    : undefined;
});

/** The fields of a hand-over and a return. Their time is `occurredAt`. */
export const handOverAndReturnFields = {
  ...bookingIdFields,
  reading: optional(readingSchema, 'The meter reading. Required if the asset has a meter.'),
  condition: conditionSchema,
  note: optional(reasonSchema, 'Anything that was noticed.'),
};

/**
 * Returns the enterprise's present delegates that are not in the asset's state yet. The event lists them, because later
 * steps, such as the bill, do not look up the enterprise but must know who acts for it.
 */
export function listNewDelegates(
  { delegates }: Asset,
  { enterpriseId, mandates }: RegisteredEnterprise,
  now: Instant,
): PersonId[] {
  const delegateIds = [...mandates.values()]
    .filter((mandate) => isMandateInForce(mandate, now))
    .map(({ personId }) => personId);
  return uniq(delegateIds)
    .filter((person) => !delegates.get(enterpriseId)?.has(person))
    .sort();
}

/** Starts a use. If the booking counted as a no-show because the hand-over was recorded late, its fee is waived. */
export const RecordHandOver = assetCommand({
  type: 'RecordHandOver',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator who does not act for the enterprise hands the asset over to it. If the hand-over was in time according to `occurredAt` but is recorded late, the no-show becomes a use again, unless somebody else has taken the slot. One person is enough: the tariff sets the price, and the member can dispute it.',
  fields: handOverAndReturnFields,
  lookups: withEnterprise,
  rules: [...decidesForOthers, isNotErased, isConfirmed, canBeUsed, isTimeForHandOver, fitsTheMeter],
  decide: ({ id, now, occurredAt, data }, asset, { enterprise }: MemberLookups) => {
    const newDelegates = listNewDelegates(asset, requireExisting(enterprise.state), now);
    const booking = getOrThrow(asset.bookings, data.bookingId);
    const readingField = data.reading === undefined ? {} : { readingId: newReadingId(id) };
    const delegatesField = newDelegates.length > 0 ? { otherDelegateIds: newDelegates } : {};
    const handedOver: SharedAssetEvent = {
      type: 'AssetHandedOver',
      data: { ...data, ...readingField, at: occurredAt, ...delegatesField },
    };
    const waiverEvents = feeWaivedEvents(asset, booking, 'HANDED_OVER_IN_TIME');
    return accept(...waiverEvents, ...withDueMaintenance(asset, [handedOver], now));
  },
});
