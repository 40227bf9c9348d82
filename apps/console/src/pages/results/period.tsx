// The viewer chooses the period, the cluster and the kind of joint action whose results are shown. The page's address
// holds these choices.
import { useMemberVisit, type MemberVisit } from '../../visit';
import { readPeriod, PeriodForm } from '../../parts/pickers/period';
import { getStartOfDay, lastTwelveMonths, type Period } from '../../parts/results/months';
import { Field, Tabs } from '../../components';
import { uses } from '../../components/shell/sections';
import type { Clusters } from './query';

/**
 * Reads the period from the address, and limits it to the days from the start of the results to today. Returns
 * undefined if no day remains. Without a choice, the period is the last twelve months.
 */
export function chosenPeriod(visit: MemberVisit, startOfResults: string): Period | undefined {
  const requestedPeriod = readPeriod(visit);
  const defaultPeriod = lastTwelveMonths(visit);
  // A period for which only an end is chosen starts with the results.
  const defaultStart = requestedPeriod.end ? startOfResults : defaultPeriod.start;
  const requestedStart = Date.parse(requestedPeriod.start ?? defaultStart);
  const requestedEnd = Date.parse(requestedPeriod.end ?? defaultPeriod.end);
  const earliestStart = getStartOfDay(visit, startOfResults).epochMilliseconds;
  const latestEnd = Date.parse(defaultPeriod.end);
  const start = Math.max(requestedStart, earliestStart);
  const end = Math.min(requestedEnd, latestEnd);
  const hasDays = start < end;
  if (!hasDays) return undefined;
  return { start: new Date(start).toISOString(), end: new Date(end).toISOString() };
}

const pagesOfKinds = {
  BULK_PURCHASE: 'purchases',
  ORDER_ROUND: 'rounds',
  SHARED_ASSET: 'equipment',
  CONSORTIUM: 'consortia',
  JOINT_SALE: 'sales',
  CAMPAIGN: 'campaigns',
} as const;

export const kinds = Object.keys(pagesOfKinds) as (keyof typeof pagesOfKinds)[];

interface ChoiceProps {
  readonly startOfResults: string;
  readonly clusters: Clusters;
  readonly clusterId: string | undefined;
  readonly kind: string | undefined;
}

/** Tabs for the usual periods, and a form for any other. */
export function Choice({ startOfResults, clusters, clusterId, kind }: ChoiceProps) {
  const visit = useMemberVisit();
  const { t, format, address } = visit;
  const firstDay = format.field(startOfResults);
  const year = Number(format.field(format.now).slice(0, 4));
  const chosenFrom = address.searchParams.get('from') ?? '';
  const chosenUntil = address.searchParams.get('until') ?? '';
  const buildTab = (label: string, from = '', until = '') => {
    const query = new URLSearchParams();
    if (from) query.set('from', from);
    if (until) query.set('until', until);
    if (clusterId) query.set('cluster', clusterId);
    if (kind) query.set('kind', kind);
    const isCurrent = from === chosenFrom && until === chosenUntil;
    return { label, isCurrent, href: `${address.pathname}?${query}` };
  };
  const existedLastYear = firstDay < `${year}`;
  const tabs = [
    buildTab(t('results.periods.twelveMonths')),
    buildTab(t('results.periods.thisYear'), `${year}-01-01`),
    existedLastYear && buildTab(`${year - 1}`, `${year - 1}-01-01`, `${year - 1}-12-31`),
    existedLastYear && buildTab(t('results.periods.all'), firstDay),
  ];
  const isUsualPeriod = tabs.some((periodTab) => periodTab && periodTab.isCurrent);
  const isFiltered = Boolean(clusterId ?? kind);
  const clusterOptions = { '': t('results.allClusters'), ...format.namesById(clusters) };
  // The form offers the chosen kind, and the kinds that the association has begun to use.
  const mayHaveRecords = (name: string) => uses(visit, 'recorded') && name !== 'ORDER_ROUND' && name !== 'CONSORTIUM';
  const usedKinds = kinds.filter((name) => name === kind || uses(visit, pagesOfKinds[name]) || mayHaveRecords(name));
  const kindOptions = { '': t('results.allKinds'), ...t.labels('results.kinds', usedKinds) };
  return (
    <>
      <Tabs label={t('results.periods.label')} tabs={tabs} />
      <div class="no-print">
        <details open={isFiltered || !isUsualPeriod || Boolean(visit.wrongValues)}>
          <summary>{t('results.filters')}</summary>
          <PeriodForm>
            {clusters.length > 1 && (
              <Field name="cluster" label={t('results.cluster')} options={clusterOptions} value={clusterId ?? ''} />
            )}
            <Field name="kind" label={t('common.type')} options={kindOptions} value={kind ?? ''} />
          </PeriodForm>
        </details>
      </div>
    </>
  );
}
