// What the postings of a recorded action don't show: its paper, a supplier that members paid, and its earlier payers.
import { union } from 'es-toolkit';
import { associationBook, type RecordedActionEvent, type RecordVersion } from '@jointly/domain';
import { money } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { toRecordEntryId } from '../review/documents';
import type { Tables } from '../tables';

export function followRecord(event: Recorded<RecordedActionEvent>, tables: Tables): void {
  const { claims, entries } = tables;
  const { recordId } = event.data;
  if (event.type === 'JointActionRecorded') {
    noteClaims(event.data, tables);
    noteDirectPurchase(event, tables);
  }
  if (event.type === 'RepaymentMarked')
    claims.update(recordId, ({ doubtedIds }) => ({ doubtedIds: union(doubtedIds, [event.data.enterpriseId]) }));
  if (event.type !== 'RecordedActionWithdrawn') return;
  cancelDirectPurchase(recordId, tables);
  const entry = entries.get(toRecordEntryId(recordId));
  // A paper that members have paid for stays used.
  if (entry && !claims.get(recordId)?.doubtedIds.length) entries.update(entry.id, { undoneAt: entry.at });
}

function noteClaims({ recordId, kind, parts, paidBy = [] }: RecordVersion, { claims }: Tables): void {
  const creditors = kind === 'SALE' ? parts : paidBy;
  const present = Object.fromEntries(creditors.map(({ enterpriseId, amount }) => [enterpriseId, amount.minor]));
  const { first = {}, doubtedIds = [] } = claims.get(recordId) ?? {};
  const hasLoser = Object.entries(first).some(([id, minor]) => (present[id] ?? 0) < minor);
  const gainerIds = Object.entries(present).flatMap(([id, minor]) => (hasLoser && minor > (first[id] ?? 0) ? id : []));
  claims.put(recordId, { first: { ...present, ...first }, doubtedIds: union(doubtedIds, gainerIds) });
}

/** A supplier that members paid has no posting, so the record stands for one. */
function noteDirectPurchase(event: RecordedOfType<RecordedActionEvent, 'JointActionRecorded'>, tables: Tables): void {
  const { recordId: id, kind, settlement, paidBy, supplierId, partyMemberId, total, evidence } = event.data;
  const partyId = partyMemberId ?? supplierId;
  const isPosted = settlement === 'BILLED' && !paidBy?.length;
  if (!partyId || isPosted || kind === 'SALE') return cancelDirectPurchase(id, tables);
  tables.postings.put(id, {
    id,
    since: event.sequence,
    at: event.recordedAt,
    datedAt: event.data.happenedAt,
    book: associationBook,
    partyId,
    decisionId: id,
    personIds: tables.deciders.get(id)?.personIds ?? [],
    amount: money(-total.minor, total.currency),
    accounts: [],
    isPayout: false,
    hasPaper: Boolean(evidence),
    hasInvoice: false,
    settlements: [],
  });
}

function cancelDirectPurchase(id: string, { postings }: Tables): void {
  if (postings.get(id)) postings.update(id, ({ amount }) => ({ amount: money(0, amount.currency) }));
}
