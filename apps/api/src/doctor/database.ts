import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseInspection } from '@jointly/event-store';
import { findPapersOfEarlierLog } from '@jointly/installation';
import type { Settings } from '../core/settings/settings';
import { failure, ok, warning, type Finding } from './finding';

/** Asks EventStoreDB itself, since no server may be running. */
export async function checkDatabase(settings: Settings): Promise<Finding> {
  const { eventStoreUrl, dataDir, clock } = settings;
  const database = new DatabaseInspection(eventStoreUrl);
  try {
    await database.requireRights();
    await database.requireOriginalOf(join(dataDir, 'log-copy'));
    const log = await database.identity();
    if (!log && existsSync(join(dataDir, 'log', 'log.db')))
      return failure('It has no log, but the data directory has one. Run: jointly store migrate --from sqlite:');
    // `checkPapers` reports a place of papers that can't be read.
    const earlierPapers = log ? undefined : await findPapersOfEarlierLog(settings).catch(() => undefined);
    if (earlierPapers) return failure(earlierPapers.message);
    if (log && log.clock !== clock) return failure(`Its log has another clock. Set JOINTLY_CLOCK=${log.clock}.`);
    const faultyNodes = await database.faultyNodes();
    if (faultyNodes.length > 0)
      return warning(`It works, but not on all nodes. Start or check these: ${faultyNodes.join(', ')}`);
    return ok(`Every node answers, and the user may read and write.${log ? '' : ' It has no log yet.'}`);
  } finally {
    await database.close();
  }
}
