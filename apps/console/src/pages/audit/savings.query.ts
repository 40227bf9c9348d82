// Loads what an auditor needs to trace a saving: from the association to a joint action, then to a member, and finally
// to the entries of the log (`sources`).
import { graphql, type ResultField } from '../../api/graphql';
import { entryFields } from './entry-parts';
import { backingFields } from './saving-backing';

export const traceDocument = graphql(
  `
    query SavingTrace($actionId: ID, $enterpriseId: ID) {
      savingTrace(actionId: $actionId, enterpriseId: $enterpriseId) {
        within {
          id
          name
        }
        savingBacking {
          ...BackingFields
        }
        total {
          saved {
            amount
            currency
          }
          membersSaved {
            amount
            currency
          }
          borneByAssociation {
            amount
            currency
          }
          uncounted {
            amount
            currency
          }
          softSaved {
            amount
            currency
          }
        }
        parts {
          of {
            id
            name
          }
          saved {
            amount
            currency
          }
          membersSaved {
            amount
            currency
          }
          borneByAssociation {
            amount
            currency
          }
          uncounted {
            amount
            currency
          }
        }
        totals {
          basis
          isHard
          parts {
            of {
              id
              name
            }
            baselineCost {
              amount
              currency
            }
            jointCost {
              amount
              currency
            }
            saving {
              amount
              currency
            }
          }
        }
        sources {
          step
          hasMore
          entries {
            ...EntryFields
          }
        }
      }
    }
  `,
  [backingFields, entryFields],
);

/**
 * One level of the trace. `total` is its saving, and `parts` are the joint actions or members that make it up. `totals`
 * splits the savings by their basis, which is the kind of evidence for the price alone. `within` is the joint action.
 */
export type Trace = ResultField<typeof traceDocument, 'savingTrace'>;
