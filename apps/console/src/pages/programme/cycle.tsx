// The page about a cluster's "virtuous cycle", in which governance, joint action, benefits and trust each make the next
// one easier. The page compares the cluster's figures in two months, and shows how many members work together.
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
 * Two members have a tie if they took part in the same joint action. These are the fields of `ties`:
 * - `linked` counts the members that have a tie.
 * - `withoutAgent` is that count without the joint actions in which a development agent had a part.
 * - `withoutFirst` is that count without the member that took part in most joint actions.
 * - `enterprises` lists the members. The list is empty for viewers who may not see names.
 * - The `places` of a joint action are the indexes of its members in `enterprises`.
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

/** Each of these monthly figures is a row of the table. */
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

/** Shows what the cluster had reached by the end of the period's first month, and by the end of its last month. */
function Months({ months }: { readonly months: NonNullable<Cluster['months']> }) {
  const { t, format } = useVisit();
  const column = (month: (typeof months)[number]) => ({
    // The API gives a month by the first moment after it.
    label: format.dayAndYear(lastMomentBefore(month.asOf)),
    value: (figure: (typeof figures)[number]) => {
      const value = month[figure];
      // Attendance is null if nobody counted. It stays null, since 0 % would mean that nobody came.
      if (value === null) return null;
      return Math.round(Number(value));
    },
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
  const linkedIndexes = new Set(ties.actions.flatMap(({ places }) => places));
  const unlinkedMembers = ties.enterprises.filter((_, index) => !linkedIndexes.has(index));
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
      {unlinkedMembers.length > 0 && (
        <Table
          pageSize={10}
          title={t('programme.cycle.notLinked', { count: unlinkedMembers.length })}
          rows={unlinkedMembers}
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
