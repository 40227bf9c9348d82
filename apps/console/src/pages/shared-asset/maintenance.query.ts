import { graphql, type ResultField } from '../../api/graphql';

export const upkeepDocument = graphql(`
  query Upkeep($id: ID!) {
    sharedAsset(id: $id) {
      lastMaintenanceId
      maintenancePlan {
        everyDays
        everyUnits
        lastDoneAt
        lastReading
      }
      maintenance(first: 30) {
        nodes {
          id
          title
          note
          start
          end
          status
          completedAt
        }
      }
      damages {
        id
        at
        summary
      }
    }
  }
`);

export type Upkeep = ResultField<typeof upkeepDocument, 'sharedAsset'>;
export type Work = Upkeep['maintenance']['nodes'][number];
