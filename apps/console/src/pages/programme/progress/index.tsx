// The page Progress shows how a cluster develops: its targets, how far it does without its agent, and its firms.
import { ChartGrid, Stats } from '../../../components';
import type { PageContent } from '../../../frame';
import { PeriodForm, readPeriod } from '../../../parts/pickers/period';
import { loadMissingQuarters } from '../../../parts/programme/missing-quarters';
import type { MemberVisit } from '../../../visit';
import { ClusterHeader, type ChosenCluster } from '../header';
import { FirmChart, listFirmIndicators } from './firm-charts';
import { Independence } from './independence';
import { loadMonths, Months } from './months';
import { loadProgress } from './query';
import { TargetCharts } from './target-charts';

export async function progressPage(visit: MemberVisit, cluster: ChosenCluster): Promise<PageContent | undefined> {
  const { t } = visit;
  // Only the development agency has `visibleUntil`, since it sees nothing after the last finished quarter.
  const isAgency = Boolean(cluster.visibleUntil);
  const period = isAgency ? { start: null, end: null } : readPeriod(visit);
  const progress = await loadProgress(visit, cluster.id, { start: null, end: period.end, chartStart: period.start });
  if (!progress) return undefined;
  const { independence, firmTotals } = progress;
  const months = !isAgency && (await loadMonths(visit, cluster.id, period));
  const body = (
    <>
      <ClusterHeader cluster={cluster} />
      {!isAgency && <PeriodForm />}
      <h2>{t('programme.report.targets')}</h2>
      <TargetCharts {...progress} />
      {isAgency && (await loadMissingQuarters(visit, cluster.id, null))}
      <h2>{t('programme.cycle.independence')}</h2>
      <Stats isLarge>
        <Independence quarters={independence} />
        <Independence quarters={independence} measure="startedByMembers" />
      </Stats>
      <h2>{t('programme.cycle.firms')}</h2>
      {firmTotals.length > 0 ? (
        <ChartGrid>
          {listFirmIndicators(firmTotals).map((indicator) => (
            <FirmChart totals={firmTotals} indicator={indicator} />
          ))}
        </ChartGrid>
      ) : (
        <p>{t('programme.cycle.noFirms')}</p>
      )}
      {months && <Months months={months} />}
    </>
  );
  return { title: t('programme.cycle.title'), body };
}
