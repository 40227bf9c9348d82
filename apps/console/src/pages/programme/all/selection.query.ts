import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../../api/graphql';

export const selectionDocument = graphql(`
  query ClusterSelection {
    clusterSelection {
      criteria {
        name
        weight
      }
      candidates {
        cluster {
          id
          name
        }
        marks {
          criterion
          mark
          source
        }
        score
        rank
      }
      decision {
        clusters {
          id
        }
        decidedAt
        ranking {
          cluster {
            id
            name
          }
          score
        }
        reason
        evidence {
          path
        }
      }
    }
  }
`);
export type Selection = ResultField<typeof selectionDocument, 'clusterSelection'>;
export type Candidate = Selection['candidates'][number];

export const requireCluster = ({ cluster }: Pick<Candidate, 'cluster'>) =>
  orThrow(cluster, 'the cluster of a candidate');

export const findMark = (candidate: Candidate | undefined, name: string) =>
  candidate?.marks.find(({ criterion }) => criterion === name);
export const isChosen = ({ decision }: Selection, { cluster }: Pick<Candidate, 'cluster'>): boolean =>
  decision?.clusters.some(({ id }) => id === cluster?.id) ?? false;
