// The viewer chooses the period, the cluster and the kind of joint action whose results are shown. The page's address
// holds these choices.
import { actionKindTable, type ActionKind } from '@jointly/kernel';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { lastMomentBefore } from '../../texts/moments';
import { readPeriod, PeriodForm } from '../../parts/pickers/period';
import { getStartOfDay, lastTwelveMonths, type Period } from '../../parts/results/months';
import { loadUsualPeriod } from '../../parts/results/usual-period';
import { withQuery } from '../../address/with-query';
import { Field, Tabs } from '../../components';
import { uses } from '../../components/shell/sections';
import type { Clusters } from './query';
import { listDownloadParameters } from '../../address/wrong-values';

export const asksForFile = (visit: MemberVisit): boolean => listDownloadParameters(visit).length > 0;

/**
 * Returns the start of the period that applies if the address names no days. That depends on the association's history.
 * But a download from `/results` itself (`isFirstPage`) always covers twelve months, since programs rely on it.
 */
export async function loadDefaultStart(visit: MemberVisit, isFirstPage: boolean): Promise<string> {
  const { start, end } = readPeriod(visit);
  const isFileOfFirstPage = isFirstPage && asksForFile(visit);
  const period = start || end || isFileOfFirstPage ? lastTwelveMonths(visit) : await loadUsualPeriod(visit);
  return period.start;
}

/** `startOfResults` is the earliest time that can have results. `defaultStart` comes from `loadDefaultStart`. */
export type Starts = Readonly<Record<'startOfResults' | 'defaultStart', string>>;

/**
 * Reads the period from the address, and limits it to the days from the start of the results to today. Returns
 * undefined if no day remains.
 */
export function chosenPeriod(visit: MemberVisit, { startOfResults, defaultStart }: Starts): Period | undefined {
  const requestedPeriod = readPeriod(visit);
  const endOfToday = lastTwelveMonths(visit).end;
  // A period for which only an end is chosen starts with the results.
  const requestedStart = Date.parse(requestedPeriod.start ?? (requestedPeriod.end ? startOfResults : defaultStart));
  const requestedEnd = Date.parse(requestedPeriod.end ?? endOfToday);
  const earliestStart = getStartOfDay(visit, startOfResults).epochMilliseconds;
  const latestEnd = Date.parse(endOfToday);
  const start = Math.max(requestedStart, earliestStart);
  const end = Math.min(requestedEnd, latestEnd);
  const hasDays = start < end;
  if (!hasDays) return undefined;
  return { start: new Date(start).toISOString(), end: new Date(end).toISOString() };
}

export function describeDays({ t, format }: Visit, { start, end }: Period): string {
  const from = format.dayAndYear(start);
  const until = format.dayAndYear(lastMomentBefore(end));
  return from === until ? from : t('print.period', { from, until });
}

/** Lists the periods that have a name, and finds the one that is shown. */
export function findNamedPeriods(visit: MemberVisit, { startOfResults, defaultStart }: Starts) {
  const { t, format, address } = visit;
  const firstDay = format.field(startOfResults);
  const year = Number(format.year(format.now));
  const offered = [
    { label: t('results.periods.twelveMonths'), from: format.field(lastTwelveMonths(visit).start), until: '' },
    { label: t('results.periods.thisYear'), from: `${year}-01-01`, until: '' },
  ];
  const hasEarlierYears = firstDay < `${year}-01-01`;
  if (hasEarlierYears)
    offered.push(
      { label: `${year - 1}`, from: `${year - 1}-01-01`, until: `${year - 1}-12-31` },
      { label: t('results.periods.all'), from: firstDay, until: '' },
    );
  const until = address.searchParams.get('until') ?? '';
  const from = address.searchParams.get('from') || (until ? firstDay : format.field(defaultStart));
  return { offered, shown: offered.find((period) => period.from === from && period.until === until) };
}

const pagesOfKinds = {
  BULK_PURCHASE: 'purchases',
  ORDER_ROUND: 'rounds',
  SHARED_ASSET: 'equipment',
  CONSORTIUM: 'consortia',
  JOINT_SALE: 'sales',
  CAMPAIGN: 'campaigns',
} as const satisfies Record<NonNullable<(typeof actionKindTable)[ActionKind]['enumValue']>, string>;

export const kinds = Object.keys(pagesOfKinds) as (keyof typeof pagesOfKinds)[];

interface ChoiceProps {
  readonly starts: Starts;
  readonly clusters: Clusters;
  readonly clusterId: string | undefined;
  readonly kind: string | undefined;
}

/** Tabs for the usual periods, and a form for any other. */
export function Choice({ starts, clusters, clusterId, kind }: ChoiceProps) {
  const visit = useMemberVisit();
  const { t, format, address } = visit;
  const { offered, shown } = findNamedPeriods(visit, starts);
  const tabs = offered.map(({ label, ...days }) => ({
    label,
    isCurrent: label === shown?.label,
    href: withQuery(address.pathname, { ...days, cluster: clusterId, kind }),
  }));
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
        <details open={isFiltered || !chosenPeriod(visit, starts) || Boolean(visit.wrongValues)}>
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
