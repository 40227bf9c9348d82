// A custodian takes the asset back, and the use is billed.
import { accept, daysAfter, type Command } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withEnterprise } from '../../../../framework/lookups';
import { billEvents, useRefusal } from '../../rules/billing';
import type { RecordedSharedAssetEvent } from '../../events';
import { stateAfter, withPromotions } from '../../rules/freeing';
import { fitsTheMeter } from '../../rules/meter';
import { isNotBefore } from '../../../../joint-action/in-order';
import { refusal } from '../../refusals';
import { decidesForOthers, onBooking, type AssetRule } from '../../rules/asset';
import type { Slot } from '../../events/schemas';
import type { Asset, Booking } from '../../state/asset';
import { minutesBetween } from '../../rules/tariffs';
import { eventsIfMaintenanceIsDue } from '../../rules/upkeep';
import { listUsesInTheWay } from '../../state/pieces';
import { requireUsage } from '../../state/usage';
import { assetCommand } from '../asset-command';
import { handOverAndReturnFields, newReadingId } from './hand-over';
import type { FieldValues } from '../../../../framework/schemas';

type Return = FieldValues<typeof handOverAndReturnFields>;

const isInUse = onBooking(({ status }) => (status === 'IN_USE' ? undefined : refusal('NOT_IN_USE', { status })));

const wasHandedOver: AssetRule<Return> = isNotBefore(
  ({ bookings }, { bookingId }) => requireUsage(getOrThrow(bookings, bookingId)).handedOverAt,
);

/** A use that is recorded late must have ended before the next one needed its pieces. */
const isBackBeforeTheNext = onBooking((booking, asset, { occurredAt: end }) => {
  const start = requireUsage(booking).handedOverAt;
  const nextUse = listUsesInTheWay(asset, booking, { start, end }).find((use) => use.start > start);
  return (
    nextUse &&
    refusal('ASSET_IN_HAND', {
      instead: `It was handed over to them at ${requireUsage(nextUse).handedOverAt}. Correct the time.`,
      field: 'occurredAt',
    })
  );
});

export const minutesOfUse = (booking: Booking, { start, end }: Slot) => ({
  usedMinutes: minutesBetween(start, end),
  lateMinutes: minutesBetween(booking.end, end),
});

type Returned = { readonly type: 'AssetReturned'; readonly data: RecordedSharedAssetEvent<'AssetReturned'>['data'] };

function returnedEvent(asset: Asset, { id, occurredAt: at, data }: Command<Return>): Returned {
  const booking = getOrThrow(asset.bookings, data.bookingId);
  const readingId = data.reading !== undefined && { readingId: newReadingId(id) };
  const times = {
    ...minutesOfUse(booking, { start: requireUsage(booking).handedOverAt, end: at }),
    reviewEndsAt: daysAfter(at, asset.rules.reviewDays),
  };
  return { type: 'AssetReturned', data: { ...data, ...readingId, ...times, at } };
}

/** The use must not cost more than the largest possible amount. A wrong meter reading can lead to such a cost. */
const isPlausible: AssetRule<Return> = (asset, command) => {
  const assetAfter = stateAfter(asset, [returnedEvent(asset, command)], command.now);
  return useRefusal(assetAfter, getOrThrow(assetAfter.bookings, command.data.bookingId));
};

/** Ends a use. It is billed after the days in which readings can be corrected, or at once if those are over. */
export const RecordReturn = assetCommand({
  type: 'RecordReturn',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator who does not act for the enterprise takes the asset back, at `occurredAt`. One person is enough: the tariff sets the price, and the member can dispute it.',
  fields: handOverAndReturnFields,
  lookups: withEnterprise,
  rules: [...decidesForOthers, isInUse, wasHandedOver, isBackBeforeTheNext, fitsTheMeter, isPlausible],
  decide: (command, asset) => {
    const { now } = command;
    const event = returnedEvent(asset, command);
    const assetAfter = stateAfter(asset, [event], now);
    const use = getOrThrow(assetAfter.bookings, event.data.bookingId);
    const bill = event.data.reviewEndsAt <= now ? billEvents(assetAfter, use, now) : [];
    return accept(...withPromotions(asset, [event, ...bill, ...eventsIfMaintenanceIsDue(assetAfter, now)], now));
  },
});
