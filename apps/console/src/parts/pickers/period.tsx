// The days that a printed page covers. They are part of its address.
import { Field, Hidden, Alert, type WithChildren } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** The days, such as "2026-11-01", of a page whose address names none. */
export type UsualDays = Readonly<Partial<Record<'from' | 'until', string>>>;

/** The period of an audit permit, on the pages of books and reports. An auditor's own account is not limited. */
const findLimits = ({ address: { pathname }, sections, who }: MemberVisit) =>
  /^\/[^/]+\/(money|print|audit)/.test(pathname) &&
  !who.me?.enterprises.some(({ id }) => pathname.includes(id)) &&
  sections?.[0]?.limits;

/**
 * The two days as they were typed, and their moments. A day that can't be read has a refusal instead of a moment. Days
 * outside an audit permit are moved into it, so that a page names the days that its figures are for.
 */
function typedPeriod(visit: MemberVisit, usual: UsualDays) {
  const { address, format } = visit;
  const asked = Object.fromEntries(address.searchParams);
  const typed = 'from' in asked || 'until' in asked ? asked : usual;
  const { start, end } = findLimits(visit) || {};
  const first = start ? format.field(start) : '';
  const last = end ? format.field(lastMomentBefore(end)) : undefined;
  // Sorting puts a missing day last.
  const [from = '', until = ''] = [typed.from ?? '', typed.until || last].map((day) => [first, day, last].sort()[1]);
  return { from, until, moments: [from && format.moment(from, 'start'), until && format.moment(until, 'end')] };
}

/** The first moment of the period and the first one after it; null for a day that is missing or can't be read. */
export function readPeriod(visit: MemberVisit, usual: UsualDays = {}) {
  const [start = null, end = null] = typedPeriod(visit, usual).moments.map(
    (moment) => (typeof moment === 'string' && moment) || null,
  );
  return { start, end };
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
  const { from, until, moments } = typedPeriod(visit, usual);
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
