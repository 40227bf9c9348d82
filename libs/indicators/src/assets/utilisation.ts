import { Type, type Static } from '@sinclair/typebox';
import { named, nullable, described } from '@jointly/kernel';
import { computed, decimal, quotient, ratio, ratioShape, sixDigits } from '../figure';
import type { Period } from '../participation/membership';
import { intersection, countHours, mergePeriods, difference } from './spans';

/** How the time of a shared asset was used. */
export interface TimeOfAsset {
  /** When it can be used: its opening hours between commissioning and retirement. */
  readonly open: readonly Period[];
  /** Planned maintenance, during which nobody expects to use it. */
  readonly maintenance: readonly Period[];
  /** Unplanned time out of service. */
  readonly downtime: readonly Period[];
  /** Time that was reserved by bookings and runs, whether or not it was used. */
  readonly booked: readonly Period[];
  /** Uses from hand-over to return. */
  readonly uses: readonly (Period & { readonly member: boolean })[];
  /** Joint runs that took place. They are included in `booked` too. */
  readonly runs: readonly Period[];
  /** The number of bookings that began within the period, and how many of them nobody used. */
  readonly bookings: { readonly due: number; readonly missed: number };
}

export const utilisationShape = named(
  'Utilisation',
  'How an asset’s time was used. Hours are decimals with 6 digits.',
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

/**
 * Calculates how shared equipment was used in a period, as textbooks on equipment define it. Availability is the share
 * of the scheduled hours without downtime. Utilisation is the used hours divided by the available hours. With 100
 * scheduled hours, 20 of downtime and 40 of use, availability is 0.8 and utilisation is 0.5.
 */
export function utilisation(time: TimeOfAsset, period: Period): Utilisation {
  const clipToPeriod = (periods: readonly Period[]) => intersection(mergePeriods(periods), [period]);
  const openTimes = clipToPeriod(time.open);
  const scheduledTimes = difference(openTimes, mergePeriods(time.maintenance));
  const scheduledHours = countHours(scheduledTimes);
  const downtimeHours = countHours(intersection(scheduledTimes, mergePeriods(time.downtime)));
  const availableHours = scheduledHours.minus(downtimeHours);
  const countUsedHours = (uses: readonly Period[]) =>
    countHours(difference(clipToPeriod(uses), mergePeriods(time.downtime)));
  const hoursByMembers = countUsedHours(time.uses.filter((use) => use.member));
  const hoursByOthers = countUsedHours(time.uses.filter((use) => !use.member));
  const hoursByRuns = countHours(clipToPeriod(time.runs));
  const usedHours = hoursByMembers.plus(hoursByOthers).plus(hoursByRuns);
  return {
    openHours: sixDigits(countHours(openTimes)),
    scheduledHours: sixDigits(scheduledHours),
    downtimeHours: sixDigits(downtimeHours),
    availableHours: sixDigits(availableHours),
    bookedHours: sixDigits(countHours(clipToPeriod(time.booked))),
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
