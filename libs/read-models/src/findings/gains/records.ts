// The auditor's review finds the gains of officers' firms in the postings. But a recorded action can favour a member
// without any posting, for example if members settle it among themselves. This file follows each record's `claims`,
// which say who is owed what, and stores such "unposted" gains as if they were postings.
// A member's "position" is what it is owed less what it owes. `movePositions` sets them for a new version, and counts
// the rise from a member's worst position as its gain. Without earlier claims, nobody has gained.
import { union, without } from 'es-toolkit';
import { associationBook, type RecordedActionEvent, type RecordVersion } from '@jointly/domain';
import { idsOf, money, type Instant } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { toRecordEntryId } from '../review/documents';
import type { Tables } from '../tables';
import type { FollowedPosting } from './documents';
import { movePositions } from './positions';
import { listUnpostedGains } from './unposted';

export function followRecord(event: Recorded<RecordedActionEvent>, tables: Tables): void {
  const { claims, entries } = tables;
  const { recordId } = event.data;
  if (event.type === 'JointActionRecorded') {
    noteClaims(event.data, tables);
    noteUnposted(event, event.data, tables);
  }
  if (event.type === 'RecordedActionObjectedTo' && !claims.get(recordId)?.isBilled)
    claims.update(recordId, ({ objectorIds }) => ({ objectorIds: union(objectorIds, [event.data.enterpriseId]) }));
  if (event.type === 'RecordedActionConfirmed')
    claims.update(recordId, ({ objectorIds }) => ({ objectorIds: without(objectorIds, event.data.enterpriseId) }));
  if (event.type === 'RepaymentMarked' || event.type === 'DebtGivenUp') noteRepayment(event, tables);
  if (event.type !== 'RecordedActionWithdrawn') return;
  claims.update(recordId, (earlier) => movePositions(earlier, undefined));
  noteUnposted(event, undefined, tables);
  const entry = entries.get(toRecordEntryId(recordId));
  // The receipt of a withdrawn record may be used again without a mark, unless members have repaid something for it.
  if (entry && !claims.get(recordId)?.repaidIds.length) entries.update(entry.id, { undoneAt: entry.at });
}

function noteClaims(record: RecordVersion, { claims }: Tables): void {
  const { recordId, happenedAt, total, splitBy, isCorrectedByOfficers } = record;
  const earlier = claims.get(recordId);
  // A correction by a split's author is not compared with the earlier claims, so it shows no gain. The author may give
  // up its own claims, and the others must confirm higher ones.
  const moved = movePositions(splitBy && !isCorrectedByOfficers ? undefined : earlier, record);
  claims.put(recordId, { objectorIds: [], repaidIds: [], unpostedIds: [], ...earlier, ...moved, happenedAt, total });
}

/** A repayment or a debt that is given up is a gain of the debtor if an officer marked it, and not the creditor's own delegate. */
function noteRepayment(
  event: RecordedOfType<RecordedActionEvent, 'RepaymentMarked' | 'DebtGivenUp'>,
  tables: Tables,
): void {
  const { recordId, enterpriseId, debtorId, total, consent } = event.data;
  const isRepaid = event.type === 'RepaymentMarked';
  if (isRepaid) tables.claims.update(recordId, ({ repaidIds }) => ({ repaidIds: union(repaidIds, [enterpriseId]) }));
  const id = `${recordId} ${debtorId} ${enterpriseId}${isRepaid ? '' : ' given up'}`;
  const gained = consent.how === 'DELEGATE' ? 0 : total.minor;
  putUnposted(event, { id, partyId: debtorId, gained, hasPaper: true }, event.recordedAt, tables);
}

/** Replaces the record's unposted gains by those of its new version. `record` is undefined after a withdrawal. */
function noteUnposted(event: Recorded<RecordedActionEvent>, record: RecordVersion | undefined, tables: Tables): void {
  const { recordId } = event.data;
  const claims = tables.claims.getOrThrow(recordId);
  for (const id of claims.unpostedIds) tables.postings.update(id, { gained: 0 });
  const gains = listUnpostedGains(record, claims).map((gain) => ({ ...gain, id: `${recordId} ${gain.partyId}` }));
  tables.claims.update(recordId, { unpostedIds: idsOf(gains) });
  for (const gain of gains) putUnposted(event, gain, claims.happenedAt, tables);
}

/** Stores a gain as a posting without an amount and without ledger accounts. */
function putUnposted(
  { data: { recordId }, sequence, recordedAt }: Recorded<RecordedActionEvent>,
  gain: Pick<FollowedPosting, 'id' | 'partyId' | 'gained' | 'hasPaper'>,
  datedAt: Instant,
  { postings, deciders, claims }: Tables,
): void {
  postings.put(gain.id, {
    ...gain,
    since: sequence,
    at: recordedAt,
    datedAt,
    book: associationBook,
    actionId: recordId,
    decisionId: recordId,
    personIds: deciders.get(recordId)?.personIds ?? [],
    amount: money(0, claims.getOrThrow(recordId).total.currency),
    accounts: [],
    isPayout: false,
    hasInvoice: false,
    settlements: [],
  });
}
