import { orThrow } from '@jointly/kernel';
import { Temporal } from 'temporal-polyfill';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Checks, Table } from '../../components';
import type { PageContent } from '../../frame';
import { lastMomentBefore } from '../../texts/moments';
import { useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { PeriodForm, readPeriod } from '../../parts/pickers/period';
import { ClusterHeader, type ChosenCluster } from './header';

/**
 * `ties` counts the members that joint actions link. `withoutAgent` leaves out joint actions in which a development
 * agent had a part. `withoutFirst` leaves out the member that took part in most joint actions. `enterprises` is
 * empty for viewers who may not see names, and `places` are positions in it.
 */
const document = graphql(`
  query Cycle($id: ID!, $start: DateTime!, $end: DateTime!) {
    cluster(id: $id) {
      months(periodStartsAt: $start, periodEndsAt: $end) {
        asOf
        members
        plans
        meetings
        attendance
        withoutAgent
        trained
        actions
        takingPart: participants
        saved
        linked
      }
      ties {
        members
        linked
        density
        withoutAgent
        withoutFirst
        enterprises {
          id
          name
        }
        actions {
          places
        }
      }
    }
  }
`);

/** The figures of the virtuous cycle: governance, joint action, benefits and trust. Each makes the next one easier. */
const figures = [
  'members',
  'plans',
  'meetings',
  'attendance',
  'withoutAgent',
  'actions',
  'takingPart',
  'saved',
  'trained',
  'linked',
] as const;

type Cluster = ResultField<typeof document, 'cluster'>;

/** What the cluster had reached by the end of the first month, and of the last. */
function Months({ months }: { readonly months: NonNullable<Cluster['months']> }) {
  const { t, format } = useVisit();
  const column = (month: (typeof months)[number]) => ({
    // The API gives a month by the first moment after it.
    label: format.dayAndYear(lastMomentBefore(month.asOf)),
    // Attendance is null if nobody counted. 0 % would mean that nobody came.
    value: (figure: (typeof figures)[number]) => month[figure] && Math.round(Number(month[figure])),
  });
  const firstMonth = months.length > 1 && months[0];
  const lastMonth = months.at(-1);
  return (
    <Table
      name={t('programme.cycle.title')}
      rows={figures}
      columns={{
        name: { label: t('record.association.what'), value: (figure) => t(`programme.cycle.figures.${figure}`) },
        first: firstMonth && column(firstMonth),
        last: lastMonth && column(lastMonth),
      }}
    />
  );
}

/** How closely the members work together, and who is not linked yet. */
function Ties({ ties }: { readonly ties: NonNullable<Cluster['ties']> }) {
  const { t, format, linkTo } = useMemberVisit();
  const formatShare = (linked: number) => ({ linked: format.number(linked), members: format.number(ties.members) });
  const linkedPlaces = new Set(ties.actions.flatMap(({ places }) => places));
  const unlinked = ties.enterprises.filter((_, place) => !linkedPlaces.has(place));
  return (
    <>
      <Card title={t('programme.cycle.linked', formatShare(ties.linked))}>
        <Checks
          of={[
            { text: t('programme.cycle.density', { share: format.wholePercent(ties.density) }) },
            { text: t('programme.cycle.withoutAgent', formatShare(ties.withoutAgent)) },
            { text: t('programme.cycle.withoutFirst', formatShare(ties.withoutFirst)) },
          ]}
        />
      </Card>{' '}
      {unlinked.length > 0 && (
        <Table
          pageSize={10}
          title={t('programme.cycle.notLinked', { count: unlinked.length })}
          rows={unlinked}
          columns={{ name: { label: t('common.member'), value: format.name, href: ({ id }) => linkTo('members', id) } }}
        />
      )}
    </>
  );
}

/** How a cluster developed in a period, and how closely its members work together. */
export async function cyclePage(visit: MemberVisit, cluster: ChosenCluster): Promise<PageContent | undefined> {
  const chosenPeriod = readPeriod(visit);
  const end = chosenPeriod.end ?? visit.format.now;
  const localEnd = Temporal.Instant.from(end).toZonedDateTimeISO(visit.format.timeZone);
  // Without a chosen start, the period covers twelve calendar months, including the month of its end.
  const start = chosenPeriod.start ?? localEnd.subtract({ months: 11 }).toInstant().toString();
  const data = await visit.query(document, { id: cluster.id, start, end });
  const { months, ties } = orThrow(data.cluster, 'the chosen cluster');
  // Both are null if the viewer may not see totals of all members.
  if (!months || !ties) return undefined;
  const body = (
    <>
      <ClusterHeader cluster={cluster} seesTotals />
      <PeriodForm />
      <Months months={months} />
      <Ties ties={ties} />
    </>
  );
  return { title: visit.t('programme.cycle.title'), body };
}
