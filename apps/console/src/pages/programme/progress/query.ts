// What the pages Progress and Report share: the targets with their courses, and the figures of the other charts.
import { orThrow } from '@jointly/kernel';
import { zip } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { totalsFields } from '../firms.query';
import { activityFields } from '../query';
import { findAdoptedPlan, findRevisedPlan } from './plan-of-period';

const plansDocument = graphql(`
  query PlanVersions($id: ID!) {
    cluster(id: $id) {
      plans {
        version
        adoptedAt
        startsAt
        endsAt
        vision
        objectives
      }
    }
  }
`);

const document = graphql(
  `
    query ClusterProgress($id: ID!, $version: Int, $start: DateTime, $end: DateTime, $chartStart: DateTime) {
      cluster(id: $id) {
        targets(version: $version, periodStartsAt: $start, periodEndsAt: $end, byQuarter: true, onlyWholeSums: true) {
          name
          indicator
          level
          value
          atStart
          achieved
          expected
          standing
          firms
          members
          firmsAtStart
          membersAtStart
        }
        targetCourses(version: $version, periodEndsAt: $end, onlyWholeSums: true) {
          expectedAtStart
          points {
            endsAt: asOf
            achieved
            firms
            members
          }
        }
        independence(periodStartsAt: $chartStart, periodEndsAt: $end) {
          endsAt: end
          startedByMembers {
            k
            n
          }
          withoutAgent {
            k
            n
          }
        }
        activities(version: $version, periodEndsAt: $end) {
          ...ActivityFields
        }
        firmTotals {
          ...FirmTotalsFields
        }
      }
    }
  `,
  [activityFields, totalsFields],
);

export interface Period {
  readonly start: string | null;
  readonly end: string | null;
}

/**
 * Loads the state at the period's end. Returns undefined for a viewer who may not follow the cluster. A revision of the
 * plan still counts if it was adopted in the quarter after the period. With `ignoresLaterPlans`, only a plan that was
 * adopted before the period's end counts.
 */
export async function loadProgress(
  visit: MemberVisit,
  id: string,
  {
    ignoresLaterPlans,
    ...period
  }: Period & { readonly chartStart?: string | null; readonly ignoresLaterPlans?: boolean },
) {
  const { end } = period;
  const { plans } = orThrow((await visit.query(plansDocument, { id })).cluster, 'the chosen cluster');
  const plan = ignoresLaterPlans ? findAdoptedPlan(plans, end) : findRevisedPlan(visit, plans, end);
  const data = await visit.query(document, { id, version: plan?.version ?? null, ...period });
  const { targets, targetCourses, independence, activities, firmTotals } = orThrow(data.cluster, 'the chosen cluster');
  if (!targets || !targetCourses || !independence) return undefined;
  const wasOver = (year: number): boolean => !end || year < Number(visit.format.year(end));
  return {
    plans,
    plan,
    independence,
    activities,
    targets: zip(targets, targetCourses).map(([target, course]) => ({ ...target, ...course })),
    firmTotals: firmTotals.filter(({ year }) => wasOver(year)),
  };
}

export type Progress = NonNullable<Awaited<ReturnType<typeof loadProgress>>>;
export type ChartedTarget = Progress['targets'][number];
