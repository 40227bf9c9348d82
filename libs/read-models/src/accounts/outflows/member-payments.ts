// Finds payments that may be on the wrong member's account, since their text on the bank statement names another
// member.
import { sql } from 'kysely';
import { getOrThrow } from '@jointly/domain';
import { indexBy } from '@jointly/kernel';
import { unindexed, type Reader } from '../../reader';
import { parseFields, selectFields } from '../../some-fields';
import { itemField } from '../conditions';
import type { ItemDocument } from '../documents';
import type { accounts } from '../projection';
import { toReviewBounds, type ReviewPeriod } from './queries';

/** A payment with the other member that its text names. */
export type MisdirectedPayment = ItemDocument & { readonly namedId: string };

const checkedFields = [
  'id',
  'partyId',
  'payerId',
  'bookId',
  'inFavourOf',
  'settlesId',
  'reference',
  'correctedFrom',
] as const;

/** What is needed to check a payment's text. */
export type CheckedPayment = Pick<ItemDocument, (typeof checkedFields)[number]>;

/** Finds the payments whose text names another member. The result maps each payment's id to that member's id. */
export type MisdirectedFinder = (payments: CheckedPayment[]) => Promise<ReadonlyMap<string, string>>;

/**
 * Returns the payments whose text names another member. It checks payments that are dated in the period and are not
 * reversed. If there are more than `limit`, only the largest are checked, and `areAllNamesChecked` is false.
 */
export async function readMisdirected(
  reader: Reader<typeof accounts>,
  period: ReviewPeriod,
  findNamedMembers: MisdirectedFinder,
  limit: number,
) {
  const { start, end } = toReviewBounds(period);
  const rows = await reader
    .from('items', { kind: ['PAYMENT_IN', 'DEPOSIT', 'PAYMENT_OUT', 'ADVANCE'] })
    .select(selectFields(checkedFields).as('fields'))
    .where(sql<boolean>`"datedAt" >= ${start} AND "datedAt" < ${end}`)
    .where(unindexed(sql`status = 'POSTED' AND party GLOB 'enterprise_*'`))
    .where(sql<boolean>`minor > 0 AND ${itemField('reference')} IS NOT NULL`)
    .orderBy('minor', 'desc')
    .orderBy('since')
    .limit(limit + 1)
    .execute();
  const payments = rows.slice(0, limit).map(({ fields }) => parseFields<CheckedPayment>(checkedFields, fields));
  const namedMemberIds = await findNamedMembers(payments);
  const items = indexBy(await reader.byIds('items', [...namedMemberIds.keys()]), 'id');
  const misdirected = [...namedMemberIds].map(([id, namedId]): MisdirectedPayment => ({
    ...getOrThrow(items, id),
    namedId,
  }));
  return { misdirected, areAllNamesChecked: rows.length <= limit };
}
