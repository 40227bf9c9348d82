// Explains why an asset can't be booked for a time.
import { daysAfter, Decimal, inputRefusal, type Instant, type Refusal } from '@jointly/kernel';
import { amountRefusal, inMinor } from '../../../joint-action/amounts';
import { minutesOf, pieceMinutesOf } from '../state/bookings';
import { blocksWithin } from '../state/calendar';
import { countPiecesAt, hasPieces, areTooFewLeft, piecesOf } from '../state/pieces';
import { calculateBookingHorizon, isOutOfService, isTaken, nextFreeSlots } from './free-times';
import { slotText } from './local-time';
import { fitsOpeningHours, isOpenAt } from './opening-hours';
import { countFreePieces } from './pause';
import { refusal } from '../refusals';
import type { Demand, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';

/** The refusal if the asset's rules or its calendar don't allow this time, with free times to choose instead. */
export function slotRefusal(asset: Asset, wanted: Demand & OfEnterprise, now: Instant): Refusal | undefined {
  const firstRefusal = basicSlotRefusal(asset, wanted, now);
  return firstRefusal?.code === slotTaken.code ? takenRefusal(asset, wanted, now) : firstRefusal;
}

interface OfEnterprise {
  /** The enterprise that asks; absent if it is no booking. */
  readonly enterpriseId?: string;
}

/** Like `slotRefusal`, but without a search for free times. For callers that check many slots. */
export function basicSlotRefusal(asset: Asset, slot: Demand, now: Instant): Refusal | undefined {
  const firstRefusal = boundsRefusal(asset, slot, now) ?? unavailableRefusal(asset, now);
  if (firstRefusal) return firstRefusal;
  return isTaken(asset, slot) ? slotTaken : undefined;
}

const joinWaitlist = 'Join the waitlist for it.';
const slotTaken = refusal('SLOT_TAKEN', { instead: joinWaitlist });

/** The refusal for a time that can't be booked even if it is free. */
export function boundsRefusal(asset: Asset, slot: Demand, now: Instant): Refusal | undefined {
  const { minimumMinutes, maximumMinutes } = asset.rules;
  const minutes = minutesOf(slot);
  const firstRefusal = spanRefusal(asset, slot, now);
  if (firstRefusal) return firstRefusal;
  if (minutes < minimumMinutes) return refusal('TOO_SHORT', { minutes: minimumMinutes });
  if (minutes > maximumMinutes) return refusal('TOO_LONG', { most: `${maximumMinutes} minutes` });
  if (!fitsOpeningHours(asset, slot)) return refusal('OUTSIDE_OPENING_HOURS', { timeZone: asset.timeZone });
  return piecesRefusal(asset, slot);
}

/** The pieces must exist, and no tariff may price them above the largest amount. */
export function piecesRefusal(asset: Asset, wanted: Demand): Refusal | undefined {
  if (piecesOf(wanted) === 1) return undefined;
  const count = countPiecesAt(asset, wanted.start);
  if (piecesOf(wanted) > count) return inputRefusal('pieces', `must be at most ${count}`);
  const prices = asset.tariffs.toArray().flatMap(({ member, nonMember }) => [member.amount, nonMember.amount]);
  const units = Math.max(piecesOf(wanted), pieceMinutesOf(wanted) / 60);
  return amountRefusal(inMinor(Decimal.max(0, ...prices).times(units), asset.currency), 'pieces');
}

/** A booking must begin and end at whole minutes, in the future and not too far ahead. */
function spanRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const firstRefusal = timeRefusal(slot, now);
  if (firstRefusal) return firstRefusal;
  return isTooFar(asset, slot, now) ? refusal('TOO_FAR_AHEAD', { days: asset.rules.horizonDays }) : undefined;
}

/**
 * Whether the start is beyond the horizon. The first comparison only saves time: two days or more before the horizon,
 * the time zone can't change the answer.
 */
const isTooFar = (asset: Asset, { start }: Slot, now: Instant): boolean =>
  start > daysAfter(now, asset.rules.horizonDays - 2) && start > calculateBookingHorizon(asset, now);

