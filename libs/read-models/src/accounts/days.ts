// Turns accounting dates into days in the association's time zone. Statements are sorted by these days and not by the
// exact time. A payment that is entered for today is dated at the day's first moment, and would otherwise come before
// this morning's bill.
import type { AssociationEvent } from '@jointly/domain';
import { getOrAdd, type Instant } from '@jointly/kernel';
import { wholeAssociation, type Recorded } from '@jointly/projections';
import type { AccountTables } from './tables';

export function noteTimeZone(event: Recorded<AssociationEvent>, { timeZones }: AccountTables): void {
  if (event.type === 'AssociationFounded') timeZones.put(wholeAssociation, { timeZone: event.data.timeZone });
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** The day, such as "2026-12-31". */
export function localDay(at: Instant, { timeZones }: AccountTables): string {
  const { timeZone } = timeZones.getOrThrow(wholeAssociation);
  // Swedish writes days as ISO 8601 does.
  const format = getOrAdd(formats, timeZone, () => new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short' }));
  return format.format(Date.parse(at));
}
