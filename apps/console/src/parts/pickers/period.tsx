// The days that a printed page covers. They are part of its address.
import { Field, Hidden, type WithChildren } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { readDays } from '../../address/parameters';

/** The default first and last day, such as "2026-11-01". They apply if the page's address names no period. */
export type UsualDays = Readonly<Partial<Record<'from' | 'until', string>>>;

/**
 * Returns the period to which an auditor's permit limits the pages of books and reports, or undefined if there is no
 * limit. The account of the auditor's own firm has none. The navigation's `sections` carry the permit's period.
 */
function findLimits({ address: { pathname }, sections, who }: MemberVisit) {
  const isBookOrReport = /^\/[^/]+\/(money|print|audit)/.test(pathname);
  if (!isBookOrReport) return undefined;
  const isOwnAccount = who.me?.enterprises.some(({ id }) => pathname.includes(id));
  return isOwnAccount ? undefined : sections?.[0]?.limits;
}

/**
 * Moves a day into the permitted range. Days such as "2026-11-01" sort as texts, and the middle one of the three is the
 * result. An open start is the empty text, which sorts first. An open end is undefined, which sorts last.
 */
function clampDay(day: string | undefined, firstPermittedDay: string, lastPermittedDay: string | undefined): string {
  const daysInOrder = [firstPermittedDay, day, lastPermittedDay].sort();
  const middleDay = daysInOrder[1];
  return middleDay ?? '';
}

/**
 * Reads the first and the last day from the address. Days outside an auditor's permit are moved into the permitted
 * period, so that the page names the days that its figures really cover.
 */
function readPermittedDays(visit: MemberVisit, usual: UsualDays) {
  const { address, format } = visit;
  const addressNamesPeriod = address.searchParams.has('from') || address.searchParams.has('until');
  const asked = readDays(visit);
  const toDay = (at: string | null) => at && format.field(at);
  const askedDays = { from: toDay(asked.start), until: toDay(asked.end && lastMomentBefore(asked.end)) };
  const requestedDays = addressNamesPeriod ? askedDays : usual;
  const { start, end } = findLimits(visit) || {};
  const firstPermittedDay = start ? format.field(start) : '';
  const lastPermittedDay = end ? format.field(lastMomentBefore(end)) : undefined;
  const from = clampDay(requestedDays.from ?? '', firstPermittedDay, lastPermittedDay);
  const until = clampDay(requestedDays.until || lastPermittedDay, firstPermittedDay, lastPermittedDay);
  return { from, until };
}

/** The first moment of the period and the first one after it; null for a missing day. @throws WrongValue */
export function readPeriod(visit: MemberVisit, usual: UsualDays = {}) {
  const { from, until } = readPermittedDays(visit, usual);
  const toMoment = (day: string, edge: string) => (day ? (visit.format.moment(day, edge) as string) : null);
  return { start: toMoment(from, 'start'), end: toMoment(until, 'end') };
}

interface PeriodFormProps extends WithChildren {
  readonly usual?: UsualDays;
  /** Set if the page shows the state at the end of one day. */
  readonly isOneDay?: boolean;
}

/** Chooses other days. The children are further fields. */
export function PeriodForm({ usual = {}, isOneDay, children }: PeriodFormProps) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  const { from, until } = readPermittedDays(visit, usual);
  // Sending the form replaces the address's parameters, so the form has to carry those that should stay.
  const keptParameters = Object.fromEntries(
    ['for', 'book', 'show'].map((name) => [name, address.searchParams.get(name) ?? undefined]),
  );
  return (
    <form class="inline no-print">
      <Hidden values={keptParameters} />
      {!isOneDay && <Field type="date" name="from" label={t('common.periodFrom')} value={from} />}
      <Field type="date" name="until" label={t(isOneDay ? 'common.date' : 'print.periodUntil')} value={until} />
      {children}
      <button>{t(isOneDay ? 'print.showDay' : 'print.showPeriod')}</button>
    </form>
  );
}
