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

/** The postings of one billing or one list of payments mostly have the same date. */
let latest = { at: '', timeZone: '', day: '' };

/** The day, such as "2026-12-31". */
export function localDay(at: Instant, { timeZones }: AccountTables): string {
  const { timeZone } = timeZones.getOrThrow(wholeAssociation);
  if (latest.at === at && latest.timeZone === timeZone) return latest.day;
  // Swedish writes days as ISO 8601 does.
  const format = getOrAdd(formats, timeZone, () => new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short' }));
  latest = { at, timeZone, day: format.format(Date.parse(at)) };
  return latest.day;
}
