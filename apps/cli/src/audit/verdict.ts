// Runs all checks on a log or an export. A long one is checked on two cores.
import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { allChecks, checksBesideRules, Verification } from '@jointly/audit';
import type { AuditInput, Kept, NoteKey, Verdict } from '@jointly/audit';
import { RulesThread } from './rules-thread';
import { openSource, requireLog } from './source';

interface Request {
  readonly kept: readonly Kept[];
  readonly key: NoteKey | undefined;
  readonly auditor: string | undefined;
  readonly onInput: (input: AuditInput) => void;
}

/** For a smaller file, a second thread takes longer to start than it saves. */
const minBytesForThread = 10_000_000;

function isWorthThread(path: string): boolean {
  const file = statSync(path).isDirectory() ? join(requireLog(path), 'log.db') : path;
  return availableParallelism() > 1 && statSync(file).size >= minBytesForThread;
}

/** @throws Failure if the path is no export and no data directory */
export async function reachVerdict(path: string, { kept, key, auditor, onInput }: Request): Promise<Verdict> {
  const source = await openSource(path);
  // Only an export also contains figures that the server showed, which can be compared.
  const isExport = statSync(path).isFile();
  const thread = isWorthThread(path) ? new RulesThread(isExport) : undefined;
  const verification = new Verification(thread ? checksBesideRules(auditor) : allChecks(isExport, auditor), kept, key);
  try {
    for await (const input of source('Verifying')) {
      const isIntact = verification.take(input);
      onInput(input);
      await thread?.take(input, isIntact);
    }
    return verification.verdict(await thread?.result());
  } finally {
    await thread?.close();
  }
}
