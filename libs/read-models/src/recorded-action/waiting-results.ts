// Calculates what recorded actions will add to members' savings once they are approved. It uses the calculation that
// gives their results afterwards. `saved` is proven by papers ("hard"), and `softSaved` is estimated.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { foreseeRecordResults, judgeRecordProof } from '@jointly/domain';
import { addUpResults, linesOfFacts, type ResultLine } from '@jointly/indicators';
import type { RecordedActionDocument } from './documents';

export type Locale = Parameters<typeof judgeRecordProof>[2];

function foreseeLines(record: RecordedActionDocument, locale: Locale): ResultLine[] {
  const statement = { ...record, rows: [...record.rows], paidBy: [...(record.paidBy ?? [])] };
  // Proof also depends on the firms of each approver. The approver is not known yet, and is assumed to act for none.
  const oneApproverWithoutFirm = [[]];
  const isHard = judgeRecordProof(statement, oneApproverWithoutFirm, locale) === 'PROVEN';
  const parts = record.parts.map((part) => ({ ...part, objectionEndsAt: record.enteredAt }));
  return linesOfFacts(foreseeRecordResults({ ...statement, recordId: record.id, isHard, parts }));
}

export async function addUpWaiting(records: readonly RecordedActionDocument[], locale: Locale) {
  const lines: ResultLine[] = [];
  const byAction = [];
  for (const record of records) {
    const ownLines = foreseeLines(record, locale);
    const { saved, softSaved } = addUpResults(ownLines, locale.currency);
    byAction.push({ actionId: record.id, saved, softSaved });
    lines.push(...ownLines);
    await nextTurn();
  }
  const { saved, softSaved, participants, actions } = addUpResults(lines, locale.currency);
  // `participants` is a share, "k of n" members.
  return { saved, softSaved, memberCount: participants.k, actions, byAction };
}
