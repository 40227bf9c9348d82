// The report on a cluster for a period, on two sheets or as a spreadsheet.
import { withQuery } from '../../../address/with-query';
import { Download, PrintSheet, TightSheets } from '../../../components';
import type { PageContent } from '../../../frame';
import { PeriodForm } from '../../../parts/pickers/period';
import { Seal } from '../../../parts/print/seal';
import { loadMissingQuarters } from '../../../parts/programme/missing-quarters';
import { joinWithDots } from '../../../texts/join';
import { lastMomentBefore } from '../../../texts/moments';
import { withParameter, type MemberVisit } from '../../../visit';
import { ClusterHeader, type ChosenCluster } from '../header';
import { describePeriod, QuarterMenu, readReportPeriod } from './quarters';
import { loadReport } from './query';
import { buildSpreadsheet } from './spreadsheet';
import { TargetsSheet } from './targets-sheet';
import { WorkSheet } from './work-sheet';

export async function reportPage(visit: MemberVisit, cluster: ChosenCluster): Promise<PageContent | undefined> {
  const { t, who } = visit;
  const isAgency = Boolean(cluster.visibleUntil);
  const period = readReportPeriod(visit, cluster);
  // Officers' programs expect the plan as it was at the period's end. The page's own links ask for the plan that it shows.
  const { searchParams } = visit.address;
  const ignoresLaterPlans = !isAgency && searchParams.has('download') && searchParams.get('plan') !== 'revised';
  const linkToFile = (download: string) => withQuery(withParameter(visit, 'plan', 'revised'), { download });
  const report = await loadReport(visit, cluster.id, period, ignoresLaterPlans);
  if (!report) return undefined;
  const { quarter, days } = describePeriod(visit, period);
  const title = joinWithDots(t('programme.report.title'), quarter);
  const from = joinWithDots(cluster.name, who.association?.name);
  const covered = [
    ...report.plans.map(({ startsAt }) => startsAt),
    ...report.independence.map(({ endsAt }) => lastMomentBefore(endsAt)),
  ];
  const body = (
    <>
      <ClusterHeader cluster={cluster} actions={<QuarterMenu cluster={cluster} covers={covered} />} />
      {!isAgency && <PeriodForm />}
      <TightSheets>
        <PrintSheet from={from} title={title} details={days}>
          <TargetsSheet {...report} clusterId={cluster.id} isAgency={isAgency} />
          {cluster.hasIncompleteSums && <small class="print-only">{t('programme.incompleteSums')}</small>}
          {isAgency && (await loadMissingQuarters(visit, cluster.id, period.end))}
        </PrintSheet>
        <PrintSheet from={from} title={t('programme.report.work')} details={days}>
          <WorkSheet {...report} />
          {isAgency && <small class="print-only">{t('programme.report.agencyRule')}</small>}
          <Seal checkpoint={report.checkpoint} />
        </PrintSheet>
      </TightSheets>
      <Download sheet={() => buildSpreadsheet(visit, cluster, report)} link={linkToFile} />
    </>
  );
  return { title, body };
}
