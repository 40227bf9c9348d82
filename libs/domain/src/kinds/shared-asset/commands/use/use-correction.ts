// Corrects when an asset was handed over and returned, also after the use was billed.
import { accept, earliest, type Instant, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { notInOwnMatter } from '../../../../joint-action/another-person';
import { isPast } from '../../../../joint-action/baseline';
import { timesOfUse, type RecordedSharedAssetEvent, type SharedAssetEvent } from '../../events';
import { bookingIdField, type Slot } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isOwnBooking, type AssetRule, type OfBooking } from '../../rules/asset';
import { billEvents } from '../../rules/billing';
import { findOtherUse } from '../../rules/excuses';
import { stateAfter } from '../../rules/freeing';
import { useIsOver } from '../../rules/past-uses';
import type { Asset, Booking } from '../../state/asset';
import { bookingIds, firstHandOver } from '../../state/bookings';
import { blocksWithin } from '../../state/calendar';
import { requireReturnTime, requireUsage } from '../../state/usage';
import { memberAssetCommand } from '../asset-command';
import { minutesOfUse } from './return';

/** People enter whole minutes. So the recorded time is kept if the entered one is in the same minute. */
const keepIfSameMinute = (entered: Instant, recorded: Instant): Instant =>
  toMinute(entered) === toMinute(recorded) ? recorded : entered;

const toMinute = (time: Instant): string => time.slice(0, 'YYYY-MM-DDTHH:MM'.length);

/** The times of a use that is over, after a correction with these times. */
export const correctedUse = (booking: Booking, { start, end }: Slot): Slot => ({
  start: keepIfSameMinute(start, requireUsage(booking).handedOverAt),
  end: keepIfSameMinute(end, requireReturnTime(booking)),
});

/** Nobody else may have had the asset in this time. It may have broken down during the use. */
const timesArePossible: AssetRule<Slot & OfBooking> = (asset, { data }) => {
  const booking = getOrThrow(asset.bookings, data.bookingId);
  const use = correctedUse(booking, data);
  if (use.start === requireUsage(booking).handedOverAt && use.end === requireUsage(booking).returnedAt)
    return refusal('NOTHING_TO_CORRECT', { field: 'end' });
  if (use.end < use.start) return refusal('ENDS_BEFORE_IT_STARTS', { start: use.start });
  if (use.start < firstHandOver(booking)) return refusal('TOO_EARLY', { start: booking.start, field: 'start' });
  // The time that the booking would occupy in the calendar after the correction.
  const booked = booking.isFromLogbook ? use : booking;
  const taken = { start: earliest(use.start, booked.start), end: earliest(use.end, booked.end) };
  const isTaken = blocksWithin(asset.calendar, taken).some(
    ({ id, of: blockKind }) => id !== booking.bookingId && blockKind !== 'DOWNTIME',
  );
  return isTaken || findOtherUse(asset, booking, use)
    ? refusal('ASSET_IN_HAND', { instead: 'Check the times.', field: 'end' })
    : undefined;
};

type Corrected = RecordedSharedAssetEvent<'UseCorrected'>['data'];
type Correction = Omit<Corrected, 'usedMinutes' | 'lateMinutes' | 'consent'> & Partial<Pick<Corrected, 'consent'>>;

/** The right times and, if the use was billed, the new bill. */
export function useCorrectionEvents(asset: Asset, data: Correction, now: Instant): SharedAssetEvent[] {
  const booking = getOrThrow(asset.bookings, data.bookingId);
  const use = correctedUse(booking, data);
  const { consent, ...ids } = data;
  // A use from the logbook has no booked time of its own, so it is never late.
  const booked = booking.isFromLogbook ? { ...booking, ...use } : booking;
  const times = { ...ids, ...use, ...minutesOfUse(booked, use) };
  const event: SharedAssetEvent = consent
    ? { type: 'UseCorrected', data: { ...times, consent } }
    : { type: 'UseCorrectedFromLogbook', data: times };
  const after = stateAfter(asset, [event], now);
  const corrected = getOrThrow(after.bookings, data.bookingId);
  return [event, ...(corrected.bill ? billEvents(after, corrected, now) : [])];
}

/** The difference to the earlier bill is charged or given back. */
export const CorrectUse = memberAssetCommand({
  type: 'CorrectUse',
  description:
    'A coordinator corrects when an asset was handed over and returned, with a signed paper as evidence. Once another person who does not act for the enterprise has confirmed it, a use that was billed is billed again.',
  fields: { ...bookingIdField, ...timesOfUse },
  mandate: 'BOOK',
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  witnesses: ['COORDINATOR'],
  rules: [notInOwnMatter, isOwnBooking, useIsOver, isPast('end'), timesArePossible],
  allowedWhenClosed: true,
  decide: ({ now, data }, asset) => accept(...useCorrectionEvents(asset, data, now)),
});

/** A use as it is recorded, and its bill after a correction that waits for another person. */
export interface CorrectedUse extends Slot {
  readonly amount: Money | null;
  readonly correctedAmount: Money | null;
}

/** The use that a correction changes. `wordId` names the correction; undefined if none with this id waits. */
export function findUseToCorrect(asset: Asset, wordId: string, now: Instant): CorrectedUse | undefined {
  const paper = asset.words.get(wordId);
  if (paper?.command !== CorrectUse.type) return undefined;
  const correction = paper.said as unknown as Correction;
  const booking = asset.bookings.get(correction.bookingId);
  if (!booking?.usage) return undefined;
  const start = booking.usage.handedOverAt;
  const end = requireReturnTime(booking);
  const correctedAmount = quoteCorrectedTimes(asset, booking, correction, now) ?? null;
  return { start, end, amount: booking.bill?.amount ?? null, correctedAmount };
}

/** The bill of a use with these times. Undefined if it is not billed yet. */
export function quoteCorrectedTimes(asset: Asset, use: Booking, { start, end }: Slot, now: Instant): Money | undefined {
  const events = useCorrectionEvents(asset, { ...bookingIds(asset, use), start, end }, now);
  return getOrThrow(stateAfter(asset, events, now).bookings, use.bookingId).bill?.amount;
}
