// Loads a cluster's report for a period: its progress towards its targets, its results, its network and its trainings.
import { instant, orThrow } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { sealFields } from '../../../parts/print/seal';
import { datedActionFields } from '../../../parts/programme/action-day';
import { lastTwelveMonths } from '../../../parts/results/months';
import type { MemberVisit } from '../../../visit';
import { loadNetwork } from '../network/query';
import { loadProgress, type Period } from '../progress/query';
import { trainingFields } from '../query';
import { listQuarters, isSamePeriod } from './quarters';

const document = graphql(
  `
    query ProgrammeReport($id: ID!, $start: DateTime, $end: DateTime, $isQuarter: Boolean!, $quarters: Int) {
      cluster(id: $id) {
        quarters(last: $quarters) @include(if: $isQuarter) {
          start
          end
          isOver
          actions
          participants {
            k
            n
          }
          kept {
            k
            n
          }
          saved {
            amount
            currency
          }
          softSaved {
            amount
            currency
          }
        }
        results(periodStartsAt: $start, periodEndsAt: $end) {
          members: participants
          saved {
            amount
            currency
          }
          softSaved {
            amount
            currency
          }
          action {
            ...DatedActionFields
          }
        }
        attendance(start: $start, end: $end, byQuarter: true) {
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
  [datedActionFields, sealFields, trainingFields],
);

/** Returns undefined for a viewer who may not follow the cluster. The agency gets no results of single joint actions. */
export async function loadReport(visit: MemberVisit, id: string, { start, end }: Period, ignoresLaterPlans: boolean) {
  const progress = await loadProgress(visit, id, { start, end, ignoresLaterPlans });
  if (!progress) return undefined;
  const isPeriod = (quarter: Period) => isSamePeriod(quarter, { start, end });
  // If the period is a quarter, this many of the latest quarters reach back to it. Otherwise it is 0.
  const quarters = listQuarters(visit).findIndex(isPeriod) + 1;
  const data = await visit.query(document, { id, start, end, quarters, isQuarter: quarters > 0 });
  const cluster = orThrow(data.cluster, 'the chosen cluster');
  return {
    ...progress,
    checkpoint: data.checkpoint,
    quarter: cluster.quarters?.find(isPeriod),
    results: cluster.results ?? [],
    network: await loadNetwork(visit, id, { start: start ?? instant(0), end: end ?? lastTwelveMonths(visit).end }),
    attendance: cluster.attendance,
    trainings: cluster.trainings.filter(({ heldAt }) => (!start || heldAt >= start) && (!end || heldAt < end)),
  };
}

export type ClusterReport = NonNullable<Awaited<ReturnType<typeof loadReport>>>;
