// Compares a cluster's running totals at two moments.
import type { ResultOf } from 'gql.tada';
import { Temporal } from 'temporal-polyfill';
import { graphql } from '../../../api/graphql';
import { Table } from '../../../components';
import { formatFigure } from '../../../parts/programme/target-texts';
import { lastMomentBefore } from '../../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Period } from './query';

const monthFields = graphql(`
  fragment ClusterMonthFields on ClusterMonth {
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
`);

const document = graphql(
  `
    query ClusterMonths($id: ID!, $beforeStart: DateTime!, $start: DateTime!, $beforeEnd: DateTime!, $end: DateTime!) {
      cluster(id: $id) {
        first: months(periodStartsAt: $beforeStart, periodEndsAt: $start) {
          ...ClusterMonthFields
        }
        last: months(periodStartsAt: $beforeEnd, periodEndsAt: $end) {
          ...ClusterMonthFields
        }
      }
    }
  `,
  [monthFields],
);

/** Asks only for the two edges, so a long period costs no more. Without a start, it begins a year before its last month. */
export async function loadMonths({ query, format }: MemberVisit, id: string, period: Period) {
  const end = period.end ?? format.now;
  const localEnd = Temporal.Instant.from(end).toZonedDateTimeISO(format.timeZone);
  const start = period.start ?? localEnd.subtract({ years: 1 }).with({ day: 1 }).startOfDay().toInstant().toString();
  const { cluster } = await query(document, {
    id,
    start,
    end,
    beforeStart: lastMomentBefore(start),
    beforeEnd: lastMomentBefore(end),
  });
  return [...(cluster?.first ?? []), ...(cluster?.last ?? [])];
}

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

/** Shows what the cluster had reached at the period's start and at its end. */
export function Months({ months }: { readonly months: readonly ResultOf<typeof monthFields>[] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const column = (month: (typeof months)[number]) => ({
    // The API gives a month by the first moment after it.
    label: format.dayAndYear(lastMomentBefore(month.asOf)),
    value: (figure: (typeof figures)[number]) => {
      const value = month[figure];
      // Attendance is null if nobody counted. It stays null, since 0 % would mean that nobody came.
      if (value === null) return null;
      return Math.round(Number(value));
    },
    cell: (figure: (typeof figures)[number]) => {
      const value = month[figure];
      if (value === null) return figure === 'attendance' ? t('programme.cycle.notCounted') : '–';
      return formatFigure(visit, { indicator: figure === 'saved' ? 'SAVED' : null }, String(Math.round(Number(value))));
    },
  });
  const firstMonth = months.length > 1 && months[0];
  const lastMonth = months.at(-1);
  return (
    <Table
      title={t('programme.cycle.soFar')}
      note={t('programme.runningTotals')}
      rows={figures}
      columns={{
        name: { label: t('record.association.what'), value: (figure) => t(`programme.cycle.figures.${figure}`) },
        first: firstMonth && column(firstMonth),
        last: lastMonth && column(lastMonth),
      }}
    />
  );
}
