import type { AuditInput } from '@jointly/audit';
import { isInstallation, operatorAccess } from './owner';
import { openSource, type Source } from './source';
import { filterUntil } from './until';

/** Opens an export or a data directory, with the operator's keys if they are there. */
export async function withSource<Result>(path: string, use: (source: Source) => Promise<Result>): Promise<Result> {
  const operator = isInstallation(path) ? operatorAccess(path) : undefined;
  try {
    return await use(await openSource(path, operator));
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
  take: (input: AuditInput) => void,
): Promise<void> {
  for await (const input of source(task)) take(input);
}

/**
 * Opens an export or a data directory, and passes its events and checkpoints to `take`. Events after `to`, which is a
 * time or an event's number, are left out.
 */
export function readUntil(
  path: string,
  to: string | undefined,
  task: string,
  take: (input: AuditInput) => void,
): Promise<void> {
  const isBefore = filterUntil(to);
  return withSource(path, async (source) => {
    for await (const input of source(task)) if (input.is !== 'event' || isBefore(input.entry)) take(input);
  });
}