function timeRefusal({ start, end }: Slot, now: Instant): Refusal | undefined {
  if (!isOnTheMinute(start)) return refusal('NOT_ON_THE_MINUTE', { field: 'start' });
  if (!isOnTheMinute(end)) return refusal('NOT_ON_THE_MINUTE', { field: 'end' });
  if (end <= start) return refusal('ENDS_BEFORE_IT_STARTS', { start });
  return start < now ? refusal('IN_THE_PAST') : undefined;
}

/**
 * Returns a refusal if a booking can't be shortened to `part`. The access rules allowed the whole booked time. But a
 * booking overnight includes hours in which nobody can fetch or return the asset.
 */
export function partRefusal(asset: Asset, booked: Demand, part: Demand, now: Instant): Refusal | undefined {
  const { rules, timeZone } = asset;
  const firstRefusal = timeRefusal(part, now);
  if (firstRefusal) return firstRefusal;
  const isWithin = part.start >= booked.start && part.end <= booked.end;
  if (!isWithin || pieceMinutesOf(part) === pieceMinutesOf(booked))
    return refusal('NOT_A_SHORTER_PART', { booked: slotText(booked, timeZone) });
  const newTimes = [part.start, part.end].filter((time) => time !== booked.start && time !== booked.end);
  if (rules.canBeKeptOvernight && !newTimes.every((time) => isOpenAt(asset, time)))
    return refusal('OUTSIDE_OPENING_HOURS', { timeZone });
  return minutesOf(part) < rules.minimumMinutes ? refusal('TOO_SHORT', { minutes: rules.minimumMinutes }) : undefined;
}

export const isOnTheMinute = (at: Instant): boolean => at.endsWith(':00.000Z');

/** The most days that a joint run can occupy the asset. */
const longestBlockDays = 92;
const minutesPerDay = 1440;

/**
 * The refusal if no joint run, in which several members use the asset together, can take place at this time. Runs must
 * fit the calendar, but the rules for bookings do not apply.
 */
export function runRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const firstRefusal = spanRefusal(asset, slot, now);
  if (firstRefusal) return firstRefusal;
  if (minutesOf(slot) > longestBlockDays * minutesPerDay)
    return refusal('TOO_LONG', { most: `${longestBlockDays} days` });
  const run = { ...slot, pieces: piecesOf(asset.rules) };
  return unavailableRefusal(asset, now) ?? (isTaken(asset, run) ? takenRefusal(asset, run, now) : undefined);
}

/** The refusal if nothing can be booked at present. */
export function unavailableRefusal(asset: Asset, now: Instant): Refusal | undefined {
  if (asset.plan?.due) return refusal('MAINTENANCE_DUE');
  if (!isOutOfService(asset, now)) return undefined;
  return refusal('OUT_OF_SERVICE', { instead: 'The end is not known. Join the waitlist.' });
}

/** The refusal for a time that is taken. It names free times to choose instead. */
function takenRefusal(asset: Asset, wanted: Demand & OfEnterprise, now: Instant): Refusal {
  const blocks = blocksWithin(asset.calendar, wanted);
  if (!areTooFewLeft(asset, wanted, blocks))
    return refusal('SLOT_IN_PAUSE', { minutes: asset.rules.pauseMinutes ?? 0 });
  const slotTexts = nextFreeSlots(asset, wanted, now).map((next) => slotText(next, asset.timeZone));
  const suggestion = slotTexts.length > 0 ? `Free next: ${slotTexts.join(', ')} (${asset.timeZone}).` : undefined;
  if (hasPieces(asset)) {
    const left = `${countFreePieces(asset, wanted) || 'None'} of ${asset.rules.pieces} left.`;
    return refusal('SLOT_TAKEN', { instead: `${left} ${suggestion ?? joinWaitlist}` });
  }
  const isTakenBySameEnterprise = blocks.some(
    ({ id }) => wanted.enterpriseId !== undefined && asset.bookings.get(id)?.enterpriseId === wanted.enterpriseId,
  );
  if (isTakenBySameEnterprise)
    return refusal('SLOT_IS_YOURS', { instead: suggestion ?? 'Release that booking first, or choose another time.' });
  return suggestion ? refusal('SLOT_TAKEN', { instead: suggestion }) : slotTaken;
}
