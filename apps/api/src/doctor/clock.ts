import { execFile } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { outdatedTimeZones, trustClock, type HealthReport } from '@jointly/installation';
import { instant } from '@jointly/kernel';
import type { Settings } from '../core/settings/settings';
import { failure, ok, warning, type Finding } from './finding';

/**
 * Checks that the machine's clock and its time zones can be trusted.
 * @param report the health report of the running server, which watches the clock itself
 */
export async function checkClock(settings: Settings, report: HealthReport | undefined): Promise<Finding> {
  if (settings.clock === 'controlled')
    return warning(
      'It is controlled, so no deadline passes by itself. For real use, start a new log without JOINTLY_CLOCK.',
    );
  if (report?.clock.error) return failure(report.clock.error);
  // Without a running server, the clock is checked as at a start. This throws if it is in doubt.
  if (!report) trustClock(lastWrittenAt(settings.dataDir), settings.clockConfirmed);
  const timeText = `It is ${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC.`;
  const isSynchronized = await isSetByTimeServer();
  if (isSynchronized === false) return warning(`${timeText} No time server sets it. Run: timedatectl set-ntp true`);
  const timeZoneWarning = outdatedTimeZones(process.versions['tz'], new Date());
  if (timeZoneWarning) return warning(`${timeText} ${timeZoneWarning}`);
  return ok(`${timeText} ${isSynchronized ? 'A time server sets it.' : 'Compare it with your watch.'}`);
}

/** Returns when the log's files were last changed. The time of the last event could only be read by opening the log. */
function lastWrittenAt(dataDir: string) {
  const files = ['log/log.db', 'log/log.db-wal', 'log-copy/log.db', 'log-copy/log.db-wal'];
  const times = files.flatMap((file) => {
    const stats = statSync(join(dataDir, file), { throwIfNoEntry: false });
    // A mere reader of the log, such as the doctor, leaves an empty journal behind.
    return stats?.size ? [stats.mtime.getTime()] : [];
  });
  return times.length > 0 ? instant(Math.max(...times)) : undefined;
}

/** Asks systemd whether a time server sets the clock. Undefined on a machine without systemd. */
const isSetByTimeServer = (): Promise<boolean | undefined> =>
  new Promise((resolve) => {
    const args = ['show', '--property=NTPSynchronized', '--value'];
    execFile('timedatectl', args, { timeout: 3_000 }, (error, answer) =>
      resolve(error ? undefined : answer.trim() === 'yes'),
    );
  });
