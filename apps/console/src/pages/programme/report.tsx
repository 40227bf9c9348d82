import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { PeriodForm, periodIn } from '../print/period';
import { Seal, sealFields } from '../print/seal';
import { Activities } from './activities';
import { planFields, trainingFields } from './query';
import { figureOf } from './targets';
import { attendanceIn } from './training';

const document = graphql(
  `
    query ProgrammeReport($id: ID!, $start: DateTime, $end: DateTime) {
      cluster(id: $id) {
        plans {
          ...PlanFields
        }
        targets(start: $start, end: $end) {
          name
          indicator
          level
          value
          first
          reached
        }
        results(start: $start, end: $end) {
          members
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
  [sealFields, planFields, trainingFields],
);

type Target = NonNullable<NonNullable<ResultOf<typeof document>['cluster']>['targets']>[number];

/** A computed figure has a name in each language. Others have the name that people gave them. */
const nameOf = ({ t }: MemberVisit, { indicator, name }: Target): string =>
  indicator ? t(`programme.indicators.${indicator}`) : name;

interface Cluster {
  readonly id: string;
  readonly name: string;
}

/** A cluster’s plan, targets, trainings and joint actions in a period, to print or to save for a spreadsheet. */
export async function report(visit: MemberVisit, { id, name }: Cluster): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const { start, end } = periodIn(visit);
  const { cluster, checkpoint } = await visit.query(document, { id, start, end });
  const { targets, results, attendance } = cluster!;
  // To people who may not see totals of all members, the API answers null, and there is no page for them.
  if (!targets || !results || !attendance) return undefined;
  const plan = cluster!.plans.findLast(({ adoptedAt }) => !end || adoptedAt < end);
  const trainings = cluster!.trainings.filter(({ heldAt }) => (!start || heldAt >= start) && (!end || heldAt < end));
  return {
    title: t('programme.report.title'),
    body: (
      <>
        <PageHeader
          back={[linkTo('clusters', id), t('programme.title')]}
          title={plan?.vision ?? t('programme.report.title')}
        >
          <p>
            {[name, start && format.day(start), end ? format.lastDay(end) : format.day(format.now)]
              .filter(Boolean)
              .join(' – ')}
          </p>
        </PageHeader>
        <PeriodForm visit={visit} />
        <TargetsTable visit={visit} targets={targets} />
        <section>
          <h2>{t('programme.report.trainings')}</h2>
          <p>{attendanceIn(visit, attendance)}</p>
        </section>
        <Activities
          visit={visit}
          clusterId={id}
          plan={plan}
          actions={results.flatMap(({ action, members, saved }) => {
            const result = `${t('programme.training.counts.members')}: ${format.number(members)}, ${t('programme.report.saved')}: ${format.money(saved)}`;
            return action ? [{ ...action, result }] : [];
          })}
          trainings={trainings}
        />
        <Seal checkpoint={checkpoint} />
      </>
    ),
    table: {
      name: `${t('programme.report.title')} ${name}`,
      head: [
        ...[
          '',
          t('programme.report.name'),
          t('print.columns.day'),
          t('programme.report.start'),
          t('programme.report.end'),
          t('programme.report.target'),
          t('programme.report.saved'),
        ],
        ...Object.values(t.labels('programme.training.counts', ['members', 'women', 'men', 'under35'])),
      ],
      // The rows of targets, joint actions and trainings share these columns. Each kind leaves some of them empty.
      rows: [
        ...targets.map((target) => [
          ...[t(`programme.levels.${target.level}`), nameOf(visit, target), null],
          ...[target.first, target.reached, target.value].map((value) => value && Number(value)),
        ]),
        ...results.map(({ action, members, saved }) => [
          ...[t('programme.report.actions'), action?.title, null, null, null, null],
          ...[Number(saved.amount), members],
        ]),
        ...trainings.map(({ topic, heldAt, attendance: came }) => [
          ...[t('programme.report.trainings'), topic, format.field(heldAt), null, null, null, null],
          ...(came ? [came.members, came.women, came.men, came.under35] : []),
        ]),
      ],
    },
  };
}

/** Each target with its figure at the start of the period, at its end, and the one to reach. */
function TargetsTable({ visit, targets }: { readonly visit: MemberVisit; readonly targets: readonly Target[] }) {
  const { t } = visit;
  return (
    <section>
      <table>
        <tr>
          {[
            t('programme.report.name'),
            t('programme.report.start'),
            t('programme.report.end'),
            t('programme.report.target'),
          ].map((title, place) => (
            <th scope="col" class={place > 0 ? 'r' : undefined}>
              {title}
            </th>
          ))}
        </tr>
        {targets.map((target) => (
          <tr>
            <td>{nameOf(visit, target)}</td>
            {[target.first, target.reached, target.value].map((value) => (
              <td class="r">{value && figureOf(visit, target, value)}</td>
            ))}
          </tr>
        ))}
      </table>
    </section>
  );
}
