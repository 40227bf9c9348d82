// What the lists and pages of dues and opening lists share.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Badge } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type MemberVisit } from '../../../visit';

export const batchFields = graphql(`
  fragment BatchFields on Batch {
    id
    kind
    status
    isWithdrawn
    datedAt
    total {
      amount
      currency
    }
    open {
      amount
      currency
    }
    dues {
      title
      periodStartsAt
      periodEndsAt
      dueAt
      joiningFee {
        amount
      }
      joinedSinceAt
      rates {
        size
        kind
        cluster {
          id
        }
        amount {
          amount
        }
      }
    }
  }
`);
export type Batch = ResultOf<typeof batchFields>;

export const describePeriod = (
  { t, format }: MemberVisit,
  { periodStartsAt, periodEndsAt }: NonNullable<Batch['dues']>,
) =>
  t('dues.period', {
    start: format.dayAndYear(periodStartsAt),
    end: format.dayAndYear(lastMomentBefore(periodEndsAt)),
  });

const tones = { PROPOSED: 'wait', APPROVED: 'good', REJECTED: 'bad', REVERSED: undefined } as const;

export const BatchBadge = ({ of: { status, isWithdrawn } }: { readonly of: Batch }) => (
  <Badge tone={isWithdrawn ? undefined : tones[status]}>
    {useVisit().t(isWithdrawn ? 'ownEntries.status' : `batch.status.${status}`)}
  </Badge>
);
