import { Type, type Static } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { ifSet, named, nullable, described, type Decimal } from '@jointly/kernel';
import { computed, decimal, quotient, ratio, ratioShape, sixDigits } from '../figure';
import type { Period } from '../participation/membership';
import { intersection, countHours, mergePeriods, difference } from './spans';

/** A time of an asset with several pieces counts for each of them. Only such times can overlap. */
export type PeriodOfPieces = Period & { readonly pieces?: number };

/** How the time of a shared asset was used. */
export interface TimeOfAsset {
  /** When it can be used: its opening hours between commissioning and retirement. */
  readonly open: readonly PeriodOfPieces[];
  /** Planned maintenance, during which nobody expects to use it. */
  readonly maintenance: readonly Period[];
  /** Unplanned time out of service. */
  readonly downtime: readonly Period[];
  /** Time that was reserved by bookings and runs, whether or not it was used. */
  readonly booked: readonly PeriodOfPieces[];
  /** Uses from hand-over to return. */
  readonly uses: readonly (PeriodOfPieces & { readonly member: boolean })[];
  /** Joint runs that took place. They are included in `booked` too. */
  readonly runs: readonly PeriodOfPieces[];
  /** The number of bookings that began within the period, and how many of them nobody used. */
  readonly bookings: { readonly due: number; readonly missed: number };
}

export const utilisationShape = named(
  'Utilisation',
  'How an asset’s time was used. Hours are decimals with 6 digits, and count for each piece.',
  Type.Object({
    openHours: described(
      decimal,
      'Hours that it was open, from commissioning to retirement. With `canBeKeptOvernight`, all hours of use count.',
    ),
    scheduledHours: described(decimal, 'Open hours without planned maintenance.'),
    downtimeHours: described(decimal, 'Scheduled hours that it was out of service.'),
    availableHours: described(decimal, 'Scheduled hours without downtime.'),
    bookedHours: described(decimal, 'Hours that bookings and joint runs took, whether or not somebody came.'),
    usedHours: described(
      decimal,
      'Hours from hand-over to return without downtime, and of joint runs that took place.',
    ),
    usedByMembers: described(decimal, 'Used hours of members.'),
    usedByOthers: described(decimal, 'Used hours of others.'),
    usedByRuns: described(decimal, 'Used hours in joint runs.'),
    utilisation: nullable(
      decimal,
      'Used hours divided by available hours, with 6 digits. Hours of use outside opening hours count too, so late returns can make it larger than 1. Null if there were no available hours.',
    ),
    availability: nullable(
      decimal,
      'Available hours divided by scheduled hours, with 6 digits. Null if there were no scheduled hours.',
    ),
    noShows: described(ratioShape, 'Bookings that nobody used, of all bookings that began.'),
    formulaVersion: computed.formulaVersion,
  }),
);
export type Utilisation = Readonly<Static<typeof utilisationShape>>;

/** Counts the hours of all pieces within the period, without the times that are left out. */
function countPieceHours(times: readonly PeriodOfPieces[], period: Period, leftOut: readonly Period[]): Decimal {
  const gaps = mergePeriods(leftOut);
  const count = (merged: readonly Period[]) => countHours(difference(intersection(merged, [period]), gaps));
  const ofOnePiece = count(mergePeriods(times.filter(({ pieces }) => !pieces)));
  return times.reduce((sum, time) => (time.pieces ? sum.plus(count([time]).times(time.pieces)) : sum), ofOnePiece);
}

/**
 * Calculates how shared equipment was used in a period, as textbooks on equipment define it. Availability is the share
 * of the scheduled hours without downtime. Utilisation is the used hours divided by the available hours. With 100
 * scheduled hours, 20 of downtime and 40 of use, availability is 0.8 and utilisation is 0.5.
 */
export function utilisation(time: TimeOfAsset, period: Period): Utilisation {
  const count = (times: readonly PeriodOfPieces[], ...leftOut: Period[]) => countPieceHours(times, period, leftOut);
  // Unlike bookings, opening times that overlap concern the same pieces.
  const open = uniq(time.open.map(({ pieces }) => pieces)).flatMap((pieces) =>
    mergePeriods(time.open.filter((span) => span.pieces === pieces)).map((span) => ({ ...span, ...ifSet({ pieces }) })),
  );
  const scheduledHours = count(open, ...time.maintenance);
  const availableHours = count(open, ...time.maintenance, ...time.downtime);
  const downtimeHours = scheduledHours.minus(availableHours);
  const hoursByMembers = count(
    time.uses.filter((use) => use.member),
    ...time.downtime,
  );
  const hoursByOthers = count(
    time.uses.filter((use) => !use.member),
    ...time.downtime,
  );
  const hoursByRuns = count(time.runs);
  const usedHours = hoursByMembers.plus(hoursByOthers).plus(hoursByRuns);
  return {
    openHours: sixDigits(count(open)),
    scheduledHours: sixDigits(scheduledHours),
    downtimeHours: sixDigits(downtimeHours),
    availableHours: sixDigits(availableHours),
    bookedHours: sixDigits(count(time.booked)),
    usedHours: sixDigits(usedHours),
    usedByMembers: sixDigits(hoursByMembers),
    usedByOthers: sixDigits(hoursByOthers),
    usedByRuns: sixDigits(hoursByRuns),
    utilisation: quotient(usedHours, availableHours),
    availability: quotient(availableHours, scheduledHours),
    noShows: ratio(time.bookings.missed, time.bookings.due),
    formulaVersion: 2,
  };
}
