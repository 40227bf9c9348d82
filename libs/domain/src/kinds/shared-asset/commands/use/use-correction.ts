// Corrects when an asset was handed over and returned, also after the use was billed.
import { sortBy } from 'es-toolkit';
import { accept, earliest, type Instant, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withSameFigures } from '../../../../framework/replacing';
import { notInOwnMatter } from '../../../../joint-action/another-person';
import { isPast } from '../../../../joint-action/baseline';
import { timesOfUse, type RecordedSharedAssetEvent, type SharedAssetEvent } from '../../events';
import { bookingIdField, type Slot } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isOwnBooking, type AssetRule, type OfBooking } from '../../rules/asset';
import { billEvents } from '../../rules/billing';
import { stateAfter } from '../../rules/freeing';
import { useIsOver } from '../../rules/past-uses';
import type { Asset, Booking } from '../../state/asset';
import { bookingIds, firstHandOver } from '../../state/bookings';
import { blocksWithin, overlap } from '../../state/calendar';
import { areTooFewLeft, wasHeldByOthers } from '../../state/pieces';
import { requireReturnTime, requireUsage } from '../../state/usage';
import { memberAssetCommand } from '../asset-command';
import { minutesOfUse } from './return';

/** People enter whole minutes. So the recorded time is kept if the entered one is in the same minute. */
const keepIfSameMinute = (entered: Instant, recorded: Instant): Instant =>
  toMinute(entered) === toMinute(recorded) ? recorded : entered;

const toMinute = (time: Instant): string => time.slice(0, 'YYYY-MM-DDTHH:MM'.length);

/** Returns the start and the end that a finished use has after it is corrected with the entered times. */
export const correctedUse = (booking: Booking, { start, end }: Slot): Slot => ({
  start: keepIfSameMinute(start, requireUsage(booking).handedOverAt),
  end: keepIfSameMinute(end, requireReturnTime(booking)),
});

/**
 * The corrected times must differ from the recorded ones, and nobody else may have had the pieces between them. A
 * downtime is no obstacle, since the asset may have broken down during the use.
 */
const timesArePossible: AssetRule<Slot & OfBooking> = (asset, { data }) => {
  const booking = getOrThrow(asset.bookings, data.bookingId);
  const use = correctedUse(booking, data);
  const { handedOverAt, returnedAt } = requireUsage(booking);
  if (use.start === handedOverAt && use.end === returnedAt) return refusal('NOTHING_TO_CORRECT', { field: 'end' });
  if (use.end < use.start) return refusal('ENDS_BEFORE_IT_STARTS', { start: use.start });
  if (use.start < firstHandOver(booking)) return refusal('TOO_EARLY', { start: booking.start, field: 'start' });
  // The time that the booking would occupy in the calendar after the correction.
  const bookedTime = booking.isFromLogbook ? use : booking;
  const occupiedTime = { start: earliest(use.start, bookedTime.start), end: earliest(use.end, bookedTime.end) };
  const others = blocksWithin(asset.calendar, occupiedTime).filter(
    ({ id, of: blockKind }) => id !== booking.bookingId && blockKind !== 'DOWNTIME',
  );
  const wasOccupied =
    areTooFewLeft(asset, { ...booking, ...occupiedTime }, others) || wasHeldByOthers(asset, booking, use);
  return wasOccupied ? refusal('ASSET_IN_HAND', { instead: 'Check the times.', field: 'end' }) : undefined;
};

type Corrected = RecordedSharedAssetEvent<'UseCorrected'>['data'];
type Correction = Omit<Corrected, 'usedMinutes' | 'lateMinutes' | 'consent'> & Partial<Pick<Corrected, 'consent'>>;

/**
 * Returns the event with the corrected times and, if the use was billed, the new bill. A correction has a `consent` if
 * it comes from the enterprise's signed paper, and none if it comes from the logbook.
 */
