import { join } from 'node:path';
import { sumBy } from 'es-toolkit';
import { LogRows } from '@jointly/event-store';

export function describeLog(dataDir: string) {
  const log = new LogRows(join(dataDir, 'log'));
  try {
    const { logId, clock } = log.identity;
    // The log has one tree for each association, and one for the installation itself.
    const trees = log.trees();
    return { logId, clock, hasAssociation: trees.length > 1, events: sumBy(trees, ({ size }) => size) };
  } finally {
    log.close();
  }
}
