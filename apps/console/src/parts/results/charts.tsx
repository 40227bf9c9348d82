// The charts that the home page and the results share.
import { gatePrice } from '@jointly/kernel';
import { BarChart, LineChart } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';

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
  readonly months: readonly { readonly endsAt: string }[];
  /** The last month is not over. */
  readonly isUnfinished: boolean;
  readonly isSmall?: boolean;
}

export function SavingsChart({ of, ...chart }: MonthsProps) {
  const label = `${wordsFor(useVisit(), of).saving} (${of.saving.currency})`;
  return <BarChart {...chart} label={label} values={of.byMonth.map(({ amount }) => Number(amount))} />;
}

interface ChartProps {
  readonly months: readonly {
    readonly endsAt: string;
    readonly tookPart: number;
    readonly kept: { readonly k: number; readonly n: number };
  }[];
  readonly isSmall?: boolean;
}

export const TookPartChart = (chart: ChartProps) => (
  <LineChart
    {...chart}
    label={useVisit().t('results.takenPart')}
    values={chart.months.map(({ tookPart }) => tookPart)}
  />
);

export function KeptChart(chart: ChartProps) {
  const { t } = useVisit();
  const values = chart.months.map(({ kept: { k, n } }) => (n ? k / n : null));
  const texts = chart.months.map(({ kept }) => (kept.n ? t('results.share', kept) : '–'));
  return <LineChart {...chart} label={t('results.trust.kept')} values={values} texts={texts} isShare />;
}
