import { join } from 'node:path';
import { LogRows } from '@jointly/event-store';

export function describeLog(dataDir: string) {
  const log = new LogRows(join(dataDir, 'log'));
  try {
    // The log has one tree for each association, and one for the installation itself.
    return { logId: log.identity.logId, hasAssociation: log.trees().length > 1 };
  } finally {
    log.close();
  }
}
