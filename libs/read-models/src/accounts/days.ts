// Turns accounting dates into days in the association's time zone. Statements are sorted by these days and not by the
// exact time. A payment that is entered for today is dated at the day's first moment, and would otherwise come before
// this morning's bill.
import { advanceTime, type AssociationEvent } from '@jointly/domain';
import { localDay, type Instant } from '@jointly/kernel';
import { wholeAssociation, type Recorded } from '@jointly/projections';
import type { AccountTables } from './tables';

/** Notes the association's time zone, and when it was closed. */
export function noteCalendar(event: Recorded<AssociationEvent>, { timeZones }: AccountTables): void {
  if (event.type === 'AssociationFounded') timeZones.put(wholeAssociation, { timeZone: event.data.timeZone });
  if (['AssociationClosed', 'AssociationReopened', 'ErasureRecordAccepted'].includes(event.type))
    timeZones.update(wholeAssociation, { time: advanceTime(timeZones.getOrThrow(wholeAssociation).time, event) });
}

/** The day, such as "2026-12-31". */
export const accountingDay = (at: Instant, { timeZones }: AccountTables): string =>
  localDay(at, timeZones.getOrThrow(wholeAssociation).timeZone);
