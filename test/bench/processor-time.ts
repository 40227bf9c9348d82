import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** Whether the processor time of other processes can be read here. */
export const isMeasurable = existsSync('/proc/self/stat');

const ticksPerSecond = 100;

interface Used {
  readonly parent: number;
  readonly seconds: number;
}

function usedBy(pid: number | string): Used | undefined {
  try {
    // The second field is the program's name in brackets, which may contain anything.
    const [, parent, ...laterFields] = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ')
      .map(Number);
    // Its own time in user and system mode, and that of children that have ended.
    const ticks = laterFields.slice(9, 13).reduce((sum, fieldTicks) => sum + fieldTicks, 0);
    return { parent: parent!, seconds: ticks / ticksPerSecond };
  } catch {
    return undefined;
  }
}

/** The processor time that these processes and their children have used, in seconds. */
export function processorTime(pids: readonly number[]): number {
  const all = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return all
    .map((pid) => ({ pid: Number(pid), used: usedBy(pid) }))
    .filter(({ pid, used }) => used && (pids.includes(pid) || pids.includes(used.parent)))
    .reduce((sum, { used }) => sum + used!.seconds, 0);
}
