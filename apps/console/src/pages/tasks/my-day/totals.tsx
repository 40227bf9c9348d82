import { sumBy } from 'es-toolkit';
import { Card, EmptyState, Field, Table } from '../../../components';
import { useVisit, type MemberVisit, type Visit } from '../../../visit';
import type { Money } from '../../../texts/formatter';
import { unlessWithheld } from '../../../api/withheld';

/** An association with its totals; null if there are none that the person may see. */
interface Group {
  readonly member: MemberVisit;
  readonly totals: {
    readonly participants: { readonly k: number; readonly n: number };
    /** With later corrections. A programme gets only `saved`, which never changes. */
    readonly achieved: Money | null;
    readonly saved: Money | null;
  } | null;
}

/** A day in the quarter that the address names, or in the last one that is over. */
export function readDay({ address, format }: Visit): string {
  const named = address.searchParams.get('day');
  // Read in UTC, the first day of a quarter would be the day before in the Americas.
  const start = named && format.moment(named.slice(0, 10), 'start');
  if (start && typeof start === 'string') return format.field(start);
  // Three months ago, on the 15th, since not every month has a 31st.
  const earlier = new Date(format.now);
  earlier.setUTCMonth(earlier.getUTCMonth() - 3, 15);
  return format.field(earlier.toISOString());
}

/** The totals of several associations side by side, and added up in one currency at rates that the person states. */
export function Totals({ groups }: { readonly groups: readonly Group[] }) {
  const visit = useVisit();
  const { t, format, address } = visit;
  const groupsWithTotals = groups.flatMap(({ member, totals }) =>
    totals
      ? [
          {
            members: totals.participants.n,
            takingPart: totals.participants.k,
            saved: unlessWithheld(() => totals.achieved) ?? totals.saved,
            name: member.who.association?.name,
          },
        ]
      : [],
  );
  // Amounts in other currencies are converted to the first one.
  const [commonCurrency = '', ...others] = new Set(groupsWithTotals.flatMap(({ saved }) => saved?.currency ?? []));
  const typedRate = (currency: string) => address.searchParams.get(`rate-${currency}`) ?? '';
  const rateOf = (currency: string) =>
    currency === commonCurrency ? 1 : Number(format.read(typedRate(currency), {}) || NaN);
  const totalSaved = sumBy(groupsWithTotals, ({ saved }) =>
    saved ? Number(saved.amount) * rateOf(saved.currency) : 0,
  );
  const form = (
    <form class="inline">
      <Field type="date" name="day" label={t('totals.dayInQuarter')} value={readDay(visit)} />
      {others.map((currency) => (
        <Field
          name={`rate-${currency}`}
          type="decimal"
          label={t('totals.exchangeRate', { one: currency, other: commonCurrency })}
          value={typedRate(currency)}
        />
      ))}
      <button>{t('totals.show')}</button>
    </form>
  );
  return (
    <Card title={t('totals.title')} isFlush footer={form}>
      <Table
        name={t('totals.title')}
        isBare
        rows={groupsWithTotals}
        pageSize={Infinity}
        columns={{
          name: { label: t('totals.association'), value: 'name' },
          members: { label: t('common.members'), value: 'members', total: true },
          takingPart: { label: t('totals.takingPart'), value: 'takingPart', total: true },
          saved: {
            label: t('saving.saved'),
            value: 'saved',
            cell: ({ saved }) => (saved ? format.money(saved) : '–'),
            total: Number.isNaN(totalSaved)
              ? '–'
              : `${format.number(totalSaved, { maximumFractionDigits: 0 })} ${commonCurrency}`,
          },
        }}
        empty={
          <EmptyState icon="chart" title={t('table.empty')}>
            {t('totals.empty')}
          </EmptyState>
        }
      />
    </Card>
  );
}
