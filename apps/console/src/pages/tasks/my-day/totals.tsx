import { sumBy } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import { Card, EmptyState, Field, Table } from '../../../components';
import { useVisit, type MemberVisit, type Visit } from '../../../visit';
import type { Money } from '../../../texts/formatter';
import { unlessWithheld } from '../../../api/withheld';
import { readDay } from '../../../address/parameters';

/** The person's visit to one association, and that association's totals. `totals` is null if none may be seen. */
interface Group {
  readonly member: MemberVisit;
  readonly totals: {
    readonly participants: { readonly k: number; readonly n: number };
    /** The saving with later corrections. A programme's staff see only `saved`, which never changes. */
    readonly achieved: Money | null;
    readonly saved: Money | null;
  } | null;
}

/** Returns a day in the quarter to show: the address's parameter `day`, or else a day in the previous quarter. */
export function chooseDay(visit: Visit): string {
  const { format } = visit;
  // The day is read in local time. Midnight in UTC would still be the day before in the Americas.
  const start = readDay(visit, 'day', 'start');
  if (start) return format.field(start);
  // The default is the 15th three months ago, since not every month has a 31st.
  return Temporal.PlainDate.from(format.field(format.now)).with({ day: 15 }).subtract({ months: 3 }).toString();
}

/** A row for each association that has totals. */
function buildRows(groups: readonly Group[]) {
  return groups.flatMap(({ member, totals }) => {
    if (!totals) return [];
    return {
      // `participants` is a ratio: `k` of `n` members took part.
      members: totals.participants.n,
      takingPart: totals.participants.k,
      saved: unlessWithheld(() => totals.achieved) ?? totals.saved,
      isAsRecorded: !unlessWithheld(() => totals.achieved),
      name: member.who.association?.name,
    };
  });
}

const getTypedRate = ({ address }: Visit, currency: string) => address.searchParams.get(`rate-${currency}`) ?? '';

/** Converts an amount at the rate that the person typed. The result is NaN while that rate is missing or unclear. */
function convert(visit: Visit, { amount, currency }: Money, commonCurrency: string): number {
  if (currency === commonCurrency) return Number(amount);
  const rate = visit.format.read(getTypedRate(visit, currency), {});
  return rate && typeof rate === 'string' ? Number(amount) * Number(rate) : NaN;
}

interface SettingsFormProps {
  readonly day: string;
  readonly commonCurrency: string;
  readonly otherCurrencies: readonly string[];
}

/** The form that chooses the quarter and the exchange rates. */
function SettingsForm({ day, commonCurrency, otherCurrencies }: SettingsFormProps) {
  const visit = useVisit();
  const { t } = visit;
  return (
    <form class="inline">
      <Field type="date" name="day" label={t('totals.dayInQuarter')} value={day} />
      {otherCurrencies.map((currency) => (
        <Field
          name={`rate-${currency}`}
          type="decimal"
          label={t('totals.exchangeRate', { one: currency, other: commonCurrency })}
          value={getTypedRate(visit, currency)}
        />
      ))}
      <button>{t('totals.show')}</button>
    </form>
  );
}

/** The totals of several associations side by side, and added up in one currency at rates that the person states. */
export function Totals({ groups, day }: { readonly groups: readonly Group[]; readonly day: string }) {
  const visit = useVisit();
  const { t, format } = visit;
  const rows = buildRows(groups);
  const savings = rows.flatMap(({ saved }) => saved ?? []);
  const distinctCurrencies = new Set(savings.map(({ currency }) => currency));
  // Amounts in other currencies are converted to the first one.
  const [commonCurrency = '', ...otherCurrencies] = distinctCurrencies;
  const totalSaved = sumBy(savings, (saved) => convert(visit, saved, commonCurrency));
  const isAnyWithheld = savings.length < rows.length;
  const form = <SettingsForm day={day} commonCurrency={commonCurrency} otherCurrencies={otherCurrencies} />;
  return (
    <Card title={t('totals.title')} note={isAnyWithheld && t('totals.missingSavings')} isFlush footer={form}>
      <Table
        name={t('totals.title')}
        isBare
        rows={rows}
        pageSize={Infinity}
        columns={{
          name: { label: t('totals.association'), value: 'name' },
          members: { label: t('common.members'), value: 'members', total: true },
          takingPart: { label: t('totals.takingPart'), value: 'takingPart', total: true },
          saved: {
            label: t('saving.saved'),
            value: 'saved',
            cell: ({ saved }) => (saved ? format.money(saved) : '–'),
            note: ({ saved, isAsRecorded }) => saved && isAsRecorded && t('totals.asRecorded'),
            total:
              savings.length === 0 || isAnyWithheld || Number.isNaN(totalSaved)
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
