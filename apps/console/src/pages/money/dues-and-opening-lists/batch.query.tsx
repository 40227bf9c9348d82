// What the pages of batches share. A batch is a set of lines that are approved together: a run of dues, of other
// charges or credits, or an opening list with the balances that a book begins with.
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
      isInvoiced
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

export function BatchBadge({ of: { status, isWithdrawn } }: { readonly of: Batch }) {
  const { t } = useVisit();
  if (isWithdrawn) return <Badge>{t('ownEntries.status')}</Badge>;
  return <Badge tone={tones[status]}>{t(`batch.status.${status}`)}</Badge>;
}
