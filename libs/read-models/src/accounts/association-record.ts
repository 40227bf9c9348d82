// The association's own record shows how often it kept its word, such as by paying suppliers on time. The record
// consists of ratios: the cases that went well, divided by all cases. This file lists the cases that come from the
// accounts. A case names its ratio in `of`, and says in `counts` whether it went well.
import { endOfDueDay } from '@jointly/domain';
import type { Observed, Period } from '@jointly/indicators';
import { actionKindTable, daysAfter, daysBefore, idsOf, latest, type Instant } from '@jointly/kernel';
import { wholeAssociation } from '@jointly/projections';
import { sql } from 'kysely';
import { parseFields, selectFields } from '../some-fields';
import { unindexed, type Reader } from '../reader';
import { itemField } from './conditions';
import type { ItemDocument } from './documents';
import type { accounts } from './projection';

/** A case, with the item whose party or joint action says which members it involves. */
export type ObservedItem = Omit<Observed, 'members'> & Pick<ItemDocument, 'partyId' | 'actionId'>;

const daysToPay = 30;
const daysToRecord = 7;

/** A year has thousands of payments, so only these fields of each item are read. */
const selectedFields = [
  'id',
  'kind',
  'partyId',
  'actionId',
  'settlesId',
  'disputeId',
  'isReserved',
  'datedAt',
  'dueAt',
  'freedAt',
  'openedAt',
  'paidAt',
  'recordedAt',
  'settledAt',
] as const;
type Item = Pick<ItemDocument, (typeof selectedFields)[number]>;

const isReceived = ({ kind }: Item): boolean => kind === 'PAYMENT_IN' || kind === 'DEPOSIT';

/** Since when the association owes an item to a member. A payment becomes a refund when its bill is taken back. */
function owedSince(item: Item): Instant | undefined {
  if (item.kind === 'CREDIT') return item.dueAt ?? item.datedAt;
  // `openedAt` is the latest date on which the open amount rose. A reserved payment is kept for its joint action.
  const openedAt = latest(item.openedAt, item.freedAt ?? item.openedAt);
  const hasOpenedAgain = openedAt > item.datedAt;
  const isRefund = isReceived(item) && !item.isReserved && hasOpenedAgain;
  return isRefund ? openedAt : undefined;
}

/**
 * Lists the cases that one item gives. A member has to be paid within 30 days, and a supplier by the due date. Money
 * that was received has to be recorded within 7 days.
 */
function* listCases(item: Item, isWrittenOff: boolean, timeZone: string): Generator<Omit<Observed, 'members'>> {
  const { kind, dueAt, settledAt, paidAt, recordedAt, disputeId } = item;
  const wasPaidBy = (deadline: Instant): boolean =>
    settledAt !== null && settledAt <= endOfDueDay(deadline, timeZone) && !isWrittenOff;

  const owedToMemberSince = owedSince(item);
  if (owedToMemberSince) {
    const deadline = daysAfter(owedToMemberSince, daysToPay);
    yield { of: 'membersPaid', at: deadline, counts: wasPaidBy(deadline) };
  }

  const isUndisputedInvoice = kind === 'INVOICE' && !disputeId;
  if (isUndisputedInvoice && dueAt) yield { of: 'suppliersPaid', at: dueAt, counts: wasPaidBy(dueAt) };

  if (isReceived(item) && paidAt) {
    const wasRecordedInTime = recordedAt <= daysAfter(paidAt, daysToRecord);
    yield { of: 'recordedPromptly', at: recordedAt, counts: wasRecordedInTime };
  }
}

/** Finds out what the association paid and recorded in time, in its own book. */
export class PromptnessQueries {
  constructor(private readonly reader: Reader<typeof accounts>) {}

  async cases({ from, until }: Period): Promise<ObservedItem[]> {
    const { timeZone = 'UTC' } = (await this.reader.get('timeZones', wholeAssociation)) ?? {};
    const associationsOwnBook = null;
    const rows = await this.reader
      .from('items', { book: associationsOwnBook })
      .select(selectFields(selectedFields).as('fields'))
      .where('kind', 'in', ['CREDIT', 'INVOICE', 'PAYMENT_IN', 'DEPOSIT', 'WRITE_OFF'])
      .where('minor', '>', 0)
      // An item can be a case of the period only if its latest time is at most 30 days before the period begins.
      .where('lastAt', '>=', daysBefore(from, daysToPay))
      .where(unindexed(sql`status = 'POSTED' AND ("datedAt" < ${until} OR kind = 'WRITE_OFF')`))
      .execute();
    const items = rows.map((row) => parseFields<Item>(selectedFields, row.fields));
    const writtenOffIds = new Set(items.filter(({ kind }) => kind === 'WRITE_OFF').map(({ settlesId }) => settlesId));
    const recordedIds = await this.listRecordedIds(from);
    return items.flatMap((item) => {
      if (recordedIds.has(item.settlesId ?? item.id)) return [];
      const { id, partyId, actionId } = item;
      const cases = [...listCases(item, writtenOffIds.has(id), timeZone)];
      return cases.map((observation) => ({ ...observation, partyId, actionId }));
    });
  }

  /** An action that was recorded afterwards promised nothing. So its items and their payments are no cases. */
  private async listRecordedIds(from: Instant): Promise<ReadonlySet<string>> {
    const rows = await this.reader
      .from('items', { kind: ['CHARGE', 'CREDIT', 'INVOICE'] })
      .select(itemField<string>('id').as('id'))
      .where('lastAt', '>=', daysBefore(from, daysToPay))
      .where(sql<boolean>`${itemField('actionId')} GLOB ${sql.lit(`${actionKindTable.recordedAction.prefix}_*`)}`)
      .execute();
    return new Set(idsOf(rows));
  }
}
