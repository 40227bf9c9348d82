// The charts that the home page and the results share.
import { gatePrice } from '@jointly/kernel';
import { BarChart, LineChart } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { monthNames } from './months';

export const basisText = ({ t }: Visit, basis: string): string | undefined => t.optional(`results.bases.${basis}`);

/** The labels for a saving's amounts. A sale has other ones, since its amounts are income and not costs. */
export const wordsFor = ({ t }: Visit, { basis }: { readonly basis: string }) =>
  t.labels(basis === gatePrice ? 'results.sale' : 'results', ['saved', 'alone', 'together', 'saving']);

export interface MonthsProps {
  readonly of: {
    readonly basis: string;
    readonly saving: Money;
    readonly byMonth: readonly { readonly amount: string }[];
  };
  readonly months: readonly string[];
  /** The last month is not over. */
  readonly isUnfinished: boolean;
  readonly isSmall?: boolean;
}

export function SavingsChart({ of, months, ...look }: MonthsProps) {
  const visit = useVisit();
  const { t } = visit;
  const label = `${wordsFor(visit, of).saving} (${of.saving.currency})`;
  const series = { label, values: of.byMonth.map(({ amount }) => Number(amount)) };
  return (
    <BarChart
      title={t('results.byMonth', { what: label })}
      across={t('results.month')}
      labels={months}
      series={series}
      {...look}
    />
  );
}

interface ChartProps {
  readonly months: readonly {
    readonly endsAt: string;
    readonly tookPart: number;
    readonly kept: { readonly k: number; readonly n: number };
  }[];
  readonly isSmall?: boolean;
}

export function TookPartChart({ months, ...look }: ChartProps) {
  const visit = useVisit();
  const label = visit.t('results.takenPart');
  const series = { label, values: months.map(({ tookPart }) => tookPart) };
  return (
    <LineChart
      title={label}
      across={visit.t('results.month')}
      labels={monthNames(visit, months)}
      series={[series]}
      {...look}
    />
  );
}

export function KeptChart({ months, ...look }: ChartProps) {
  const visit = useVisit();
  const { t } = visit;
  const series = {
    label: t('results.trust.kept'),
    values: months.map(({ kept: { k, n } }) => (n ? k / n : null)),
    texts: months.map(({ kept }) => (kept.n ? t('results.share', kept) : '–')),
  };
  return (
    <LineChart
      title={series.label}
      across={t('results.month')}
      labels={monthNames(visit, months)}
      series={[series]}
      isShare
      {...look}
    />
  );
}
