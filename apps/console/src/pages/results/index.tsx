import { idsOf, orThrow } from '@jointly/kernel';
import type { ComponentChildren } from 'preact';
import { unlessWithheld } from '../../api/withheld';
import { DownloadMenu, LinkButton, Notice, PrintButton, Report } from '../../components';
import type { Page } from '../../page';
import { withHeader } from '../../parts/page-content';
import { hasResults, Headline } from '../../parts/results/headline';
import { findStartOfResults, lastTwelveMonths, periodBefore } from '../../parts/results/months';
import { OfficersWord } from '../../parts/results/officers-word';
import { loadWaitingResults, ProvisionalResults } from '../../parts/results/provisional';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { followsClusters, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { resultsByQuarter } from './by-quarter';
import { loadDetails } from './details';
import { loadDownloads } from './downloads';
import {
  asksForFile,
  Choice,
  chosenPeriod,
  describeDays,
  findNamedPeriods,
  kinds,
  loadDefaultStart,
  type Starts,
} from './period';
import { choicesDocument, resultsDocument, totalDocument, type Clusters, type Selection } from './query';
import { Breakdown, linkToPart } from './breakdown';
import { hasNoResultsSince, loadWaitingActions } from './waiting';
import { withQuery } from '../../address/with-query';
import { readChoice } from '../../address/parameters';

/**
 * The page of results shows what joint actions saved in a period, who took part, and how well commitments were kept.
 */
export const results: Page = async (visit, part) => {
  const { t, who } = visit;
  if (followsClusters(visit) && !part) return resultsByQuarter(visit);
  if (!keepsBooks(visit)) return undefined;
  const choices = await visit.query(choicesDocument);
  const startOfResults = findStartOfResults(visit, orThrow(choices.association, 'the association'));
  const waiting = await loadWaitingResults(visit);
  const notice = waiting && <ProvisionalResults of={waiting} />;
  // Until the first past actions are approved, the page lists what they will add.
  const showsOnlyWaiting = waiting && !asksForFile(visit) && (await hasNoResultsSince(visit, startOfResults));
  if (!showsOnlyWaiting)
    return loadPeriodPage(visit, { part, startOfResults, clusters: choices.clusters?.nodes ?? [], notice });
  return withHeader(
    { title: t('results.title'), note: who.association?.name, actions: <PrintButton /> },
    <>
      {notice}
      {await loadWaitingActions(visit)}
    </>,
  );
};

interface PeriodPage {
  readonly part: string | undefined;
  readonly startOfResults: string;
  readonly clusters: Clusters;
  readonly notice: ComponentChildren;
}

async function loadPeriodPage(visit: MemberVisit, { part, startOfResults, clusters, notice }: PeriodPage) {
  const { t, who } = visit;
  const clusterId = readChoice(visit, 'cluster', idsOf(clusters));
  const cluster = clusters.find(({ id }) => id === clusterId);
  const kind = readChoice(visit, 'kind', kinds);
  const starts = { startOfResults, defaultStart: await loadDefaultStart(visit, !part) };
  const period = chosenPeriod(visit, starts);
  const selection = period && { ...period, clusterId: cluster?.id ?? null, kind: kind ?? null };
  const showsDetails = part === 'details';
  const loadContent = showsDetails ? loadDetails : loadReport;
  const content = selection && (await loadContent(visit, selection, starts, part));
  const header = showsDetails
    ? { title: t('common.details'), back: [linkToPart(visit), t('results.title')] as const }
    : { title: t('results.title'), actions: content && <Actions selection={selection} /> };
  // The content is missing if the period has no days, or if the viewer's role is limited to another cluster.
  const whyNoContent = period ? 'results.chooseCluster' : 'results.noDays';
  const subject = cluster?.name ?? who.association?.name;
  return withHeader(
    {
      ...header,
      note: joinWithDots(subject, kind && t(`results.kinds.${kind}`), period && describeDays(visit, period)),
    },
    <>
      {notice}
      <Choice starts={starts} clusters={clusters} clusterId={cluster?.id} kind={kind} />
      {content ?? <Notice>{t(whyNoContent)}</Notice>}
    </>,
  );
}

function Actions({ selection: { start, end, clusterId, kind } }: { readonly selection: Selection }) {
  const visit = useMemberVisit();
  const { t, format, address } = visit;
  const days = { from: format.field(start), until: format.field(lastMomentBefore(end)) };
  const filters = { cluster: clusterId ?? undefined, kind: kind ?? undefined };
  return (
    <>
      <LinkButton href={linkToPart(visit, 'details')}>{t('common.details')}</LinkButton>
      <PrintButton />
      <DownloadMenu link={(download) => withQuery(address.pathname, { ...days, ...filters, download })} />
    </>
  );
}

/**
 * Loads and renders the main report, which compares the period with the one before it. Returns undefined if the
 * viewer's role is limited to another cluster.
 */
async function loadReport(
  visit: MemberVisit,
  selection: Selection,
  starts: Starts,
  part: string | undefined,
): Promise<ComponentChildren> {
  const { t, query } = visit;
  const data = await query(resultsDocument, selection);
  const figures = unlessWithheld(() => data.results);
  if (!figures) return undefined;
  const previousPeriod = periodBefore(visit, selection);
  const didAssociationExist = Date.parse(starts.startOfResults) < Date.parse(previousPeriod.end);
  const previousTotal = didAssociationExist
    ? (await query(totalDocument, { ...selection, ...previousPeriod })).results?.total
    : undefined;
  const isUnfinished = selection.end === lastTwelveMonths(visit).end;
  const before = previousTotal && hasResults(previousTotal) ? previousTotal : undefined;
  const periodName = findNamedPeriods(visit, starts).shown?.label ?? describeDays(visit, selection);
  return (
    <Report>
      <Headline
        of={figures}
        counted={selection}
        periodName={periodName}
        before={before}
        isUnfinished={isUnfinished}
        aboutSavings={<OfficersWord of={figures.savingBacking} />}
      />
      {before && <small>{t('results.before', { figure: describeDays(visit, previousPeriod) })}</small>}
      <Breakdown of={figures} counted={selection} periodName={periodName} part={part} />
      {await loadDownloads(visit, selection)}
    </Report>
  );
}
