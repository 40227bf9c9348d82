// The days that a printed page covers. They are part of its address.
import { Field, Hidden, Alert, type WithChildren } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** The days, such as "2026-11-01", of a page whose address names none. */
export type UsualDays = Readonly<Partial<Record<'from' | 'until', string>>>;

/** The two days as they were typed, and their moments. A day that can't be read has a refusal instead of a moment. */
function typedPeriod({ address: { searchParams }, format }: MemberVisit, usual: UsualDays) {
  const named = searchParams.has('from') || searchParams.has('until');
  const { from, until } = named
    ? { from: searchParams.get('from') ?? '', until: searchParams.get('until') ?? '' }
    : { from: '', until: '', ...usual };
  return { from, until, moments: [from && format.moment(from, 'start'), until && format.moment(until, 'end')] };
}

/** The first moment of the period and the first one after it; null for a day that is missing or can't be read. */
export function readPeriod(visit: MemberVisit, usual: UsualDays = {}) {
  const [start = null, end = null] = typedPeriod(visit, usual).moments.map(
    (one) => (typeof one === 'string' && one) || null,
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