export function useCorrectionEvents(asset: Asset, data: Correction, now: Instant): SharedAssetEvent[] {
  const booking = getOrThrow(asset.bookings, data.bookingId);
  const use = correctedUse(booking, data);
  const { consent, ...ids } = data;
  // A use from the logbook has no booked time of its own, so it is never late.
  const bookedTime = booking.isFromLogbook ? { ...booking, ...use } : booking;
  const times = { ...ids, ...use, ...minutesOfUse(bookedTime, use) };
  const event: SharedAssetEvent = consent
    ? { type: 'UseCorrected', data: { ...times, consent } }
    : { type: 'UseCorrectedFromLogbook', data: times };
  const assetAfter = stateAfter(asset, [event], now);
  const correctedBooking = getOrThrow(assetAfter.bookings, data.bookingId);
  const bill = correctedBooking.bill ? billEvents(assetAfter, correctedBooking, now) : [];
  return [event, ...bill, ...waitingTimeEvents(asset, assetAfter, use, now)];
}

/** Nobody pays for waiting for the previous user. So a use is billed again if the correction shows that it waited. */
function waitingTimeEvents(asset: Asset, assetAfter: Asset, correctedTime: Slot, now: Instant): SharedAssetEvent[] {
  const hadToWait = (state: Asset, use: Booking) =>
    wasHeldByOthers(state, use, { start: use.start, end: requireUsage(use).handedOverAt });
  const lateUses = [...assetAfter.bookings.values()].filter(
    (use) => use.bill && use.start < requireUsage(use).handedOverAt && overlap(use, correctedTime),
  );
  return sortBy(lateUses, ['start'])
    .filter((use) => hadToWait(assetAfter, use) && !hadToWait(asset, use))
    .flatMap((use) => billEvents(assetAfter, use, now));
}

/** Corrects the times of a use. The difference to the earlier bill is charged or refunded. */
export const CorrectUse = memberAssetCommand({
  type: 'CorrectUse',
  description:
    'A coordinator corrects when an asset was handed over and returned, with a signed paper as evidence. Once another person who does not act for the enterprise has confirmed it, a use that was billed is billed again.',
  fields: { ...bookingIdField, ...timesOfUse },
  mandate: 'BOOK',
  // The correction is recorded from a signed paper, and waits until another person confirms it.
  binds: true,
  // An earlier correction of the same booking is rejected, if it still waits.
  replacesUnconfirmed: 'SAME_MATTER',
  // The enterprise can't send this itself. A coordinator who does not act for the enterprise sends it.
  witnesses: ['COORDINATOR'],
  rules: [notInOwnMatter, isOwnBooking, useIsOver, isPast('end'), timesArePossible],
  allowedWhenClosed: true,
  replacesWaiting: withSameFigures,
  decide: ({ now, data }, asset) => accept(...useCorrectionEvents(asset, data, now)),
});

/** A use as it is recorded, and its bill after a correction that waits for another person. */
export interface CorrectedUse extends Slot {
  readonly amount: Money | null;
  readonly correctedAmount: Money | null;
}

/**
 * Returns the use that a waiting correction would change. `wordId` is the id under which the correction was recorded
 * from a signed paper. The result is undefined if no such correction waits.
 */
export function findUseToCorrect(asset: Asset, wordId: string, now: Instant): CorrectedUse | undefined {
  const waitingCommand = asset.words.get(wordId);
  if (waitingCommand?.command !== CorrectUse.type) return undefined;
  // `said` is the input of the waiting command.
  const correction = waitingCommand.said as unknown as Correction;
  const booking = asset.bookings.get(correction.bookingId);
  if (!booking?.usage) return undefined;
  const start = booking.usage.handedOverAt;
  const end = requireReturnTime(booking);
  const correctedAmount = quoteCorrectedTimes(asset, booking, correction, now) ?? null;
  return { start, end, amount: booking.bill?.amount ?? null, correctedAmount };
}

/** Returns what the use would be billed with these times, or undefined if it is not billed yet. */
export function quoteCorrectedTimes(asset: Asset, use: Booking, { start, end }: Slot, now: Instant): Money | undefined {
  const events = useCorrectionEvents(asset, { ...bookingIds(asset, use), start, end }, now);
  return getOrThrow(stateAfter(asset, events, now).bookings, use.bookingId).bill?.amount;
}
