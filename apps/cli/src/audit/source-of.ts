import type { AuditInput } from '@jointly/audit';
import { isInstallation, operatorAccess } from './owner';
import { openSource, type Source } from './source';
import { filterUntil } from './until';

/** Opens an export or a data directory, with the operator's keys if they are there. */
export async function withSource<Result>(path: string, use: (source: Source) => Promise<Result>): Promise<Result> {
  const operator = isInstallation(path) ? operatorAccess(path) : undefined;
  try {
    return await use(openSource(path, operator));
  } finally {
    operator?.close();
  }
}

/**
 * Passes each event and checkpoint to `take`, from the first on. The progress bar shows `task`, such as "Replaying".
 */
export async function forEachAuditInput(
  source: Source,
  task: string,
  take: (evidence: AuditInput) => void,
): Promise<void> {
  for await (const evidence of source(task)) take(evidence);
}

/** The same for an export or a data directory, without the events after `to`. */
export function readUntil(
  path: string,
  to: string | undefined,
  task: string,
  take: (evidence: AuditInput) => void,
): Promise<void> {
  const isBefore = filterUntil(to);
  return withSource(path, async (source) => {
    for await (const evidence of source(task)) if (evidence.is !== 'event' || isBefore(evidence.entry)) take(evidence);
  });
}
