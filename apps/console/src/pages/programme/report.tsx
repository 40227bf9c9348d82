// The report on a cluster for a period. Each target has three figures: `first` at the start of the period, `reached` at
// its end, and the `value` to reach.
import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Table, Download } from '../../components';
import type { PageContent } from '../../frame';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { Seal, sealFields } from '../../parts/print/seal';
import { Activities } from './activities';
import { Totals } from './firms';
import { totalsFields } from './firms.query';
import { ClusterHeader, type ChosenCluster } from './header';
import { listNoticeRows } from './incomplete-sums';
import { planFields, trainingFields } from './query';
import { describeBasis, formatFigure, getTargetName } from '../../parts/programme/target-texts';
import { describeAttendance } from './training';
import type { Sheet } from '../../downloads/sheet';
import { listHeadings } from '../../downloads/columns';

const document = graphql(
  `
    query ProgrammeReport($id: ID!, $start: DateTime, $end: DateTime) {
      cluster(id: $id) {
        plans {
          ...PlanFields
        }
        targets(periodStartsAt: $start, periodEndsAt: $end) {
          name
          indicator
          level
          value
          first: atStart
          reached: achieved
          firms
          members
        }
        firmTotals {
          ...FirmTotalsFields
        }
        results(periodStartsAt: $start, periodEndsAt: $end) {
          members: participants
          saved {
            amount
            currency
          }
          action {
            __typename
            id
            title
            stage
          }
        }
        attendance(start: $start, end: $end) {
          members
          guests
          sexUnknown
          women
          men
          under35
        }
        trainings {
          ...TrainingFields
        }
      }
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields, planFields, trainingFields, totalsFields],
);

type Cluster = ResultField<typeof document, 'cluster'>;
type Target = NonNullable<Cluster['targets']>[number];
type ActionResult = NonNullable<Cluster['results']>[number];

/** A cluster’s plan, targets, trainings and joint actions in a period, to print or to save for a spreadsheet. */
export async function reportPage(visit: MemberVisit, chosen: ChosenCluster): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const { id, name } = chosen;
  const { start, end } = readPeriod(visit);
  const data = await visit.query(document, { id, start, end });
  const cluster = orThrow(data.cluster, 'the chosen cluster');
  const { targets, results, attendance } = cluster;
  // These fields are null for people who may not see totals of all members. Such people get no report.
  if (!targets || !results || !attendance) return undefined;

  // The period can lack its start, its end, or both.
  const isBeforeEnd = (time: string): boolean => !end || time < end;
  const isInPeriod = (time: string): boolean => (!start || time >= start) && isBeforeEnd(time);
  const wasOverByEnd = (year: number): boolean => !end || year < Number(format.field(end).slice(0, 'YYYY'.length));
  const plan = cluster.plans.findLast(({ adoptedAt }) => isBeforeEnd(adoptedAt));
  const trainings = cluster.trainings.filter(({ heldAt }) => isInPeriod(heldAt));
  // The firms' totals are those of the latest year that was over by the end of the period. The targets use the same
  // year.
  const totals = cluster.firmTotals.find(({ year }) => wasOverByEnd(year));
  const lastDay = end ? format.lastDay(end) : format.day(format.now);
  const period = start ? `${format.day(start)} – ${lastDay}` : lastDay;
  const sheet = (): Sheet => ({
    name: `${t('programme.report.title')} ${name}`,
    head: listHeadings(t, 'report'),
    rows: [
      ...targets.map((target) => buildTargetRow(visit, target)),
      ...results.map((result) => buildActionRow(visit, result)),
      ...trainings.map((training) => buildTrainingRow(visit, training)),
      ...(totals ? buildPracticeRows(visit, totals) : []),
      ...listNoticeRows(visit, chosen.hasIncompleteSums),
    ],
  });
  return {
    title: t('programme.report.title'),
    body: (
      <>
        <ClusterHeader cluster={chosen} seesTotals />
        <Card title={plan?.vision ?? t('programme.report.title')} note={period}>
          <PeriodForm />
        </Card>
        {targets.length > 0 && <TargetsTable targets={targets} />}
        {totals && <Totals of={totals} />}
        <Card title={t('programme.report.trainings')}>
          <p>{describeAttendance(visit, attendance)}</p>
        </Card>
        <Activities clusterId={id} plan={plan} actions={listActionsWithResults(visit, results)} trainings={trainings} />
        <Seal checkpoint={data.checkpoint} />
        <Download sheet={sheet} />
      </>
    ),
  };
}

function listActionsWithResults({ t, format }: MemberVisit, results: readonly ActionResult[]) {
  return results.flatMap(({ action, members, saved }) => {
    if (!action) return [];
    const participation = `${t('programme.report.reached')}: ${format.number(members)}`;
    const saving = `${t('saving.saved')}: ${format.money(saved)}`;
    return [{ ...action, result: `${participation}, ${saving}` }];
  });
}

// All rows of the spreadsheet share twelve columns, and each kind of row leaves some of them empty. The columns are:
// kind, name, date, figure at the start, figure at the end, target, saved, members, women, men, under 35, and firms.

const emptyCells = (count: number) => Array<null>(count).fill(null);

function buildTargetRow(visit: MemberVisit, target: Target) {
  const level = visit.t(`programme.levels.${target.level}`);
  const figures = [target.first, target.reached, target.value].map((value) => value && Number(value));
  return [level, getTargetName(visit, target), ...emptyCells(1), ...figures, ...emptyCells(5), target.firms];
}

function buildActionRow({ t }: MemberVisit, { action, members, saved }: ActionResult) {
  return [t('common.jointActions'), action?.title, ...emptyCells(4), { amount: saved.amount }, members];
}

function buildTrainingRow({ t, format }: MemberVisit, { topic, heldAt, attendance }: Cluster['trainings'][number]) {
  const counts = attendance ? [attendance.members, attendance.women, attendance.men, attendance.under35] : [];
  return [t('programme.report.trainings'), topic, format.field(heldAt), ...emptyCells(4), ...counts];
}

function buildPracticeRows({ t }: MemberVisit, totals: Cluster['firmTotals'][number]) {
  return totals.practices.map(({ practice, firms }) => [
    t('programme.firms.practices'),
    t(`programme.practices.${practice}`),
    String(totals.year),
    ...emptyCells(1),
    firms,
    ...emptyCells(6),
    totals.firms,
  ]);
}

/** Lists each target with its figure at the start of the period, its figure at the end, and the figure to reach. */
function TargetsTable({ targets }: { readonly targets: readonly Target[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const column = (label: string, name: 'first' | 'reached' | 'value') => ({
    label,
    value: (target: Target) => (target[name] === null ? null : Number(target[name])),
    cell: (target: Target) => target[name] && formatFigure(visit, target, target[name]),
  });
  return (
    <Table
      title={t('programme.report.targets')}
      rows={targets}
      pageSize={Infinity}
      columns={{
        name: {
          label: t('common.name'),
          value: (target) => getTargetName(visit, target),
          note: (target) => describeBasis(visit, target),
        },
        first: column(t('programme.report.start'), 'first'),
        reached: column(t('programme.report.end'), 'reached'),
        value: column(t('programme.report.target'), 'value'),
      }}
    />
  );
}
