// Verifies an export, as `jointly audit verify` does. The same reading keeps what is needed for the figures of any day.
import { allChecks, NamedPapers, readExport, Timeline, Verification } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { archiveStart, openArchive, type Archive } from './archive/open';
import { readFileStart, readTrimmedLines, hashChosenFile, type OnProgress } from './files';
import { parseKeptTexts, Unusable } from './kept';
import type { Chosen } from './messages';
import { reportOnRecord } from './record';
import { buildVerifierReport, type Report } from './report';
import type { Translate } from './translate';

/** What an auditor can look at after the verdict. */
export interface Records {
  readonly timeline: Timeline;
  /** The files at hand, by their SHA-256. */
  readonly papers: ReadonlyMap<string, Blob>;
}

export interface Checked extends Report {
  /** Absent for a damaged log, whose figures would mislead. */
  readonly records?: Records;
}

/** A checkpoint has 200 bytes. A much longer file is something else. */
const maxKeptBytes = 100_000;

/** The kind of a file is recognised by how its JSON begins. */
const paymentRecordStart = /^\s*\{\s*"(figures|identity)"/;
const exportStart = /^\s*\{\s*"specversion"/;

/** A ZIP file begins with "PK", and a gzip file with the byte 0x1f. */
const isCompressed = (beginning: string): boolean => beginning.startsWith('PK') || beginning.startsWith('\x1f');

/** Reports the progress of a step that takes the part of the whole from `start` to `end`. */
const forStep =
  (onProgress: OnProgress, start: number, end: number): OnProgress =>
  (share) =>
    onProgress(start + share * (end - start));

/** Checks an export, an archive, or a member's payment record. @throws Unusable */
export async function check(chosen: Chosen, t: Translate, onProgress: OnProgress): Promise<Checked> {
  const { log: file, passphrase = '' } = chosen;
  const beginning = await readFileStart(file, 4_096);
  if (paymentRecordStart.test(beginning)) {
    const record = await readFileStart(file, file.size);
    const { key } = parseKeptTexts(await readKeptTexts(chosen));
    return reportOnRecord(record, key, t);
  }
  if (beginning.startsWith(archiveStart)) {
    const archive = await openArchive(file, passphrase, forStep(onProgress, 0, 0.15));
    return checkLog(chosen, archive, t, forStep(onProgress, 0.15, 1));
  }
  if (isCompressed(beginning)) throw new Unusable('packed', file.name);
  if (!exportStart.test(beginning)) throw new Unusable('noExport', file.name);
  return checkLog(chosen, undefined, t, onProgress);
}

async function checkLog(chosen: Chosen, archive: Archive | undefined, t: Translate, onProgress: OnProgress) {
  const { key, kept, keySource } = await findKeyAndCheckpoints(chosen, archive);
  const verification = new Verification(allChecks(), kept, key);
  const namedPapers = new NamedPapers();
  const timeline = new Timeline();
  for await (const input of readExport(readTrimmedLines(archive?.log ?? chosen.log, forStep(onProgress, 0, 0.9)))) {
    if (verification.take(input)) timeline.take(input);
    namedPapers.take(input);
  }
  const verdict = verification.verdict();
  // `platform` stands for the installation's own log, with which every export begins.
  const hasNoAssociation = verdict.associations.every(({ association }) => association === platform);
  if (verdict.faultsInAll === 0 && hasNoAssociation) throw new Unusable('noEvents', chosen.log.name);
  const files = await hashPapers([...(archive?.papers ?? []), ...chosen.papers], forStep(onProgress, 0.9, 1));
  const papers = { ...namedPapers.compare(files), areExpected: archive !== undefined || files.length > 0 };
  const report = buildVerifierReport({ verdict, kept, keySource, papers, missingPapers: archive?.missingPapers }, t);
  const records = { timeline, papers: new Map(files.map(({ sha256, file }) => [sha256, file])) };
  return verdict.damage ? report : { ...report, records };
}

/** The auditor's own key counts before the one in an archive, which whoever made the archive could have replaced. */
async function findKeyAndCheckpoints(chosen: Chosen, archive: Archive | undefined) {
  const texts = await readKeptTexts(chosen);
  const given = parseKeptTexts(texts);
  if (given.key) return { ...given, keySource: 'auditor' } as const;
  if (!archive) return { ...given, keySource: undefined };
  return { ...parseKeptTexts([...texts, { name: 'log.key', text: archive.key }]), keySource: 'archive' } as const;
}

/** Reads the texts that may hold the key and checkpoints: the chosen files, and what was typed. */
async function readKeptTexts({ kept, typed }: Chosen) {
  const tooLongFile = kept.find(({ size }) => size > maxKeptBytes);
  if (tooLongFile) throw new Unusable('notKept', tooLongFile.name);
  const files = await Promise.all(
    kept.map(async (file) => ({ name: file.name, text: await readFileStart(file, file.size) })),
  );
  return typed.trim() ? [...files, { name: typed.trim().slice(0, 60), text: typed }] : files;
}

async function hashPapers(files: readonly File[], onProgress: OnProgress) {
  const hashed = [];
  for (const file of files) {
    hashed.push({ file, name: file.name, sha256: await hashChosenFile(file) });
    onProgress(hashed.length / files.length);
  }
  return hashed;
}
