// `jointly audit verify` checks a log, an export or a proof. A checkpoint is the signed number and hash of a log's
// first events. A "kept" checkpoint is one that somebody received earlier: if the log still matches it, nobody has
// rewritten these events. Most of this file turns the verdict into sentences.
import { existsSync, statSync } from 'node:fs';
import {
  checkEvent,
  checkGrowth,
  formatNoteKey,
  hasOtherId,
  keyUnderId,
  parseNoteKey,
  provesEvent,
  readCheckpoint,
  readKept,
  selectReportedPeriod,
  StatementTitles,
  UntrustedNote,
  type AuditInput,
  type Finding,
  type Kept,
  type NoteKey,
  type Verdict,
  type Verified,
} from '@jointly/audit';
import { ifSet, platform } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { Papers } from './papers';
import { periodInWords } from './period';
import { statementsInWords } from './statement';
import { readTextOrFile, readArgument } from './read-argument';
import { reachVerdict } from './verdict';

interface Options {
  readonly key?: string;
  readonly checkpoint: readonly string[];
  readonly evidence?: string;
  /** The id of the auditor for whom the export was made. */
  readonly permit?: string;
  readonly json?: true;
}

/** The exit code if everything could be read and something is wrong. */
const exitCodeForFaults = 2;

/** Checks a log, an export or a proof, and prints what the result shows and what it does not show. */
export async function verify(path: string, options: Options): Promise<void> {
  const { key: keyArgument, checkpoint, evidence: folder, permit, json } = options;
  if (folder !== undefined && !existsSync(folder))
    throw new Failure(`There is no folder ${folder}. Give --evidence the folder that has the papers.`);
  const key = keyArgument === undefined ? undefined : readArgument(() => parseNoteKey(readTextOrFile(keyArgument)));
  if (isProof(path)) {
    const proofLines = proofInWords(readTextOrFile(path), checkpoint, key);
    return console.log(proofLines.join('\n'));
  }
  const keptCheckpoints = checkpoint.map((text) => readArgument(() => keptCheckpoint(text, key)));
  const papers = new Papers();
  const titles = new StatementTitles();
  const onInput = (input: AuditInput) => {
    titles.take(input);
    if (folder !== undefined) papers.take(input);
  };
  const verdict = await reachVerdict(path, { kept: keptCheckpoints, key, auditor: permit, onInput });
  const isExport = statSync(path).isFile();
  if (verdict.associations.length === 0)
    throw new Failure(`There is no event in ${path}. It is empty, or is no export.`);
  const papersInFolder = folder === undefined ? undefined : await papers.in(folder);
  const missesKeptCheckpoint = verdict.unmet.length > 0;
  const hasUnknownPapers = papersInFolder !== undefined && papersInFolder.unknown.length > 0;
  const isWrong = verdict.faultsInAll > 0 || missesKeptCheckpoint || hasUnknownPapers;
  const looksCutOff = isExport && verdict.associations.every(isUnconfirmedPlatform);
  if (!isWrong && looksCutOff) throw new Failure(describeCutOffExport(path));
  const lines = json
    ? [JSON.stringify({ holds: !isWrong, ...verdict, ...ifSet({ papers: papersInFolder }) })]
    : [...verdictInWords(verdict, titles, isExport, key), ...papersInWords(papersInFolder)];
  for (const line of lines) console.log(line);
  if (isWrong) process.exitCode = exitCodeForFaults;
}

/**
 * Whether this is the installation's own log (`platform`), and no kept checkpoint confirms it. Every export begins with
 * that log, so an export that has nothing else was probably cut off.
 */
const isUnconfirmedPlatform = ({ association, confirmed }: Verified): boolean =>
  association === platform && confirmed === 0;

const describeCutOffExport = (path: string): string =>
  `${path} was cut off: it has no event of an association. Export it again. If you exported the log of \`${platform}\` alone, give a checkpoint of it with --checkpoint.`;

/** Reads a kept checkpoint from an argument of `--checkpoint`. @throws InvalidCheckpoint, Failure */
function keptCheckpoint(text: string, key: NoteKey | undefined): Kept {
  try {
    return readKept(readTextOrFile(text), key);
  } catch (error) {
    if (!(error instanceof UntrustedNote)) throw error;
    throw new Failure(
      'This key did not sign the checkpoint that you kept. One of them was changed, or the log was written again.',
    );
  }
}

/**
 * Whether the path is the file of a proof, which is small. A proof that an event is in the log begins with "c2sp". A
 * proof that the log still has its earlier events begins with "old".
 */
const isProof = (path: string): boolean =>
  existsSync(path) &&
  statSync(path).isFile() &&
  statSync(path).size < 1_000_000 &&
  /^(c2sp|old )/.test(readTextOrFile(path));

