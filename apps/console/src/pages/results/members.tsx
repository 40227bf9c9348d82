// How many members take part, and how well they keep their commitments.
import { Card, Columns, LineChart, Meter } from '../../components';
import { useVisit } from '../../visit';
import { monthEndingAt } from '../programme/months';
import type { Figures, Month } from './query';

interface Props {
  readonly participation: NonNullable<Figures['participation']>;
  readonly months: readonly Month[];
}

function Share({ label, k, n }: { readonly label: string; readonly k: number; readonly n: number }) {
  return (
    <div>
      <p class="row ends">
        {label} <b>{useVisit().t('results.share', { k, n })}</b>
      </p>
      <Meter value={k} of={n} isThick />
    </div>
  );
}

export function Participation({ participation: { funnel }, months }: Props) {
  const visit = useVisit();
  const { t } = visit;
  if (funnel.invited === 0) return null;
  const label = t('results.funnel.committed');
  return (
    <Columns>
      <Card title={t('results.funnel.title')} note={t('results.invited', { count: funnel.invited })}>
        {(['responded', 'committed', 'fulfilled'] as const).map((step) => (
          <Share label={t(`results.funnel.${step}`)} k={funnel[step].k} n={funnel.invited} />
        ))}
      </Card>
      <Card title={t('results.takenPart')} note={t('results.runningTotal')}>
        <LineChart
          title={t('results.takenPart')}
          across={t('results.month')}
          labels={months.map(({ asOf }) => monthEndingAt(visit, asOf))}
          series={[{ label, values: months.map((one) => one.participation.funnel.committed.k) }]}
        />
      </Card>
    </Columns>
  );
}

export function Trust({ participation: { obligations, members }, months }: Props) {
  const visit = useVisit();
  const { t } = visit;
  if (obligations.n === 0) return null;
  const sum = (part: 'k' | 'n') => members.reduce((total, { paymentsOnTime }) => total + paymentsOnTime[part], 0);
  const kept = months.map((one) => one.participation.obligations);
  const series = {
    label: t('results.trust.kept'),
    values: kept.map(({ k, n }) => (n ? k / n : null)),
    texts: kept.map(({ k, n }) => t('results.share', { k, n })),
  };
  return (
    <Columns>
      <Card title={t('results.trust.title')} note={t('results.trust.about')}>
        <Share label={t('results.trust.kept')} {...obligations} />
        {sum('n') > 0 && <Share label={t('results.trust.paid')} k={sum('k')} n={sum('n')} />}
      </Card>
      <Card title={series.label} note={t('results.runningTotal')}>
        <LineChart
          title={series.label}
          across={t('results.month')}
          labels={months.map(({ asOf }) => monthEndingAt(visit, asOf))}
          series={[series]}
          isShare
        />
      </Card>
    </Columns>
  );
}
