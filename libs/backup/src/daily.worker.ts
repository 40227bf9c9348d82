// The process that makes the server's daily backup.
import { constants, setPriority } from 'node:os';
import { createBackup, type BackupRequest } from './create';
import type { Outcome } from './daily';
import { BackupRuns } from './failure';

// These events end the process through `process.exit`, whose listener removes the work folder.
for (const ending of ['disconnect', 'SIGTERM', 'SIGINT']) process.once(ending, () => process.exit(1));

async function tryBackup(options: BackupRequest): Promise<Outcome> {
  try {
    const { path, size, lostPapers, whyNotRemoved } = await createBackup(options);
    return { is: 'made', path, size, missingPapers: lostPapers.length, whyNotRemoved };
  } catch (error) {
    return error instanceof BackupRuns ? { is: 'busy' } : { is: 'failed', cause: (error as Error).message };
  }
}

process.once('message', (options: BackupRequest) => {
  void tryBackup(options).then((outcome) => process.send?.(outcome, () => process.exit(0)));
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // The service may forbid it, or run at a lower priority already.
  }
});
