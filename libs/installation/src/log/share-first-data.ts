import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { FirstData } from './first-data';

const minutesBetweenChecks = 30;

interface Sharing {
  /** Uploads this server's data. It is undefined for an embedded log, and if the servers share no directory. */
  readonly data: Pick<FirstData, 'share'> | undefined;
  /** Whether this server has caught up with the log. Others don't get data that is only half made. */
  readonly isComplete: () => boolean;
  readonly log: Logger;
  /** The length of a minute in milliseconds. Tests shorten it. */
  readonly minute?: number;
}

/**
 * Regularly offers this server's copy of the log and its read models to new servers, as their "first data". The first
 * attempt is a minute after the start, and the next ones follow about every half hour. `data.share` decides whether a
 * new upload is worthwhile.
 */
export function shareFirstData({ data, isComplete, log, minute = 60_000 }: Sharing): { stop(): Promise<void> } {
  const stopping = new AbortController();
  const { signal } = stopping;
  const pause = (minutes: number): Promise<void> =>
    sleep(minutes * minute, undefined, { signal, ref: false }).catch(() => undefined);
  const shareUntilStopped = async (): Promise<void> => {
    while (data && !signal.aborted) {
      await pause(1);
      if (signal.aborted || !isComplete()) continue;
      await data.share(signal).catch((err: unknown) => {
        if (!signal.aborted)
          log.warn({ err }, 'this server can’t share its data with new ones; they read the whole log');
      });
      await pause(minutesBetweenChecks);
    }
  };
  const sharingLoop = shareUntilStopped();
  return {
    async stop() {
      stopping.abort();
      await sharingLoop;
    },
  };
}
