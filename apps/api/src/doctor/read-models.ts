import { join } from 'node:path';
import { adviceOnStops, readFaults } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { failure, ok, type Finding } from './finding';

/** Names the read models that have stopped, whether a server runs or not. */
export function checkReadModels(dataDir: string): Finding {
  const faults = readFaults(join(dataDir, 'read'), readModels).map(({ message }) => message.replace(/\.?$/, '.'));
  if (faults.length === 0) return ok('None has stopped at an event.');
  return failure(`${faults.join(' ')} The server’s log names the association and the event. ${adviceOnStops}`);
}
