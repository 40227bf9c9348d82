import { graphql, type ResultField } from '../../api/graphql';
import { Card, Table, Download } from '../../components';
import type { PageContent } from '../../frame';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { Seal, sealFields } from '../../parts/print/seal';
import { Activities } from './activities';
import { Totals } from './firms';
import { totalsFields } from './firms.query';
import { ClusterHeader, type Chosen } from './header';
import { planFields, trainingFields } from './query';
import { describeBasis, formatFigure, getTargetName } from './targets';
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

type Target = NonNullable<ResultField<typeof document, 'cluster'>['targets']>[number];

/** A cluster’s plan, targets, trainings and joint actions in a period, to print or to save for a spreadsheet. */
export async function report(visit: MemberVisit, chosen: Chosen): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const { id, name } = chosen;
  const { start, end } = readPeriod(visit);
  const { cluster, checkpoint } = await visit.query(document, { id, start, end });
  const { targets, results, attendance } = cluster!;
  // To people who may not see totals of all members, the API answers null, and there is no page for them.
  if (!targets || !results || !attendance) return undefined;
  const plan = cluster!.plans.findLast(({ adoptedAt }) => !end || adoptedAt < end);
  const trainings = cluster!.trainings.filter(({ heldAt }) => (!start || heldAt >= start) && (!end || heldAt < end));
  // The latest year that was over by the end of the period, as in the targets.
  const totals = cluster!.firmTotals.find(({ year }) => !end || year < Number(format.field(end).slice(0, 4)));
  const sheet = (): Sheet => ({
    name: `${t('programme.report.title')} ${name}`,
    head: listHeadings(t, 'report'),
    // The rows of targets, joint actions and trainings share these columns. Each kind leaves some of them empty.
    rows: [
      ...targets.map((target) => [
        ...[t(`programme.levels.${target.level}`), getTargetName(visit, target), null],
        ...[target.first, target.reached, target.value].map((value) => value && Number(value)),
        ...[null, null, null, null, null, target.firms],
      ]),
      ...results.map(({ action, members, saved }) => [
        ...[t('common.jointActions'), action?.title, null, null, null, null],
        ...[Number(saved.amount), members],
      ]),
      ...trainings.map(({ topic, heldAt, attendance: came }) => [
        ...[t('programme.report.trainings'), topic, format.field(heldAt), null, null, null, null],
        ...(came ? [came.members, came.women, came.men, came.under35] : []),
      ]),
      ...(totals?.practices ?? []).map(({ practice, firms }) => [
        ...[t('programme.firms.practices'), t(`programme.practices.${practice}`), String(totals!.year), null, firms],
        ...[null, null, null, null, null, null, totals!.firms],
      ]),
    ],
  });
  return {
    title: t('programme.report.title'),
    body: (
      <>
        <ClusterHeader cluster={chosen} seesTotals />
        <Card
          title={plan?.vision ?? t('programme.report.title')}
          note={[start && format.day(start), end ? format.lastDay(end) : format.day(format.now)]
            .filter(Boolean)
            .join(' – ')}
        >
          <PeriodForm />
        </Card>
        {targets.length > 0 && <TargetsTable targets={targets} />}
        {totals && <Totals of={totals} />}
        <Card title={t('programme.report.trainings')}>
          <p>{describeAttendance(visit, attendance)}</p>
        </Card>
        <Activities
          clusterId={id}
          plan={plan}
          actions={results.flatMap(({ action, members, saved }) => {
            const result = `${t('programme.report.reached')}: ${format.number(members)}, ${t('saving.saved')}: ${format.money(saved)}`;
            return action ? [{ ...action, result }] : [];
          })}
          trainings={trainings}
        />
        <Seal checkpoint={checkpoint} />
        <Download sheet={sheet} />
      </>
    ),
  };
}

/** Each target with its figure at the start of the period, at its end, and the one to reach. */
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
