import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import type { SpawnedServer } from '../../support/harness/spawned-server';

export function countEvents(server: SpawnedServer, type: string): unknown {
  const log = openDatabase(join(server.directory, 'log/log.db'), { readonly: true });
  const count = log.prepare('SELECT count(*) FROM events WHERE body LIKE ?').pluck().get(`%"${type}"%`);
  log.close();
  return count;
}
