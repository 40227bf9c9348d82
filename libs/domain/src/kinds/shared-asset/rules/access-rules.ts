// Checks that the access rules of an asset don’t contradict each other.
import { sumBy } from 'es-toolkit';
import { ifSet, inputRefusal, type Instant, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { refusal } from '../refusals';
import type { AccessRules, Opening } from '../events/schemas';
import type { Asset } from '../state/asset';
import { findBookingBlock, isUpcoming } from '../state/bookings';
import { countPeak, listUsesInHand, piecesOf } from '../state/pieces';

const contradiction = (message: string, field: string): Refusal =>
  refusal('ACCESS_RULES_CONTRADICT', { how: message, field: `rules.${field}` });

/** Older programs don't know these rules, so a change that leaves them out keeps them. */
export const withKeptRules = (
  rules: AccessRules,
  { canBeKeptOvernight, pauseMinutes, pieces }: AccessRules,
): AccessRules => ({
  ...ifSet({ canBeKeptOvernight, pauseMinutes, pieces }),
  ...rules,
});

/** A meter belongs to one machine. */
export const meterRefusal = (meterUnit: string | undefined, rules: AccessRules, field: string): Refusal | undefined =>
  meterUnit !== undefined && piecesOf(rules) > 1
    ? inputRefusal(field, 'must be left out, since equipment has either a meter or several pieces')
    : undefined;

/** The most pieces that are out now, or booked for the same time from now on. */
export function countNeededPieces(asset: Asset, now: Instant): number {
  const blocks = [...asset.bookings.values()].flatMap((booking) => findBookingBlock(booking) ?? []);
  const booked = countPeak(blocks.filter(({ end }) => end > now));
  // A booking that has begun needs its pieces beside those that are overdue.
  const waiting = [...asset.bookings.values()].filter((booking) => isUpcoming(booking) && booking.start <= now);
  return Math.max(booked, sumBy([...listUsesInHand(asset), ...waiting], piecesOf));
}

/** Returns a refusal if the rules would let nobody book, or if their opening hours are invalid. */
export function accessRulesRefusal(rules: AccessRules): Refusal | undefined {
  const { minimumMinutes, maximumMinutes, quota, openingHours } = rules;
  if (minimumMinutes > maximumMinutes)
    return contradiction('The shortest booking is longer than the longest one. Correct one of them.', 'minimumMinutes');
  if (quota && quota.minutes < minimumMinutes)
    return contradiction(
      'The quota is smaller than the shortest booking, so nobody could book. Raise the quota.',
      'quota.minutes',
    );
  return findFirstRefusal(openingHours, (opening, index) => openingRefusal(rules, opening, index));
}

/**
 * Returns a refusal if these opening hours don't end after they begin, or overlap earlier ones in the list. Times of
 * day, such as "08:00", can be compared as text.
 */
function openingRefusal({ openingHours }: AccessRules, { weekday, start, end }: Opening, index: number) {
  const field = `openingHours.${index}`;
  if (start >= end)
    return contradiction('Opening hours have to end after they begin. Split hours that pass midnight.', field);
  const overlaps = openingHours
    .slice(0, index)
    .some((earlier) => earlier.weekday === weekday && earlier.start < end && start < earlier.end);
  return overlaps ? contradiction(`Two opening hours overlap on ${weekday}. Join them.`, field) : undefined;
}
