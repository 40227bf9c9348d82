import type { AuditInput } from '@jointly/audit';
import { isArchive, withUnpackedLog } from './archive';
import { isInstallation, operatorAccess } from './owner';
import { openSource, type Source } from './source';
import { filterUntil } from './until';

/** Opens an export, an association's archive, or a data directory with the operator's keys if they are there. */
export async function withSource(path: string, use: (source: Source) => Promise<void>): Promise<void> {
  if (isArchive(path)) return withUnpackedLog(path, (log) => withSource(log, use));
  const operator = isInstallation(path) ? operatorAccess(path) : undefined;
  try {
    await use(await openSource(path, operator));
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

/** Leaves out the events after `to`, which is a time or an event's number. */
export function limitSource(source: Source, to: string | undefined): Source {
  return async function* (task) {
    const isBefore = filterUntil(to);
    for await (const input of source(task)) if (input.is !== 'event' || isBefore(input.entry)) yield input;
  };
}

/** Opens a log, and passes its events up to `to` and its checkpoints to `take`. */
export const readUntil = (
  path: string,
  to: string | undefined,
  task: string,
  take: (input: AuditInput) => void,
): Promise<void> => withSource(path, (source) => forEachAuditInput(limitSource(source, to), task, take));