/** Checks a proof, and returns the lines that say what it proves. @throws Failure if the proof is not valid */
function proofInWords(proof: string, [earlier]: readonly string[], key: NoteKey | undefined): string[] {
  if (!key) throw new Failure('A proof is checked with the public key of the log. Give it with --key.');
  if (provesEvent(proof)) {
    const { entry, checkpoint } = readArgument(() => checkEvent(proof, key));
    const { place, event, sequence } = entry;
    return [
      `${event?.type ?? 'It'} is event ${sequence} of ${place.association}, recorded at ${place.recordedAt}. The signed checkpoint of the first ${checkpoint.size} events covers it.`,
      ...(hasOtherId(checkpoint.logId, key) ? otherIdInWords(checkpoint.logId, key) : []),
    ];
  }
  if (!earlier)
    throw new Failure('This proof is about a checkpoint that you kept. Give the checkpoint with --checkpoint.');
  const earlierCheckpoint = readArgument(() => readCheckpoint(readTextOrFile(earlier)));
  const { size, association, logId } = readArgument(() => checkGrowth(proof, earlierCheckpoint, key));
  return [
    `The log of ${association} has ${size} events now, and still begins with the ${earlierCheckpoint.size} events of your checkpoint.`,
    ...(hasOtherId(logId, key, [{ checkpoint: earlierCheckpoint }]) ? otherIdInWords(logId, key) : []),
  ];
}

/**
 * Yields a note for the case that the key signed a checkpoint of a log with another id than expected.
 * @param logId the id in that checkpoint
 */
function* otherIdInWords(logId: string, key: NoteKey): Generator<string> {
  yield 'Note: the log has another id than your key or checkpoint names. Your key signed it, so the log was moved to another store, or this is a copy of it.';
  yield '  Ask the association whether it moved the log. A checkpoint from a recent receipt shows whether it uses this one.';
  if (hasOtherId(logId, key))
    yield `  Other tools and earlier versions need your key under that name: ${formatNoteKey(keyUnderId(logId, key))}`;
}

function* papersInWords(papers: Awaited<ReturnType<Papers['in']>> | undefined): Generator<string> {
  if (!papers) return;
  yield `The folder has ${papers.found.length} of the ${papers.named} papers that events name, unchanged.`;
  for (const path of papers.unknown) yield `Wrong: no event names ${path}. It was changed, or is another paper.`;
}

function* verdictInWords(
  verdict: Verdict,
  titles: StatementTitles,
  isExport: boolean,
  key?: NoteKey,
): Generator<string> {
  const { associations, faults, faultsInAll, remarks, unmet, figures, otherLogIds = [] } = verdict;
  for (const verified of associations) yield* associationInWords(verified);
  if (key) for (const logId of otherLogIds) yield* otherIdInWords(logId, key);
  yield* statementsInWords(verdict, titles);
  const period = selectReportedPeriod(verdict);
  if (period) yield* periodInWords(period);
  for (const remark of remarks) yield `Note: ${describeFinding(remark)}`;
  for (const fault of faults) yield `Wrong: ${describeFinding(fault)}`;
  if (faultsInAll > faults.length) yield `… and ${faultsInAll - faults.length} more.`;
  // Each of these says that the log does not match a checkpoint that somebody kept.
  for (const mismatch of unmet) yield `Wrong: ${mismatch}`;
  if (faultsInAll + unmet.length > 0) return;
  const hasHiddenEvents = associations.some(({ association, hidden }) => association !== platform && hidden > 0);
  const whyHidden = associations.some(({ hidesVotes }) => hidesVotes)
    ? 'They are marked as votes, which officers don’t get: who voted, and how, is unknown. An auditor’s archive shows them.'
    : 'A permit in the log leaves them out; --permit checks that it is yours.';
  yield hasHiddenEvents
    ? `No fault was found: no event is missing or changed. What hidden events contain could not be checked. ${whyHidden}`
    : 'No fault was found: no event is missing or changed, everybody was allowed to do what they did, and all amounts add up.';
  if (figures === 0) yield 'No figures of the server were compared.';
  if (!isExport) yield 'The signature was not checked, since only exports are signed.';
  else if (!key) yield 'The signature was not checked. Give the log’s public key with --key.';
  if (associations.every(({ confirmed }) => confirmed === 0))
    yield 'A person who has a log can write all of it again. Only a checkpoint that somebody else kept shows that this is the original. Give it with --checkpoint.';
}

function* associationInWords({ association, events, hidden, first, last, confirmed }: Verified): Generator<string> {
  const hiddenCount = hidden > 0 ? `, of which ${hidden} are hidden` : '';
  yield `${association}: ${events} events${hiddenCount}, recorded from ${first} to ${last}.`;
  if (confirmed > 0)
    yield `  The first ${confirmed} match the checkpoint that was kept: none of them was changed since then.`;
}

const describeFinding = ({ association, sequence, stream, says }: Finding): string =>
  `event ${sequence} of ${association}${stream ? ` (${stream})` : ''}: ${says.replace(/\.$/, '')}.`;
