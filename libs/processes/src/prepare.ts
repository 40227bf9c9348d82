// A process follows the log and carries out what its events lead to. One that an upgrade adds begins at the first
// event, and all processes share one reader. So it would hold up all others, unless it has read the log before the
// upgrade.
import { noop } from 'es-toolkit';
import { nameCheckpoint } from './follower';
import { listCheckpointNames } from './process-database';
import { startProcesses, type ProcessesOptions } from './run';

/**
 * Lets the processes that the running server does not have read the present log. An event that they can't handle is
 * parked, which means that it is stored for the new server to try again.
 * @param options has a database of its own, which the server takes over at its next start
 * @param serverDatabasePath is only read
 * @returns the number of new processes
 */
export async function prepareNewProcesses(
  options: Omit<ProcessesOptions, 'onFault'>,
  serverDatabasePath: string,
): Promise<number> {
  const knownNames = listCheckpointNames(serverDatabasePath);
  const processes = options.processes.filter((process) => !knownNames.includes(nameCheckpoint(process)));
  const head = await options.feed.head();
  // After a fault, the server continues at the checkpoint, and reports the fault if it meets it too.
  const running = await startProcesses({ ...options, processes, onFault: noop });
  await running.reached(() => head);
  await running.stop();
  return processes.length;
}
