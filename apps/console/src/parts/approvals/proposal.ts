// A proposal is an entry that waits for a second person's approval. This file has the fields that pages load for it,
// and functions that tell what it is about.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { warningFields } from './warnings';
import { changeFields, type Change, type Value } from './change-words';
import { recordFields } from '../members/record-in-brief';

/** What another person needs to know of a proposal to decide on it. */
export const proposalFields = graphql(
  `
    fragment ProposalFields on Proposal {
      id
      kind
      subject {
        __typename
        id
      }
      amount {
        amount
        currency
      }
      proposedAt
      proposedBy {
        name
      }
      enterprise {
        id
        name
        ...RecordFields
      }
      supplier {
        name
      }
      purchase {
        id
      }
      sale {
        id
      }
      consortium {
        id
      }
      asset {
        id
        title
      }
      campaign {
        id
      }
      round {
        id
      }
      mark {
        id
      }
      evidence {
        path
      }
      costEvidence {
        path
      }
      comparisonEvidence {
        path
      }
      obstacle {
        code
        message
        values {
          name
          text
        }
      }
      ...ChangeFields
      ...WarningFields
    }
  `,
  [warningFields, changeFields, recordFields],
);

export type Proposal = ResultOf<typeof proposalFields>;

/** Whether it is a version of a supply agreement: a price list with its terms. */
export const isSupplyTerms = ({ subject }: { readonly subject: { readonly __typename: string } | null }): boolean =>
  subject?.__typename === 'SupplyAgreement';

/** The joint action, agreement or dispute of a proposal; null if it is about a person, a payment or a code. */
export function getAction(proposal: Proposal) {
  const { kind, subject, purchase, round, sale, consortium, asset, campaign, mark } = proposal;
  const action = purchase ?? round ?? sale ?? consortium ?? asset ?? campaign ?? mark;
  if (action) return action;
  const subjectHasOwnPage = kind === 'DISPUTE' || isSupplyTerms(proposal);
  return subjectHasOwnPage ? subject : null;
}

type QuestionFields = Pick<Proposal, 'kind'> & Parameters<typeof isSupplyTerms>[0] & { readonly asset: object | null };

/**
 * Returns the key of the question that the approver is asked, as in the text `approval.question.<key>`. It is usually
 * the proposal's kind. An invoice for an asset is treated as a cost, since it has no agreed price.
 */
export function getQuestion(proposal: QuestionFields) {
  if (proposal.kind === 'AWARD' && isSupplyTerms(proposal)) return 'SUPPLY_TERMS';
  return proposal.kind === 'INVOICE' && proposal.asset ? 'COST' : proposal.kind;
}

/** Whether its approval lets a member have goods or equipment that it pays for later. */
export function givesCredit({ kind, purchase, round }: Pick<Proposal, 'kind' | 'purchase' | 'round'>): boolean {
  // A proposal of the kind WORD is an answer that was recorded from a signed paper.
  const isEnteredOrder = (kind === 'WORD' || kind === 'PHONE_ORDER') && Boolean(purchase ?? round);
  return kind === 'BOOKING' || isEnteredOrder;
}

/** The proposals about this joint action or dispute. */
export const proposalsAbout = (id: string, proposals: readonly Proposal[] | null): Proposal[] =>
  (proposals ?? []).filter((proposal) => (getAction(proposal) ?? proposal.subject)?.id === id);

export const getNewValue = (changes: readonly Change[], name: string): readonly Value[] =>
  changes.find(({ field }) => field === name)?.after ?? [];
