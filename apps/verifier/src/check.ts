// Verifies an export, as `jointly audit verify` does.
import { allChecks, listNamedPapers, readExport, Verification } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { readFileStart, readTrimmedLines, hashChosenFile } from './files';
import { parseKeptTexts, Unusable } from './kept';
import { reportOnRecord } from './record';
import { buildVerifierReport, type Report, type Result } from './report';
import type { Translate } from './translate';

/** What the auditor chose and typed. */
export interface Chosen {
  readonly log: File;
  /** Files with the log's public key and with signed checkpoints, which the auditor has kept from an earlier day. */
  readonly kept: readonly File[];
  /** A key or checkpoints that the auditor typed or pasted. */
  readonly typed: string;
  readonly papers: readonly File[];
}

/** A checkpoint has 200 bytes. A much longer file is something else. */
const maxKeptBytes = 100_000;

/** The kind of a file is recognised by how its JSON begins. */
const paymentRecordStart = /^\s*\{\s*"(figures|identity)"/;
const exportStart = /^\s*\{\s*"specversion"/;

/** A ZIP file begins with "PK", and a gzip file with the byte 0x1f. */
const isCompressed = (beginning: string): boolean => beginning.startsWith('PK') || beginning.startsWith('\x1f');

/** Checks a log, or a member's payment record. @throws Unusable */
export async function check(chosen: Chosen, t: Translate, onProgress: (share: number) => void): Promise<Report> {
  const { log: file } = chosen;
  const beginning = await readFileStart(file, 4_096);
  if (paymentRecordStart.test(beginning)) {
    const record = await readFileStart(file, file.size);
    const { key } = parseKeptTexts(await readKeptTexts(chosen));
    return reportOnRecord(record, key, t);
  }
  if (isCompressed(beginning)) throw new Unusable('packed', file.name);
  if (!exportStart.test(beginning)) throw new Unusable('noExport', file.name);
  return buildVerifierReport(await checkLog(chosen, onProgress), t);
}

async function checkLog(chosen: Chosen, onProgress: (share: number) => void): Promise<Result> {
  const { key, kept } = parseKeptTexts(await readKeptTexts(chosen));
  const verification = new Verification(allChecks(), kept, key);
  const namedHashes = new Set<string>();
  for await (const input of readExport(readTrimmedLines(chosen.log, onProgress))) {
    verification.take(input);
    for (const hash of listNamedPapers(input)) namedHashes.add(hash);
  }
  const verdict = verification.verdict();
  // `platform` stands for the installation's own log, with which every export begins.
  const hasNoAssociation = verdict.associations.every(({ association }) => association === platform);
  if (verdict.faultsInAll === 0 && hasNoAssociation) throw new Unusable('noEvents', chosen.log.name);
  return { verdict, kept, hasKey: key !== undefined, papers: await comparePapers(chosen.papers, namedHashes) };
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

/** Compares the hashes of the chosen papers with those that the log's events name. */
async function comparePapers(files: readonly File[], namedHashes: ReadonlySet<string>): Promise<Result['papers']> {
  const matchedHashes = new Set<string>();
  const unknown = [] as string[];
  for (const file of files) {
    const hash = await hashChosenFile(file);
    if (namedHashes.has(hash)) matchedHashes.add(hash);
    else unknown.push(file.name);
  }
  return { named: namedHashes.size, found: matchedHashes.size, unknown };
}
