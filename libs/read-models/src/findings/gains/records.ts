// What the postings of a recorded action don't show: its paper, its earlier payers, and unposted gains.
import { union } from 'es-toolkit';
import { associationBook, type RecordedActionEvent, type RecordVersion } from '@jointly/domain';
import { idsOf, money } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { toRecordEntryId } from '../review/documents';
import type { Tables } from '../tables';
import { listClaims, listUnpostedGains } from './unposted';

export function followRecord(event: Recorded<RecordedActionEvent>, tables: Tables): void {
  const { claims, entries } = tables;
  const { recordId } = event.data;
  if (event.type === 'JointActionRecorded') {
    noteClaims(event.data, tables);
    noteUnposted(event, tables);
  }
  if (event.type === 'RepaymentMarked')
    claims.update(recordId, ({ repaidIds }) => ({ repaidIds: union(repaidIds, [event.data.enterpriseId]) }));
  if (event.type !== 'RecordedActionWithdrawn') return;
  cancelUnposted(recordId, tables);
  const entry = entries.get(toRecordEntryId(recordId));
  // A paper that members have paid for stays used.
  if (entry && !claims.get(recordId)?.repaidIds.length) entries.update(entry.id, { undoneAt: entry.at });
}

function noteClaims(record: RecordVersion, { claims }: Tables): void {
  const present = listClaims(record);
  const earlier = claims.get(record.recordId) ?? { first: {}, takerIds: [], repaidIds: [], unpostedIds: [] };
  const { first, takerIds } = earlier;
  const hasLoser = Object.entries(first).some(([id, minor]) => (present[id] ?? 0) < minor);
  const gainerIds = Object.entries(present).flatMap(([id, minor]) => (hasLoser && minor > (first[id] ?? 0) ? id : []));
  claims.put(record.recordId, { ...earlier, first: { ...present, ...first }, takerIds: union(takerIds, gainerIds) });
}

/** The record stands for the postings that these gains lack. */
function noteUnposted(event: RecordedOfType<RecordedActionEvent, 'JointActionRecorded'>, tables: Tables): void {
  const { recordId, happenedAt, total } = event.data;
  cancelUnposted(recordId, tables);
  const gains = listUnpostedGains(event.data, tables.claims.getOrThrow(recordId).takerIds);
  tables.claims.update(recordId, { unpostedIds: idsOf(gains) });
  for (const gain of gains)
    tables.postings.put(gain.id, {
      ...gain,
      since: event.sequence,
      at: event.recordedAt,
      datedAt: happenedAt,
      book: associationBook,
      actionId: recordId,
      decisionId: recordId,
      personIds: tables.deciders.get(recordId)?.personIds ?? [],
      amount: money(0, total.currency),
      accounts: [],
      isPayout: false,
      hasInvoice: false,
      settlements: [],
    });
}

function cancelUnposted(recordId: string, { claims, postings }: Tables): void {
  for (const id of claims.get(recordId)?.unpostedIds ?? []) postings.update(id, { gained: 0 });
}
