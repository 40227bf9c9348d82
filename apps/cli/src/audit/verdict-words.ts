// Puts the result of `jointly audit verify` into sentences: first what was read and checked, then the faults, and one
// verdict at the end. "Papers" are the documents that events cite by their hashes, such as invoices. A "checkpoint" is
// a signed hash of the log up to some event. Whoever has kept one can prove that these events were not changed later.
import { formatNoteKey, hasOtherId, keyUnderId, selectReportedPeriod } from '@jointly/audit';
import type { ComparedPapers, Damage, Finding, NoteKey, StatementTitles, Verdict, Verified } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { periodInWords } from './period';
import { statementsInWords } from './statement';

interface Result {
  readonly verdict: Verdict;
  /** Undefined if no folder of papers was given. */
  readonly papers: ComparedPapers | undefined;
  readonly titles: StatementTitles;
  readonly isExport: boolean;
  readonly key: NoteKey | undefined;
}

export const isWrong = ({ verdict, papers }: Result): boolean =>
  verdict.faultsInAll > 0 || verdict.unmet.length > 0 || (papers?.unknown.length ?? 0) > 0;

export function* resultInWords(result: Result): Generator<string> {
  const { verdict, papers, titles, key } = result;
  for (const verified of verdict.associations) yield* associationInWords(verified);
  if (key) for (const logId of verdict.otherLogIds ?? []) yield* otherIdInWords(logId, key);
  if (!verdict.damage) yield* statementsInWords(verdict, titles);
  const period = selectReportedPeriod(verdict);
  if (period) yield* periodInWords(period);
  for (const remark of verdict.remarks) yield `Note: ${describeFinding(remark)}`;
  if (!isWrong(result)) yield* uncheckedInWords(result);
  if (papers) yield* papersInWords(papers);
  yield '';
  yield* faultsInWords(result);
  yield verdictInWords(result);
}

/**
 * Yields a note for the case that the key signed a checkpoint of a log with another id than expected.
 * @param logId the id in that checkpoint
 */
export function* otherIdInWords(logId: string, key: NoteKey): Generator<string> {
  yield 'Note: the log has another id than your key or checkpoint names. Your key signed it, so the log was moved to another store, or this is a copy of it.';
  yield '  Ask the association whether it moved the log. A checkpoint from a recent receipt shows whether it uses this one.';
  if (hasOtherId(logId, key))
    yield `  Other tools and earlier versions need your key under that name: ${formatNoteKey(keyUnderId(logId, key))}`;
}

function* uncheckedInWords({ verdict: { associations, figures }, isExport, key }: Result): Generator<string> {
  if (figures === 0) yield 'No figures of the server were compared.';
  if (!isExport) yield 'The signature was not checked, since only exports are signed.';
  else if (!key) yield 'The signature was not checked. Give the log’s public key with --key.';
  if (associations.every(({ confirmed }) => confirmed === 0))
    yield 'A person who has a log can write all of it again. Only a checkpoint that somebody else kept shows that this is the original. Give it with --checkpoint.';
}

function* papersInWords({ named, missing }: ComparedPapers): Generator<string> {
  yield `The folder has ${named - missing.length} of the ${named} papers that events name, unchanged.`;
  for (const { sequence, association, type, recordedAt, sha256, isSealedBid } of missing) {
    const event = `event ${sequence} of ${association} (${type}, ${recordedAt})`;
    const reason = isSealedBid ? ' It is a sealed bid, whose prices are in the event. A new archive has its text.' : '';
    yield `Missing: the paper of ${event}, with the hash ${sha256}.${reason}`;
  }
}

function* faultsInWords({ verdict: { faults, faultsInAll, unmet, damage }, papers }: Result): Generator<string> {
  // One damaged event makes many later checks fail. Those faults are only counted, and the damage is named instead.
  const separateFaults = faults.filter(({ followsDamage }) => !followsDamage);
  const unlistedCount = faultsInAll - (damage?.consequences ?? 0) - separateFaults.length;
  const unknownPapers = (papers?.unknown ?? []).map(
    (path) => `no event names ${path}. It was changed, or is another paper.`,
  );
  for (const fault of separateFaults) yield `Wrong: ${describeFinding(fault)}`;
  if (unlistedCount > 0) yield `… and ${unlistedCount} more.`;
  // `unmet` says that the log does not match a checkpoint that somebody kept.
  const mismatches = [...unmet, ...unknownPapers];
  for (const says of damage ? damage.causes.map(describeDamage) : mismatches) yield `Wrong: ${says}`;
  const explainedCount = damage ? damage.consequences + mismatches.length : 0;
  if (explainedCount > 1) yield `  This may explain ${explainedCount} findings of single checks, which --json shows.`;
}

function describeDamage({ kind, association, sequence, lastSequence }: Damage): string {
  const event = `event ${sequence} of ${association}`;
  const events = `events ${sequence} to ${lastSequence} of ${association}`;
  const sentences: Record<Damage['kind'], string> = {
    missing: sequence === lastSequence ? `${event} is missing.` : `${events} are missing.`,
    changed: `${event} was changed after it was recorded.`,
    rewritten: `one of the ${events} was changed after the checkpoint was made.`,
    repeated: `${event} is there twice.`,
    moved: `the lines at ${event} are out of order.`,
    unreadable: `the line at ${event} can’t be read: it was damaged or cut off.`,
    cutOff: `the log is cut off after ${event}: its end is missing.`,
  };
  return sentences[kind];
}

function verdictInWords(result: Result): string {
  const { verdict, papers, isExport } = result;
  const advice = isExport ? 'Ask for a new export, and keep this one.' : 'Keep a copy of it, and restore a backup.';
  if (verdict.damage)
    return `Refused: the log is not as it was recorded. Rights and amounts were not checked after the damage. ${advice}`;
  if (isWrong(result)) return 'Refused: something is wrong, as the lines above say.';
  const missingCount = papers?.missing.length ?? 0;
  if (missingCount === 0) return `No fault was found: ${describeSoundLog(verdict)}`;
  const missing = missingCount === 1 ? '1 paper is missing' : `${missingCount} papers are missing`;
  return `${missing}, as named above. The log itself is sound: ${describeSoundLog(verdict)}`;
}

function describeSoundLog({ associations }: Verdict): string {
  const hasHiddenEvents = associations.some(({ association, hidden }) => association !== platform && hidden > 0);
  if (!hasHiddenEvents)
    return 'no event is missing or changed, everybody was allowed to do what they did, and all amounts add up.';
  const whyHidden = associations.some(({ hidesVotes }) => hidesVotes)
    ? 'They are marked as votes, which officers don’t get: who voted, and how, is unknown. An auditor’s archive shows them.'
    : 'A permit in the log leaves them out; --permit checks that it is yours.';
  return `no event is missing or changed. What hidden events contain could not be checked. ${whyHidden}`;
}

function* associationInWords({ association, events, hidden, first, last, confirmed }: Verified): Generator<string> {
  const hiddenCount = hidden > 0 ? `, of which ${hidden} are hidden` : '';
  yield `${association}: ${events} events${hiddenCount}, recorded from ${first} to ${last}.`;
  if (confirmed > 0)
    yield `  The first ${confirmed} match the checkpoint that was kept: none of them was changed since then.`;
}

const describeFinding = ({ association, sequence, stream, says }: Finding): string =>
  `event ${sequence} of ${association}${stream ? ` (${stream})` : ''}: ${says.replace(/\.$/, '')}.`;
