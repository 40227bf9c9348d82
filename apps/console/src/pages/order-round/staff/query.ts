// Loads a round with all that the officers' pages share.
import { graphql, type ResultField } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import type { MemberVisit } from '../../../visit';
import { waitingFields } from '../decisions';
import { roundFields } from '../fields.query';
import { confirmationFields } from './confirmation.query';
import { paperFields } from './invoice.query';
import { dueFields } from '../../../parts/tasks/due';
import { actionSavingFields } from '../../../parts/results/action-savings';
import { refusalFields } from '../../../api/refusal.query';

const document = graphql(
  `
    query RoundOfStaff($id: ID!, $without: [ID!], $roundUp: [String!], $mostLines: Int) {
      orderRound(id: $id) {
        ...RoundFields
        ...DueFields
        supplier {
          name
          phone
          email
        }
        priceList {
          id
          hasPricesAlone
        }
        agreement {
          id
        }
        ...RoundPaperFields
        deliveryNote {
          path
        }
        viewerActions {
          command
          refusal {
            code
            remedy
            message
            values {
              name
              text
            }
          }
        }
        proposals {
          ...RoundProposalFields
        }
        rejectedPapers {
          reason
          proposedAt
          enterprise {
            name
          }
        }
        articles(first: 100) {
          pageInfo {
            hasNextPage
          }
          nodes {
            code
            name
          }
        }
        order(without: $without, roundUp: $roundUp) {
          basketCount
          refusal {
            ...RefusalFields
          }
          goods {
            amount
            currency
          }
          freight {
            amount
            currency
          }
          deposits {
            amount
            currency
          }
          tax {
            amount
            currency
          }
          total {
            amount
            currency
          }
          provenSavingOnGoods {
            amount
            currency
          }
          lines(first: $mostLines) {
            wanted
            accepted
            quantity
            cases
            toFillCase
            rest
            restCost {
              amount
              currency
            }
            fullCase {
              quantity
              rest
              restCost {
                amount
                currency
              }
            }
            received
            free
            taken
            left
            invoiced {
              unitPrice {
                amount
                currency
              }
              amount {
                amount
                currency
              }
            }
            membersPrice {
              amount
              currency
            }
            article {
              code
              name
              unit
              step
              caseSize
              limit
              taxRate
            }
            unitPrice {
              amount
              currency
            }
            amount {
              amount
              currency
            }
          }
        }
        results {
          ...ActionSavingFields
        }
        ...HandOutsToConfirmFields
        billingRefusal {
          ...RefusalFields
        }
        billDifferences {
          articles
          enterprise {
            id
            name
          }
          before {
            amount
            currency
          }
          after {
            amount
            currency
          }
          difference {
            amount
            currency
          }
        }
        billing {
          isBilled
          goods {
            amount
            currency
          }
          freight {
            amount
            currency
          }
          other {
            amount
            currency
          }
          fee {
            amount
            currency
          }
          tax {
            amount
            currency
          }
          total {
            amount
            currency
          }
          saving {
            amount
            currency
          }
          borne {
            amount
            currency
          }
        }
      }
    }
  `,
  [actionSavingFields, dueFields, roundFields, waitingFields, paperFields, confirmationFields, refusalFields],
);

type Answer = ResultField<typeof document, 'orderRound'>;
export type OrderLine = NonNullable<Answer['order']>['lines'][number];
export type StaffRound = NonNullable<Awaited<ReturnType<typeof loadRound>>>;

const mostRoundedUpArticles = 200;

/**
 * Reads the codes of the articles that the order is to round up to full cases. They share one parameter of the address,
 * a line for each, since a table's search keeps only one value of each parameter.
 */
export const readRoundUp = ({ address }: MemberVisit): string[] =>
  address.searchParams.get('roundUp')?.split(/\r?\n/, mostRoundedUpArticles) ?? [];

interface RoundOptions {
  /** The ids of the members whose baskets the order leaves out. */
  readonly without?: string[] | null;
  /** The most lines of the order to load. A page that does not show the lines sets a low number. */
  readonly mostLines?: number | null;
}

/**
 * Loads a round for officers. In a query's answer, reading a field that the viewer may not see throws `Withheld`. In
 * the returned round, such a field is null instead.
 */
export async function loadRound(
  visit: MemberVisit,
  id: string,
  { without = null, mostLines = null }: RoundOptions = {},
) {
  const round = (await visit.query(document, { id, without, roundUp: readRoundUp(visit), mostLines })).orderRound;
  if (!round) return undefined;
  const fieldNames = Object.keys(round) as (keyof Answer)[];
  const visibleFields = fieldNames.map((name) => [name, unlessWithheld(() => round[name]) ?? null]);
  return Object.fromEntries(visibleFields) as Answer;
}

export interface StaffProps {
  readonly round: StaffRound;
}
