import { orThrow } from '@jointly/kernel';
import type { ComponentChildren } from 'preact';
import { unlessWithheld } from '../../api/withheld';
import { DownloadMenu, LinkButton, Notice, PrintButton, Report } from '../../components';
import type { Page } from '../../page';
import { isZero } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';
import { describeSaving, hasEstimate, isOnlyEstimated } from '../../parts/results/estimate';
import { Headline } from '../../parts/results/headline';
import { findStartOfResults, lastTwelveMonths, periodBefore, type Period } from '../../parts/results/months';
import { loadProvisionalResults } from '../../parts/results/provisional';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { followsClusters, keepsBooks, useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { resultsByQuarter } from './by-quarter';
import { loadDetails } from './details';
import { loadDownloads } from './downloads';
import { Choice, chosenPeriod, kinds } from './period';
import { choicesDocument, resultsDocument, totalDocument, type Selection } from './query';
import { ByAction, ByKindAndMonth, ByMember } from './tables';
import { calculateKept } from '../../parts/results/associations-part';
import { readChoice } from '../../address/parameters';

/** A link without a firm shows the page to the viewer as an officer. */
const noFirm = undefined;

/**
 * The page of results shows what joint actions saved in a period, who took part, and how well commitments were kept.
 */
export const results: Page = async (visit, part) => {
  const { t, address, who, linkAs } = visit;
  if (followsClusters(visit) && !part) return resultsByQuarter(visit);
  if (!keepsBooks(visit)) return undefined;
  const choices = await visit.query(choicesDocument);
  const startOfResults = findStartOfResults(visit, orThrow(choices.association, 'the association'));
  const clusters = choices.clusters?.nodes ?? [];
  const clusterId = readChoice(
    visit,
    'cluster',
    clusters.map(({ id }) => id),
  );
  const cluster = clusters.find(({ id }) => id === clusterId);
  const kind = readChoice(visit, 'kind', kinds);
  const period = chosenPeriod(visit, startOfResults);
  const selection = period && { ...period, clusterId: cluster?.id ?? null, kind: kind ?? null };
  const showsDetails = part === 'details';
  const loadContent = showsDetails ? loadDetails : loadReport;
  const content = selection && (await loadContent(visit, selection, startOfResults));
  const header = showsDetails
    ? { title: t('common.details'), back: [linkAs(noFirm, 'results') + address.search, t('results.title')] as const }
    : { title: t('results.title'), actions: content && <Actions /> };
  // The content is missing if the period has no days, or if the viewer's role is limited to another cluster.
  const whyNoContent = period ? 'results.chooseCluster' : 'results.noDays';
  const subject = cluster?.name ?? who.association?.name;
  return withHeader(
    {
      ...header,
      note: joinWithDots(subject, kind && t(`results.kinds.${kind}`), period && describeDays(visit, period)),
    },
    <>
      {await loadProvisionalResults(visit)}
      <Choice startOfResults={startOfResults} clusters={clusters} clusterId={cluster?.id} kind={kind} />
      {content ?? <Notice>{t(whyNoContent)}</Notice>}
    </>,
  );
};

function describeDays({ t, format }: Visit, { start, end }: Period): string {
  const from = format.dayAndYear(start);
  const until = format.dayAndYear(lastMomentBefore(end));
  return from === until ? from : t('print.period', { from, until });
}

function Actions() {
  const { t, linkAs, address } = useMemberVisit();
  return (
    <>
      <LinkButton href={linkAs(noFirm, 'results', 'details') + address.search}>{t('common.details')}</LinkButton>
      <PrintButton />
      <DownloadMenu />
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
  startOfResults: string,
): Promise<ComponentChildren> {
  const { t, format, query } = visit;
  const data = await query(resultsDocument, selection);
  const figures = unlessWithheld(() => data.results);
  if (!figures) return undefined;
  const previousPeriod = periodBefore(visit, selection);
  const didAssociationExist = Date.parse(startOfResults) < Date.parse(previousPeriod.end);
  const previousTotal = didAssociationExist
    ? (await query(totalDocument, { ...selection, ...previousPeriod })).results?.total
    : undefined;
  const isUnfinished = selection.end === lastTwelveMonths(visit).end;
  const { reportedSales } = figures.unproven;
  const { recorded, total } = figures;
  return (
    <Report>
      <Headline of={figures} savedLabel={t('results.saved')} before={previousTotal} isUnfinished={isUnfinished} />
      <small>
        {previousTotal
          ? t('results.before', { figure: describeDays(visit, previousPeriod) })
          : t('results.nothingBefore')}
      </small>
      <ByAction of={figures} />
      {recorded.actions > 0 && recorded.actions < figures.byAction.length && (
        <p>{t('results.recordedPart', { count: recorded.actions, saved: describeSaving(visit, recorded) })}</p>
      )}
      {figures.byAction.some((row) => !isZero(calculateKept(row))) && <small>{t('results.associationHelp')}</small>}
      {figures.byAction.some((row) => !isZero(row.uncounted)) && <small>{t('results.uncountedHelp')}</small>}
      {hasEstimate(total) && !isOnlyEstimated(total) && <small>{t('results.whyEstimated')}</small>}
      {!isZero(reportedSales) && <small>{t('results.reportedSales', { amount: format.money(reportedSales) })}</small>}
      <ByMember of={figures} />
      <ByKindAndMonth of={figures} />
      {await loadDownloads(visit, selection)}
    </Report>
  );
}
