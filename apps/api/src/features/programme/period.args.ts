import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

/**
 * The period of a report, given by one of two pairs. `periodStartsAt` and `periodEndsAt` count things by when they
 * happened. `start` and `end` count things by when they were recorded.
 */
export class ReportPeriodArgs {
  @OptionalArg(DateTime, 'The start of the period. Things count by when they happened, with all that is known now.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'The end of that period, exclusive.')
  periodEndsAt?: Instant | null;

  @OptionalArg(DateTime, 'In place of `periodStartsAt`, to count things by when they were recorded.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'In place of `periodEndsAt`. What was recorded later does not count.')
  end?: Instant | null;
}

/** The last sentence in the descriptions of fields that show totals. */
export const nullIfHidden = 'Null if the viewer may not see totals of all members.';

/** The longest period of a chart. */
export const daysInTenYears = 3_660;

export const byQuarterDescription = 'The role PROGRAMME sends true to get its figures, which cover finished quarters.';

export const onlyWholeSumsDescription =
  'The role PROGRAMME sends true to get null for a saving that lacks a withheld quarter. Otherwise it gets the sum of the other quarters, or null if that would be too high.';

export interface SumArgs {
  readonly onlyWholeSums?: boolean | null | undefined;
}

export class ByQuarterArgs {
  @OptionalArg(Boolean, byQuarterDescription)
  byQuarter?: boolean | null;
}

/** A period whose start and end are both optional. */
export class AttendanceArgs extends ByQuarterArgs {
  @OptionalArg(DateTime, 'Its start. Absent for all before its end.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Its end, exclusive. Absent for all since its start.')
  end?: Instant | null;
}
