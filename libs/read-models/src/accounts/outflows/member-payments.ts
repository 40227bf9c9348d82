// Reads the payments from and to members whose text may name somebody else.
import { sql } from 'kysely';
import type { Reader } from '../../reader';
import { itemField } from '../conditions';
import type { ItemDocument } from '../documents';
import type { accounts } from '../projection';
import { boundsOf, type ReviewPeriod } from './queries';

/** A payment with the other member that its text names. */
export type MisdirectedPayment = ItemDocument & { readonly namedId: string };

export type MisdirectedFinder = (payments: ItemDocument[]) => Promise<MisdirectedPayment[]>;

/** Looks among the largest payments that are dated in the period and are not reversed. */
export async function readMisdirected(
  reader: Reader<typeof accounts>,
  period: ReviewPeriod,
  find: MisdirectedFinder,
  most: number,
) {
  const { start, end } = boundsOf(period);
  const payments = await reader.find(
    'items',
    { status: 'POSTED', kind: ['PAYMENT_IN', 'DEPOSIT', 'PAYMENT_OUT', 'ADVANCE'] },
    sql`AND party GLOB 'enterprise_*' AND "datedAt" >= ${start} AND "datedAt" < ${end} AND minor > 0
      AND ${itemField('reference')} IS NOT NULL ORDER BY minor DESC LIMIT ${most + 1}`,
  );
  return { misdirected: await find(payments.slice(0, most)), areAllNamesChecked: payments.length <= most };
}
