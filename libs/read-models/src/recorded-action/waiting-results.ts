// Adds up records that wait for approval, by the calculation that gives their results afterwards.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { foreseeRecordResults, judgeRecordProof } from '@jointly/domain';
import { addUpResults, linesOfFacts, type ResultLine } from '@jointly/indicators';
import type { RecordedActionDocument } from './documents';

export type Locale = Parameters<typeof judgeRecordProof>[2];

function foreseeLines(record: RecordedActionDocument, locale: Locale): ResultLine[] {
  const statement = { ...record, rows: [...record.rows], paidBy: [...(record.paidBy ?? [])] };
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
  return { saved, softSaved, memberCount: participants.k, actions, byAction };
}
