// The period and the cluster whose results are shown. Both are part of the address.
import { useMemberVisit, type MemberVisit } from '../../visit';
import { readPeriod, PeriodForm } from '../../parts/pickers/period';
import { getStartOfDay, lastTwelveMonths, type Period } from '../../parts/results/months';
import { Field, Tabs } from '../../components';
import type { Clusters } from './query';

/** The days that the address names, as far as they lie between the founding and today. Undefined if none does. */
export function chosenPeriod(visit: MemberVisit, foundedAt: string): Period | undefined {
  const [asked, usual] = [readPeriod(visit), lastTwelveMonths(visit)];
  const first = asked.start ?? (asked.end ? foundedAt : usual.start);
  const start = Math.max(Date.parse(first), getStartOfDay(visit, foundedAt).epochMilliseconds);
  const end = Math.min(Date.parse(asked.end ?? usual.end), Date.parse(usual.end));
  return start < end ? { start: new Date(start).toISOString(), end: new Date(end).toISOString() } : undefined;
}

interface ChoiceProps {
  readonly foundedAt: string;
  readonly clusters: Clusters;
  readonly clusterId: string | undefined;
}

/** Tabs for the usual periods, and a form for any other. */
export function Choice({ foundedAt, clusters, clusterId }: ChoiceProps) {
  const { t, format, address, linkAs } = useMemberVisit();
  const [founded, year] = [format.field(foundedAt), Number(format.field(format.now).slice(0, 4))];
  const tab = (label: string, from = '', until = '') => {
    const query = new URLSearchParams(
      Object.entries({ from, until, cluster: clusterId ?? '' }).filter(([, value]) => value),
    );
    const isCurrent = ['from', 'until'].every((name) => (address.searchParams.get(name) || null) === query.get(name));
    return { label, isCurrent, href: `${linkAs(undefined, 'results')}?${query}` };
  };
  const tabs = [
    tab(t('results.periods.twelveMonths')),
    tab(t('results.periods.thisYear'), `${year}-01-01`),
    founded < `${year}` && tab(`${year - 1}`, `${year - 1}-01-01`, `${year - 1}-12-31`),
    founded < `${year}` && tab(t('results.periods.all'), founded),
  ];
  const options = { '': t('results.allClusters'), ...format.namesById(clusters) };
  return (
    <>
      <Tabs label={t('results.periods.label')} tabs={tabs} />
      <details open={clusterId !== undefined || !tabs.some((one) => one && one.isCurrent)}>
        <summary>{t(clusters.length > 1 ? 'results.otherDatesOrCluster' : 'results.otherDates')}</summary>
        <PeriodForm>
          {clusters.length > 1 && (
            <Field name="cluster" label={t('results.cluster')} options={options} value={clusterId ?? ''} />
          )}
        </PeriodForm>
      </details>
    </>
  );
}
