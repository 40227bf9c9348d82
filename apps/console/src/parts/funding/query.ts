import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { isAboveZero } from '../money/amounts';
import type { WithViewerActions } from './rights';

/**
 * Money that members and others give for a joint action. A member pledges an `amount`. Once the target is reached, a
 * part of it is `called`. What was spent or lost of it in the end is `borne`.
 */
export const fundingFields = graphql(`
  fragment FundingFields on Funding {
    id
    closesAt
    outcome
    members
    target {
      amount
      currency
    }
    pledged {
      amount
    }
    granted {
      amount
      currency
    }
    pledges {
      id
      status
      dueAt
      enterprise {
        id
        name
      }
      amount {
        amount
        currency
      }
      charge {
        writtenOff {
          amount
        }
      }
      called {
        amount
        currency
      }
      borne {
        amount
        currency
      }
    }
    grants {
      id
      grantor
      goesBack
      isPaid
      party {
        id
      }
      bridge {
        id
      }
      borne {
        amount
        currency
      }
      amount {
        amount
        currency
      }
    }
  }
`);

export type Funding = ResultOf<typeof fundingFields>;
export type Grant = Funding['grants'][number];
export type Pledge = Funding['pledges'][number];

/** The campaign, the asset or the consortium that the money is for. */
export interface Funded extends WithViewerActions {
  readonly id: string;
  readonly currency: string;
  readonly fundings: readonly Funding[];
}

/**
 * False for a pledge that was withdrawn or not called. It is not called if too little came together, or enough without
 * it.
 */
export const counts = ({ status }: Pick<Pledge, 'status'>): boolean =>
  status !== 'WITHDRAWN' && status !== 'NOT_CALLED';

/** A funding takes a contribution as received once nothing of it is open. */
export const isWrittenOff = ({ charge }: Pledge): boolean => isAboveZero(charge?.writtenOff);

/** What a member bore in the end; before that, what it was asked to pay, or what it pledged. */
export const latestAmount = ({ borne, called, amount }: Pledge) => borne ?? called ?? amount;

/** Whether members were asked to pay, even if the money has gone back since. */
export const wasCalled = ({ outcome, pledges }: Funding): boolean =>
  outcome === 'REACHED' || pledges.some(({ called }) => called);

/** Whether its pledges and grants can be corrected. What was called for a consortium has become shares. */
export const canChange = ({ id }: Funded, funding: Funding): boolean =>
  !funding.outcome || (wasCalled(funding) && !id.startsWith('consortium_'));
