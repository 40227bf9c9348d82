import type { ResultOf } from 'gql.tada';
import { isIdOf } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { isAboveZero, subtract } from '../money/amounts';
import type { WithViewerActions } from './rights';

/**
 * A funding raises money for a joint action, from members' pledges and from grants. A pledge has three amounts:
 * - `amount` is the most that the member promises, such as 100.
 * - `called` is what the member is asked to pay once the target is reached, such as 80.
 * - `borne` is what was spent or lost of that payment in the end, such as 70.
 */
export const fundingFields = graphql(`
  fragment FundingFields on Funding {
    id
    closesAt
    outcome
    members
    fixedPledge {
      amount
      currency
    }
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

export interface FundingProps {
  readonly action: Funded;
  readonly funding: Funding;
}

/**
 * Whether a pledge counts towards its funding, which it does unless it was withdrawn or not called. A pledge is not
 * called if the funding misses its target, or reaches the target without this pledge.
 */
export const isCountedPledge = ({ status }: Pick<Pledge, 'status'>): boolean =>
  status !== 'WITHDRAWN' && status !== 'NOT_CALLED';

/** Whether some of the member's debt was written off. The status RECEIVED only says that nothing is owed any more. */
export const isWrittenOff = ({ charge }: Pledge): boolean => isAboveZero(charge?.writtenOff);

/** What a member bore in the end; before that, what it was asked to pay, or what it pledged. */
export const latestAmount = ({ borne, called, amount }: Pledge) => borne ?? called ?? amount;

/** By how much a member's bill was lowered, because its final share is less than it was asked to pay. */
export function findRefund({ called, borne }: Pledge) {
  const refund = called && borne ? subtract(called, borne) : undefined;
  return isAboveZero(refund) ? refund : undefined;
}

/** Whether members were asked to pay, even if the money has gone back since. */
export const wasCalled = ({ outcome, pledges }: Funding): boolean =>
  outcome === 'REACHED' || pledges.some(({ called }) => called);

/**
 * Whether a funding's pledges and grants can be corrected. They can while it is open, and after members were asked to
 * pay. The exception is a consortium, whose called pledges have become shares.
 */
export const canChange = ({ id }: Funded, funding: Funding): boolean =>
  !funding.outcome || (wasCalled(funding) && !isIdOf(id, 'consortium'));
