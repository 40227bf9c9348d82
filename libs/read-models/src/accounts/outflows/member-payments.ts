// Reads the payments from and to members whose text may name somebody else.
import { sql } from 'kysely';
import type { Reader } from '../../reader';
import { itemField } from '../conditions';
import type { ItemDocument } from '../documents';
import type { accounts } from '../projection';
import { boundsOf, mostOutflows, type ReviewPeriod } from './queries';

/** The largest payments that are dated in the period and are not reversed. */
export function readMemberPayments(reader: Reader<typeof accounts>, period: ReviewPeriod): Promise<ItemDocument[]> {
  const { start, end } = boundsOf(period);
  return reader.find(
    'items',
    { status: 'POSTED', kind: ['PAYMENT_IN', 'DEPOSIT', 'PAYMENT_OUT', 'ADVANCE'] },
    sql`AND party GLOB 'enterprise_*' AND "datedAt" >= ${start} AND "datedAt" < ${end} AND minor > 0
      AND ${itemField('reference')} IS NOT NULL ORDER BY minor DESC LIMIT ${mostOutflows}`,
  );
}
