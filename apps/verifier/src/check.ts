// Verifies an export, as `jointly audit verify` does.
import { allChecks, papersNamedIn, readExport, Verification } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { beginningOf, linesOf, sha256Of } from './files';
import { keptIn, Unusable } from './kept';
import { reportOnRecord } from './record';
import { reportOf, type Report, type Result } from './report';
import type { Translate } from './translate';

/** What the auditor chose and typed. */
export interface Chosen {
  readonly log: File;
  /** Checkpoints and the log's key. */
  readonly kept: readonly File[];
  readonly typed: string;
  readonly papers: readonly File[];
}

/** A checkpoint has 200 bytes. A much longer file is something else. */
const mostKeptBytes = 100_000;

/** Checks a log, or a member's payment record. @throws Unusable */
export async function check(chosen: Chosen, t: Translate, onProgress: (share: number) => void): Promise<Report> {
  const { log: file } = chosen;
  const beginning = await beginningOf(file, 4_096);
  if (/^\s*\{\s*"(figures|identity)"/.test(beginning))
    return reportOnRecord(await beginningOf(file, file.size), keptIn(await textsOf(chosen)).key, t);
  if (beginning.startsWith('PK') || beginning.startsWith('\x1f')) throw new Unusable('packed', file.name);
  if (!/^\s*\{\s*"specversion"/.test(beginning)) throw new Unusable('noExport', file.name);
  return reportOf(await checkLog(chosen, onProgress), t);
}

async function checkLog(chosen: Chosen, onProgress: (share: number) => void): Promise<Result> {
  const { key, kept } = keptIn(await textsOf(chosen));
  const verification = new Verification(allChecks(), kept, key);
  const named = new Set<string>();
  for await (const evidence of readExport(linesOf(chosen.log, onProgress))) {
    await verification.take(evidence);
    for (const hash of papersNamedIn(evidence)) named.add(hash);
  }
  const verdict = verification.verdict();
  if (verdict.faultsInAll === 0 && verdict.associations.every(({ association }) => association === platform))
    throw new Unusable('noEvents', chosen.log.name);
  return { verdict, kept, hasKey: key !== undefined, papers: await compare(chosen.papers, named) };
}

async function textsOf({ kept, typed }: Chosen) {
  const long = kept.find(({ size }) => size > mostKeptBytes);
  if (long) throw new Unusable('notKept', long.name);
  const files = await Promise.all(
    kept.map(async (file) => ({ name: file.name, text: await beginningOf(file, file.size) })),
  );
  return typed.trim() ? [...files, { name: typed.trim().slice(0, 60), text: typed }] : files;
}

async function compare(files: readonly File[], named: ReadonlySet<string>): Promise<Result['papers']> {
  const found = new Set<string>();
  const unknown = [] as string[];
  for (const file of files) {
    const hash = await sha256Of(file);
    if (named.has(hash)) found.add(hash);
    else unknown.push(file.name);
  }
  return { named: named.size, found: found.size, unknown };
}
