// The report's first sheet: the vision, the quarter's figures and the targets.
import { sortBy } from 'es-toolkit';
import { Stat, Stats, Table } from '../../../components';
import { describeBases, formatFigure, getTargetName } from '../../../parts/programme/target-texts';
import { linkToCommitments } from '../../../parts/results/commitment-links';
import { Estimate, isOnlyEstimated } from '../../../parts/results/estimate';
import { joinWithDots } from '../../../texts/join';
import { keepsBooks, useMemberVisit, useVisit } from '../../../visit';
import type { ChartedTarget } from '../progress/query';
import { Standing, TargetCharts } from '../progress/target-charts';
import type { ClusterReport } from './query';

interface Reader {
  readonly clusterId: string;
  /** The agency's savings count by when they were recorded, so they have another label. */
  readonly isAgency: boolean;
}

/** The table lists all targets. The room that is left takes one to three rows of charts. */
function countCharts(targets: number): number {
  if (targets <= 9) return targets;
  return targets <= 18 ? 6 : 3;
}

export function TargetsSheet({ plan, plans, targets, quarter, clusterId, isAgency }: ClusterReport & Reader) {
  const { t } = useVisit();
  const byUrgency = sortBy(targets, [
    ({ standing }) => standing !== 'BEHIND',
    ({ standing }) => standing === 'UNKNOWN',
  ]);
  const charted = byUrgency.slice(0, countCharts(targets.length));
  return (
    <>
      {plan && (
        <p>
          <b>{plan.vision}</b> {joinWithDots(...plan.objectives)}
        </p>
      )}
      <PlanDates plan={plan} plans={plans} />
      {quarter && <QuarterFigures {...quarter} clusterId={clusterId} isAgency={isAgency} />}
      {quarter?.participants === null && targets.some(({ indicator }) => indicator === 'TAKING_PART') && (
        <small>{t('programme.report.takingPartSoFar')}</small>
      )}
      {targets.length > 0 && <TargetsTable targets={targets} />}
      <TargetCharts plan={plan} targets={charted} />
      {charted.length < targets.length && <small>{t('programme.report.moreCharts')}</small>}
    </>
  );
}

/** Says which version of the plan the report uses, and whether a newer one exists. */
function PlanDates({ plan, plans }: Pick<ClusterReport, 'plan' | 'plans'>) {
  const { t, format } = useVisit();
  if (!plan) return null;
  const next = plans.find(({ version }) => version > plan.version);
  const text = plan.version > 1 ? 'programme.report.planRevised' : 'programme.earlierPlan';
  return (
    <small>
      {joinWithDots(
        t(text, { day: format.dayAndYear(plan.adoptedAt) }),
        next && t('programme.report.laterRevision', { day: format.dayAndYear(next.adoptedAt) }),
      )}
    </small>
  );
}

function QuarterFigures({
  actions,
  participants,
  kept,
  saved,
  softSaved,
  isAgency,
  ...counted
}: NonNullable<ClusterReport['quarter']> & Reader) {
  const visit = useMemberVisit();
  const { t } = visit;
  const linkToKept = keepsBooks(visit) ? linkToCommitments(visit, counted) : undefined;
  const savings = saved && softSaved && { saved, softSaved };
  const savedLabel = t(isAgency ? 'programme.report.savingsRecorded' : 'programme.report.savedInQuarter');
  const withheld = { value: '–', note: t('quarters.withheldHelp') };
  const showShare = (share: typeof kept) =>
    share ? { value: share.n > 0 ? t('results.share', share) : '–' } : withheld;
  return (
    <Stats>
      <Stat label={t('programme.report.actionsInQuarter')} value={actions} />
      <Stat label={t('programme.report.tookPartInQuarter')} {...showShare(participants)} />
      <Stat label={t('programme.report.keptInQuarter')} href={linkToKept} {...showShare(kept)} />
      {savings && isOnlyEstimated(savings) ? (
        <Stat label={t('programme.report.estimatedInQuarter')} value={savings.softSaved} />
      ) : (
        <Stat
          label={savedLabel}
          {...(saved ? { value: saved, note: savings && <Estimate of={savings} /> } : withheld)}
        />
      )}
    </Stats>
  );
}

/** Lists each target with its figure at the start of the period, its figure at the end, and the figure to reach. */
function TargetsTable({ targets }: { readonly targets: readonly ChartedTarget[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const column = (label: string, name: 'atStart' | 'achieved' | 'value') => ({
    label,
    value: (target: ChartedTarget) => (target[name] === null ? null : Number(target[name])),
    cell: (target: ChartedTarget) => target[name] && formatFigure(visit, target, target[name]),
  });
  return (
    <Table
      name={t('programme.report.targets')}
      rows={targets}
      pageSize={Infinity}
      columns={{
        name: {
          label: t('programme.report.targets'),
          value: (target) => getTargetName(visit, target),
          note: (target) => describeBases(visit, target),
        },
        first: column(t('programme.report.start'), 'atStart'),
        reached: column(t('programme.report.end'), 'achieved'),
        value: column(t('programme.report.target'), 'value'),
        standing: {
          label: t('common.status'),
          value: ({ standing }) => t(`programme.standings.${standing}`),
          cell: (target) => <Standing of={target} />,
        },
      }}
    />
  );
}
