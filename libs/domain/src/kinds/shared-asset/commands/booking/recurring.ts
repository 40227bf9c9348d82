// An enterprise books the same time every day, week or month.
import { accept, ifSet, defineIdKind, type Command, refuse } from '@jointly/kernel';
import type { MemberLookups } from '../../../../authority';
import { mayBook, quotaRefusal, type BookingRequest } from '../../rules/booking-terms';
import type { SharedAssetEvent } from '../../events';
import { stateAfter } from '../../rules/freeing';
import { slotText } from '../../rules/local-time';
import { listOccurrences } from '../../rules/recurrence';
import { refusal } from '../../refusals';
import { isCommissioned, type AssetRule } from '../../rules/asset';
import { occurrenceLimit, recurrenceFields, type Recurrence, type Slot } from '../../events/schemas';
import { calculateBookingHorizon } from '../../rules/free-times';
import { basicSlotRefusal, piecesRefusal } from '../../rules/slots';
import { piecesOf } from '../../state/pieces';
import type { Asset } from '../../state/asset';
import { onConflictSchema } from '../../events/enums';
import { memberAssetCommand } from '../asset-command';
import { newBookingEvents, newBookingId, slotOf, requestFields } from './booking';
import type { FieldValues } from '../../../../framework/schemas';

/** The id of the series that this command asks for. */
export const newSeriesId = defineIdKind('series');

/** The input of a series. `start` and `end` are those of the first booking. The other bookings have the same length. */
const seriesFields = {
  ...requestFields,
  ...recurrenceFields,
  onConflict: onConflictSchema,
};
type SeriesCommand = Command<BookingRequest & FieldValues<typeof seriesFields>>;

/** The series must begin and end within the time that can be booked ahead. */
const endsInTime: AssetRule<Slot & Recurrence> = (asset, command) => {
  const { horizonDays } = asset.rules;
  const horizon = calculateBookingHorizon(asset, command.now);
  const { start, lastAt = horizon } = command.data;
  if (start > horizon) return refusal('TOO_FAR_AHEAD', { days: horizonDays });
  if (lastAt > horizon) return refusal('TOO_FAR_AHEAD', { days: horizonDays, field: 'lastAt' });
  return lastAt < start ? refusal('ENDS_BEFORE_IT_STARTS', { start, field: 'lastAt' }) : undefined;
};

/** Requests all bookings of a series at once. Afterwards each is an ordinary booking. */
export const RequestRecurringBooking = memberAssetCommand({
  type: 'RequestRecurringBooking',
  description:
    'An enterprise books a slot every day, week or month. Each occurrence that is not available is named. It takes two people unless the member’s own delegate does it.',
  fields: seriesFields,
  mandate: 'BOOK',
  // If it is recorded from a signed paper, another person has to confirm it.
  binds: true,
  rules: [isCommissioned, mayBook, endsInTime, (asset, { data }) => piecesRefusal(asset, data)],
  decide: (command, asset, known) => {
    const { lastAt = calculateBookingHorizon(asset, command.now), onConflict } = command.data;
    const slots = listOccurrences({ ...command.data, lastAt }, asset.timeZone, maxBookingsPerAppend(command.data));
    // `listOccurrences` returns a refusal, which has a `code`, if the series has too many bookings.
    if ('code' in slots) return refuse(slots);
    const plannedSeries = planSeries(command, asset, slots, known);
    const { skipped, booked } = plannedSeries;
    const which = describeSkipped(plannedSeries, asset.timeZone);
    if (onConflict === 'REFUSE' && skipped.length > 0)
      return refuse(refusal('SERIES_CONFLICTS', { skipped: skipped.length, all: slots.length, which }));
    if (booked.length === 0) return refuse(refusal('NO_OCCURRENCE_FREE', { which }));
    return accept(seriesRequestedEvent(command, asset, plannedSeries), ...booked.flat());
  },
});

/** A store accepts 900 KiB in one append. This leaves some room. */
const maxBytesPerAppend = 880_000;
const bytesPerBooking = 2_600;
const maxBytesPerSealedCharacter = 4;

/** Returns the most bookings that fit into one append. Each booking repeats the purpose, which is stored encrypted. */
function maxBookingsPerAppend({ purpose = '' }: SeriesCommand['data']): number {
  const bytesWithPurpose = bytesPerBooking + maxBytesPerSealedCharacter * purpose.length;
  return Math.min(occurrenceLimit, Math.floor(maxBytesPerAppend / bytesWithPurpose));
}

interface Skipped extends Slot {
  readonly code: string;
}

interface Series {
  /** The events of each booking. */
  readonly booked: readonly (readonly SharedAssetEvent[])[];
  readonly skipped: readonly Skipped[];
}

/**
 * Sorts the times of a series into those that can be booked and those that must be skipped. The times are checked one
 * after another, since each booking uses a part of the quota.
 * @param known the states of the association and of the enterprise
 */
function planSeries(command: SeriesCommand, asset: Asset, slots: readonly Slot[], known: MemberLookups): Series {
  const { data, id, now } = command;
  const booked: (readonly SharedAssetEvent[])[] = [];
  const skipped: Skipped[] = [];
  let assetAfter = asset;
  for (const [index, slot] of slots.entries()) {
    const wanted = { ...slot, pieces: piecesOf(data) };
    const skipRefusal =
      basicSlotRefusal(assetAfter, wanted, now) ?? quotaRefusal(assetAfter, data.enterpriseId, wanted);
    if (skipRefusal) skipped.push({ ...slot, code: skipRefusal.code });
    else {
      const terms = { bookingId: newBookingId(id, String(index)), slot: wanted, seriesId: newSeriesId(id) };
      const events = newBookingEvents(command, asset, terms, known);
      booked.push(events);
      assetAfter = stateAfter(assetAfter, events, now);
    }
  }
  return { booked, skipped };
}

function seriesRequestedEvent(
  { data, id }: SeriesCommand,
  { assetId, timeZone }: Asset,
  { booked, skipped }: Series,
): SharedAssetEvent {
  const { enterpriseId, every, interval, lastAt } = data;
  const recurrence = { every, ...(interval && { interval }), ...ifSet({ lastAt }) };
  const series = { seriesId: newSeriesId(id), ...recurrence, timeZone, first: slotOf(data) };
  return {
    type: 'RecurringBookingRequested',
    data: { assetId, enterpriseId, ...series, booked: booked.length, skipped: [...skipped] },
  };
}

const maxListedSlots = 10;

/** Returns a text that lists the first skipped times, each with its reason, and counts the rest. */
function describeSkipped({ skipped }: Series, timeZone: string): string {
  const slotTexts = skipped
    .slice(0, maxListedSlots)
    .map((slot) => `${slotText(slot, timeZone)} (${slot.code.toLowerCase().replaceAll('_', ' ')})`);
  const unlistedCount = skipped.length - slotTexts.length;
  return `${slotTexts.join(', ')}${unlistedCount > 0 ? ` and ${unlistedCount} more` : ''}`;
}
