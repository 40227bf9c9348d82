// `jointly audit verify` checks a log, an export or a proof. A checkpoint is the signed number and hash of a log's
// first events. A "kept" checkpoint is one that somebody received earlier: if the log still matches it, nobody has
// rewritten these events.
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  checkEvent,
  checkGrowth,
  hasOtherId,
  NamedPapers,
  parseNoteKey,
  provesEvent,
  readCheckpoint,
  readKept,
  StatementTitles,
  UntrustedNote,
  type AuditInput,
  type Kept,
  type NoteKey,
  type Verified,
} from '@jointly/audit';
import { ifSet, platform } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { isArchive, withUnpackedLog } from './archive';
import { hashFolder } from './papers';
import { readTextOrFile, readArgument } from './read-argument';
import { reachVerdict } from './verdict';
import { isWrong, otherIdInWords, resultInWords } from './verdict-words';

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

/** Checks a log, an export, an archive or a proof, and prints what the result shows and what it does not show. */
export async function verify(path: string, options: Options): Promise<void> {
  if (isArchive(path)) return verifyArchive(path, options);
  const { key: keyArgument, checkpoint, evidence: folder, permit, json } = options;
  if (folder !== undefined && !existsSync(folder))
    throw new Failure(`There is no folder ${folder}. Give --evidence the folder that has the papers.`);
  const key = keyArgument === undefined ? undefined : readArgument(() => parseNoteKey(readTextOrFile(keyArgument)));
  if (isProof(path)) {
    const proofLines = proofInWords(readTextOrFile(path), checkpoint, key);
    return console.log(proofLines.join('\n'));
  }
  const keptCheckpoints = checkpoint.map((text) => readArgument(() => keptCheckpoint(text, key)));
  const papers = new NamedPapers();
  const titles = new StatementTitles();
  const onInput = (input: AuditInput) => {
    titles.take(input);
    if (folder !== undefined) papers.take(input);
  };
  const verdict = await reachVerdict(path, { kept: keptCheckpoints, key, auditor: permit, onInput });
  const isExport = statSync(path).isFile();
  if (verdict.associations.length === 0)
    throw new Failure(`There is no event in ${path}. It is empty, or is no export.`);
  const papersInFolder = folder === undefined ? undefined : papers.compare(await hashFolder(folder));
  const result = { verdict, papers: papersInFolder, titles, isExport, key };
  const holds = !isWrong(result);
  const looksCutOff = isExport && verdict.associations.every(isUnconfirmedPlatform);
  if (holds && looksCutOff) throw new Failure(describeCutOffExport(path));
  const lines = json
    ? [JSON.stringify({ holds, ...verdict, ...ifSet({ papers: papersInFolder }) })]
    : resultInWords(result);
  for (const line of lines) console.log(line);
  if (!holds) process.exitCode = exitCodeForFaults;
}

/** An archive brings a key and papers, which count unless others are given. */
const verifyArchive = (archive: string, options: Options): Promise<void> =>
  withUnpackedLog(archive, (log) => {
    if (!options.key && !options.json)
      console.log(
        'The key is the archive’s own. To be sure that it is the association’s, give one that you kept: --key.',
      );
    return verify(log, { key: join(log, '../log.key'), evidence: join(log, '../papers'), ...options });
  });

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
