// The days that a printed page covers. They are part of its address.
import { Field, Hidden, Alert, type WithChildren } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';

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
 * Reads the first and the last day from the address. `moments` has the timestamps at which the period starts and ends,
 * or a refusal for a day that can't be read. Days outside an auditor's permit are moved into the permitted period, so
 * that the page names the days that its figures really cover.
 */
function readTypedPeriod(visit: MemberVisit, usual: UsualDays) {
  const { address, format } = visit;
  const parameters = Object.fromEntries(address.searchParams);
  const addressNamesPeriod = 'from' in parameters || 'until' in parameters;
  const requestedDays = addressNamesPeriod ? parameters : usual;
  const { start, end } = findLimits(visit) || {};
  const firstPermittedDay = start ? format.field(start) : '';
  const lastPermittedDay = end ? format.field(lastMomentBefore(end)) : undefined;
  const from = clampDay(requestedDays.from ?? '', firstPermittedDay, lastPermittedDay);
  const until = clampDay(requestedDays.until || lastPermittedDay, firstPermittedDay, lastPermittedDay);
  const startOrRefusal = from && format.moment(from, 'start');
  const endOrRefusal = until && format.moment(until, 'end');
  return { from, until, moments: [startOrRefusal, endOrRefusal] };
}

/** The first moment of the period and the first one after it; null for a day that is missing or can't be read. */
export function readPeriod(visit: MemberVisit, usual: UsualDays = {}) {
  const [start, end] = readTypedPeriod(visit, usual).moments;
  const keepReadable = (moment: unknown) => (typeof moment === 'string' && moment !== '' ? moment : null);
  return { start: keepReadable(start), end: keepReadable(end) };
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
  const { from, until, moments } = readTypedPeriod(visit, usual);
  const refusals = moments.filter((moment) => typeof moment === 'object');
  // Sending the form replaces the address's parameters, so the form has to carry those that should stay.
  const keptParameters = Object.fromEntries(
    ['for', 'book', 'show'].map((name) => [name, address.searchParams.get(name) ?? undefined]),
  );
  return (
    <form class="inline no-print">
      {refusals.map((refusal) => (
        <Alert>{t.refusal(refusal)}</Alert>
      ))}
      <Hidden values={keptParameters} />
      {!isOneDay && <Field type="date" name="from" label={t('common.periodFrom')} value={from} />}
      <Field type="date" name="until" label={t(isOneDay ? 'common.date' : 'print.periodUntil')} value={until} />
      {children}
      <button>{t(isOneDay ? 'print.showDay' : 'print.showPeriod')}</button>
    </form>
  );
}
