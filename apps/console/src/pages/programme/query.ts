import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import { stageFields } from '../../parts/joint-actions/shown-stage';
import { datedActionFields } from '../../parts/programme/action-day';

/** The clusters of the association, to find the one that a page is about. */
export const clustersDocument = graphql(`
  query Clusters {
    clusterSelection {
      criteria {
        weight
      }
    }
    clusters(first: 100) {
      nodes {
        id
        name
        isFollowed
        visibleUntil: visiblePeriodEndsAt
        plans(first: 1) {
          startsAt
        }
      }
    }
  }
`);

const planFields = graphql(
  `
    fragment PlanFields on ClusterPlan {
      version
      adoptedAt
      startsAt
      endsAt
      vision
      objectives
      activities {
        name
        responsible
        dueAt
        actions {
          ...DatedActionFields
          ...StageFields
        }
      }
      targets {
        name
        indicator
        level
        value
        forWhom
        every
        isLowerBetter
        reporter {
          id
          name
        }
      }
    }
  `,
  [datedActionFields, stageFields],
);

export const activityFields = graphql(`
  fragment ActivityFields on ActivityProgress {
    name
    responsible
    dueAt
    status
    statusChangedAt
    isDue
    isOverdue
  }
`);

export const trainingFields = graphql(`
  fragment TrainingFields on Training {
    id
    topic
    place
    heldAt
    activity
    trainer {
      name
    }
    attendance {
      members
      guests
      sexUnknown
      women
      men
      under35
    }
  }
`);

/**
 * Queries a cluster with its plan, its figures and its joint actions. `plans` lists all versions of the plan, the
 * current one last. `readiness` says which members would take part in an activity. `declined` counts the reasons for
 * which members declined joint actions. `twins` are partner clusters elsewhere. A target's `first` is its figure when
 * the plan started, and `reached` is its latest figure. `networks` is queried only to learn whether any exist.
 */
export const programmeDocument = graphql(
  `
    query Programme($id: ID!, $version: Int, $supplier: String) {
      cluster(id: $id) {
        id
        isFollowed
        stage
        stageEvidence {
          path
        }
        proposedStage
        study {
          studiedAt
          hindrances
          strengths
          weaknesses
          opportunities
          threats
          demand {
            buyer
            product
            requirements
          }
          capacities {
            institution
            offers
            lacks
          }
          evidence {
            path
          }
        }
        bodies {
          body
          seats {
            name
            stakeholder
          }
        }
        minutes {
          id
          body
          heldAt
          decided
          present
          invited
          evidence {
            ...EarlierPaperFields
          }
        }
        duties {
          id
          supplier {
            id
            name
          }
          task
          dueAt
          outcome
          evidence {
            ...EarlierPaperFields
          }
        }
        twins {
          id
          name
          territory
          results {
            id
            kind
            title
            happenedAt
            participants
            evidence {
              ...EarlierPaperFields
            }
          }
        }
        readiness {
          activity
          members
          enterprises {
            id
          }
        }
        declined {
          reason
          count
        }
        plans {
          ...PlanFields
        }
        activities {
          ...ActivityFields
        }
        targets(version: $version, byQuarter: true, onlyWholeSums: true) {
          first: baseline
          firmsAtStart
          membersAtStart
          reached: achieved
          firms
          members
        }
        trainings {
          ...TrainingFields
        }
        figures {
          id
          name
          value
          countedAt
          method
          evidence {
            ...EarlierPaperFields
          }
        }
      }
      networks(first: 1) {
        nodes {
          id
        }
      }
      suppliers(first: 100, search: $supplier) {
        pageInfo {
          hasNextPage
        }
        nodes {
          id
          name
          institution
          status
        }
      }
      records: jointActions(first: 100, clusterId: $id, types: ["RecordedAction"]) {
        pageInfo {
          hasNextPage
        }
        nodes {
          ...DatedActionFields
          ...StageFields
        }
      }
      jointActions(first: 100, clusterId: $id, withoutRecords: true) {
        nodes {
          ...DatedActionFields
          ...StageFields
        }
      }
    }
  `,
  [activityFields, datedActionFields, earlierPaperFields, planFields, stageFields, trainingFields],
);

export type Programme = ResultOf<typeof programmeDocument>;
export type Cluster = NonNullable<Programme['cluster']>;
export type Plan = Cluster['plans'][number];
export type Target = Plan['targets'][number];
export type Activity = Cluster['activities'][number];
export type Training = Cluster['trainings'][number];
export type Attendance = NonNullable<Training['attendance']>;
export type Action = NonNullable<Programme['jointActions']>['nodes'][number];

export interface ClusterProps {
  readonly cluster: Cluster;
  /** Whether the viewer may plan for the cluster, and so change what is shown of it. */
  readonly isPlanner: boolean;
}
