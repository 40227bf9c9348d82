// The days that a printed page covers. They are part of its address.
import { Field, Hidden, Alert, type WithChildren } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** The days, such as "2026-11-01", of a page whose address names none. */
export type UsualDays = Readonly<Partial<Record<'from' | 'until', string>>>;

/** The period of an audit permit, on the pages of books and reports. An auditor's own account is not limited. */
function findLimits({ address: { pathname }, sections, who }: MemberVisit) {
  const isBookOrReport = /^\/[^/]+\/(money|print|audit)/.test(pathname);
  if (!isBookOrReport) return undefined;
  const isOwnAccount = who.me?.enterprises.some(({ id }) => pathname.includes(id));
  return isOwnAccount ? undefined : sections?.[0]?.limits;
}

/**
 * Moves a day into the range from `first` to `last`, by taking the middle one of the three. An open start is the empty
 * text, which sorts first. An open end is undefined, which sorts last.
 */
function clampDay(day: string | undefined, first: string, last: string | undefined): string {
  const [, middle = ''] = [first, day, last].sort();
  return middle;
}

/**
 * The two days as they were typed, and their moments. A day that can't be read has a refusal instead of a moment. Days
 * outside an audit permit are moved into it, so that a page names the days that its figures are for.
 */
function readTypedPeriod(visit: MemberVisit, usual: UsualDays) {
  const { address, format } = visit;
  const parameters = Object.fromEntries(address.searchParams);
  const typed = 'from' in parameters || 'until' in parameters ? parameters : usual;
  const { start, end } = findLimits(visit) || {};
  const first = start ? format.field(start) : '';
  const last = end ? format.field(lastMomentBefore(end)) : undefined;
  const from = clampDay(typed.from ?? '', first, last);
  const until = clampDay(typed.until || last, first, last);
  return { from, until, moments: [from && format.moment(from, 'start'), until && format.moment(until, 'end')] };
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
  return (
    <form class="inline no-print">
      {moments.map((moment) => typeof moment === 'object' && <Alert>{t.refusal(moment)}</Alert>)}
      <Hidden
        values={Object.fromEntries(
          ['for', 'book', 'show'].map((name) => [name, address.searchParams.get(name) ?? undefined]),
        )}
      />
      {!isOneDay && <Field type="date" name="from" label={t('common.periodFrom')} value={from} />}
      <Field type="date" name="until" label={t(isOneDay ? 'common.date' : 'print.periodUntil')} value={until} />
      {children}
      <button>{t(isOneDay ? 'print.showDay' : 'print.showPeriod')}</button>
    </form>
  );
}
