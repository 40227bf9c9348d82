import { Temporal } from 'temporal-polyfill';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Checks, Columns, LineChart } from '../../components';
import type { PageContent } from '../../frame';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit, type MemberVisit } from '../../visit';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { Network, tieFields } from '../../parts/results/network';
import { ClusterHeader, type Chosen } from './header';

/**
 * `ties` counts the members that joint actions link. `withoutAgent` leaves out joint actions in which a development
 * agent had a part. `withoutFirst` leaves out the member that took part in most joint actions.
 */
const document = graphql(
  `
    query Cycle($id: ID!, $start: DateTime!, $end: DateTime!) {
      cluster(id: $id) {
        months(start: $start, end: $end) {
          asOf
          members
          plans
          meetings
          attendance
          withoutAgent
          trained
          actions
          takingPart
          saved
          linked
        }
        ties {
          ...TieFields
          density
          withoutAgent
          withoutFirst
        }
      }
    }
  `,
  [tieFields],
);

/** The parts of the virtuous cycle, each with its monthly figures. Each part makes the next one easier. */
const parts = {
  governance: ['meetings', 'attendance', 'withoutAgent', 'members', 'plans'],
  together: ['actions', 'takingPart'],
  performance: ['saved', 'trained'],
  trust: ['linked'],
} as const;

type Cluster = ResultField<typeof document, 'cluster'>;

function Months({ months }: { readonly months: NonNullable<Cluster['months']> }) {
  const { t, format } = useVisit();
  // The API gives a month by the first moment after it.
  const labels = months.map(({ asOf }) => format.month(lastMomentBefore(asOf)));
  const chart = (figure: (typeof parts)[keyof typeof parts][number]) => {
    // Attendance is null if nobody counted. 0 % would mean that nobody came.
    const values = months.map((month) => (month[figure] === null ? null : Math.round(Number(month[figure]))));
    const [label, last = null] = [t(`programme.cycle.figures.${figure}`), values.at(-1)];
    return (
      <div>
        <p class="row ends">
          {label} <b>{last === null ? '–' : format.number(last)}</b>
        </p>
        {values.some(Boolean) && (
          <LineChart title={label} across={t('results.month')} labels={labels} series={[{ label, values }]} isSmall />
        )}
      </div>
    );
  };
  return (
    <Columns>
      {Object.entries(parts).map(([part, figures]) => (
        <Card title={t(`programme.cycle.parts.${part as keyof typeof parts}`)}>{figures.map(chart)}</Card>
      ))}
    </Columns>
  );
}

function Ties({ ties }: { readonly ties: NonNullable<Cluster['ties']> }) {
  const { t, format } = useVisit();
  const members = format.number(ties.members);
  return (
    <Network of={ties}>
      <Checks
        of={[
          { text: t('programme.cycle.density', { share: format.wholePercent(ties.density) }) },
          { text: t('programme.cycle.withoutAgent', { linked: format.number(ties.withoutAgent), members }) },
          { text: t('programme.cycle.withoutFirst', { linked: format.number(ties.withoutFirst), members }) },
        ]}
      />
    </Network>
  );
}

/** How a cluster develops, month by month, and who acted together with whom. */
export async function cycle(visit: MemberVisit, cluster: Chosen): Promise<PageContent | undefined> {
  const chosenPeriod = readPeriod(visit);
  const end = chosenPeriod.end ?? visit.format.now;
  const localEnd = Temporal.Instant.from(end).toZonedDateTimeISO(visit.format.timeZone);
  const start = chosenPeriod.start ?? localEnd.subtract({ months: 11 }).toInstant().toString();
  const { months, ties } = (await visit.query(document, { id: cluster.id, start, end })).cluster!;
  // Both are null if the viewer may not see totals of all members.
  if (!months || !ties) return undefined;
  const body = (
    <>
      <ClusterHeader cluster={cluster} seesTotals />
      <Ties ties={ties} />
      <PeriodForm />
      <Months months={months} />
    </>
  );
  return { title: visit.t('programme.cycle.title'), body };
}
