// Some findings gather the events of a local month or year. Their ids are made from the name of that period, and
// notes and links name these ids. Releases up to 0.6 took the period in UTC, and their ids must keep working.
// An event on 1 February 2026 at 01:00 in Nairobi is still in January in UTC. If it is the first of its series, the
// local February is named "2026-01". If January has taken that name, it is "2026-02".
import type { Instant } from '@jointly/kernel';
import { wholeAssociation } from '@jointly/projections';
import type { Tables } from '../tables';

/** The events of the installation itself have no association. */
export const readTimeZone = ({ associations }: Tables): string => associations.get(wholeAssociation)?.timeZone ?? 'UTC';

/**
 * Names the local month or year of an event, for the key of a finding. The name is the period of its first event in
 * UTC, unless a neighbouring period has that name already. People never read it.
 * @param series the findings among which names must differ
 * @param periodOf `localMonth` or `localYear`
 */
export function namePeriod(
  series: string,
  at: Instant,
  periodOf: (at: Instant, timeZone: string) => string,
  tables: Tables,
): string {
  const period = periodOf(at, readTimeZone(tables));
  const { names = {} } = tables.periods.get(series) ?? {};
  if (names[period]) return names[period];
  const isFree = (candidate: string) => !Object.values(names).includes(candidate);
  const name = [periodOf(at, 'UTC'), period].find(isFree) ?? `${period} local`;
  tables.periods.put(series, { names: { ...names, [period]: name } });
  return name;
}
