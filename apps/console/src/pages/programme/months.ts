import { Temporal } from 'temporal-polyfill';
import { lastMomentBefore } from '../../texts/moments';
import type { Visit } from '../../visit';

export const monthsBefore = ({ format }: Visit, at: string, months: number): string =>
  Temporal.Instant.from(at).toZonedDateTimeISO(format.timeZone).subtract({ months }).toInstant().toString();

/** "Feb". The API gives a month by the first moment after it. */
export const monthEndingAt = ({ format }: Visit, end: string): string => format.month(lastMomentBefore(end));
