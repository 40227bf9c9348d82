import { fork } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { BackupRequest } from './create';
import { describeLog } from './describe-log';
import { findLostLog } from './lost-log';
import { backupState, changeRecord, readRecord, hashBackupTarget, type BackupRecord, type BackupState } from './state';

/** The result of one attempt. `busy` means that another process is making a backup. */
export type Outcome =
  | { is: 'made'; path: string; size: number; missingPapers: number; whyNotRemoved: string | undefined }
  | { is: 'failed'; cause: string }
  | { is: 'busy' };

/** The hour of the machine's local time from which the day's backup is due. */
const dailyHour = 2;
const checkEveryMs = 2_000;
const retryAfterMs = 15 * 60_000;
/** The pause after another process was found making a backup. */
const retryWhenBusyMs = 60_000;
/** A backup that hangs, as on a lost network disk, must not keep later ones from being made. */
const longestMs = 12 * 3_600_000;

/**
 * Whether a backup is due. It is due after a failure, after a change of the settings, or if there has been no good one
 * since the last daily hour. `target` and `ownTarget` are hashes of the recorded and of the current settings.
 */
export function isDue({ lastGoodAt, target, failure }: BackupRecord, ownTarget: string, now: Date): boolean {
  if (failure || !lastGoodAt || target !== ownTarget) return true;
  const day = now.getHours() < dailyHour ? now.getDate() - 1 : now.getDate();
  const lastDailyHour = new Date(now.getFullYear(), now.getMonth(), day, dailyHour);
  const lastGoodTime = new Date(lastGoodAt);
  // A backup from the future was made while the clock was wrong.
  return lastGoodTime < lastDailyHour || lastGoodTime > now;
}

/**
 * Makes the daily backup of a running server, in a process of its own. The "record" is a small file in the data
 * directory, which says when the last backup succeeded or failed.
 */
export class DailyBackup {
  private readonly stopping = new AbortController();
  private running: Promise<void> = Promise.resolve();
  /** The change of the record that could not be written, as on a full disk. */
  private unrecorded: BackupRecord = {};
  private retryAt = 0;

  constructor(
    private readonly settings: Omit<BackupRequest, 'to'>,
    private readonly log: Pick<Logger, 'info' | 'warn' | 'error'>,
  ) {}

  get state(): BackupState {
    return backupState(this.settings, new Date(), this.readCurrentRecord());
  }

  start(): void {
    const { dataDir } = this.settings;
    const { logId, hasAssociation } = describeLog(dataDir);
    const startedEmptyAt = hasAssociation ? undefined : new Date().toISOString();
    if (readRecord(dataDir).logId !== logId) changeRecord(dataDir, { logId, startedEmptyAt, wasRestored: false });
    void findLostLog(this.settings).then((lostLog) => lostLog && this.log.error(lostLog.advice));
    if (this.settings.backupTo) this.running = this.run();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  /** Makes a backup if one is due. After a failure, the next one is due a while later, or after a restart. */
  async check(now = new Date()): Promise<void> {
    const { backupTo: to } = this.settings;
    if (!to || this.isPausing(now)) return;
    if (!isDue(this.readCurrentRecord(), hashBackupTarget(this.settings), now)) return;
    // A server that has lost its data must not add an empty backup to the good ones.
    if (!describeLog(this.settings.dataDir).hasAssociation) return;
    if (!this.readCurrentRecord().firstDueAt) this.updateRecord({ firstDueAt: now.toISOString() });
    const { signal } = this.stopping;
    const outcome = await backUpInOwnProcess({ ...this.settings, to }, signal);
    if (signal.aborted) return;
    // There is a pause after a success too, since the disk may have failed to record the success.
    const pauseMs = outcome.is === 'busy' ? retryWhenBusyMs : retryAfterMs;
    this.retryAt = Math.max(now.getTime(), Date.now()) + pauseMs;
    this.report(outcome);
  }

  /**
   * Whether the pause after the last attempt still lasts. An overlong pause comes from a wrong clock, and is ignored.
   */
  private isPausing(now: Date): boolean {
    const remainingMs = this.retryAt - now.getTime();
    return remainingMs > 0 && remainingMs <= retryAfterMs;
  }

  /** Reads the stored record, and adds the unrecorded change. An unrecorded failure is dropped after a good backup. */
  private readCurrentRecord(): BackupRecord {
    const storedRecord = readRecord(this.settings.dataDir);
    const { failure } = this.unrecorded;
    const hasSucceededSince = failure && storedRecord.lastGoodAt && storedRecord.lastGoodAt > failure.at;
    if (hasSucceededSince) this.unrecorded = {};
    return { ...storedRecord, ...this.unrecorded };
  }

  private updateRecord(change: BackupRecord): void {
    const wasWritten = changeRecord(this.settings.dataDir, change);
    this.unrecorded = wasWritten ? {} : change;
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    /** Resolves with true after the wait, or with false as soon as `stop` is called. */
    const waitUnlessStopped = (): Promise<boolean> => sleep(checkEveryMs, true, { signal }).catch(() => false);
    while (await waitUnlessStopped())
      await this.check().catch((error: Error) => {
        this.retryAt = Date.now() + retryAfterMs;
        this.report({ is: 'failed', cause: error.message });
      });
  }

  private report(outcome: Outcome): void {
    if (outcome.is === 'failed') {
      this.updateRecord({ failure: { at: new Date().toISOString(), cause: outcome.cause } });
      this.log.error({ cause: outcome.cause }, 'the backup failed; it is tried again in 15 minutes');
    }
    if (outcome.is !== 'made') return;
    const { path, size, missingPapers, whyNotRemoved } = outcome;
    this.log.info({ path, size }, 'a backup was made');
    if (missingPapers > 0) this.log.warn({ missingPapers }, 'papers are lost; `jointly store verify` names them');
    if (whyNotRemoved) this.log.warn({ cause: whyNotRemoved }, 'old backups could not be deleted');
  }
}

/** Makes a backup in a child process. The options have secrets, so they are sent as a message and not as arguments. */
function backUpInOwnProcess(request: BackupRequest, signal: AbortSignal): Promise<Outcome> {
  const child = fork(join(__dirname, 'daily.worker.js'), { execArgv: ['--max-old-space-size=256'], signal });
  const killTimer = setTimeout(() => child.kill('SIGKILL'), longestMs).unref();
  child.once('close', () => clearTimeout(killTimer));
  return new Promise((resolve) => {
    let outcome: Outcome | undefined;
    child.once('message', (message: Outcome) => (outcome = message));
    child.on('error', (error) => {
      outcome ??= { is: 'failed', cause: error.message };
      // A process that is busy with a long step does not end by itself. The next backup removes what it leaves.
      setTimeout(() => child.kill('SIGKILL'), 1_000).unref();
    });
    child.once('close', (code, endedBy) => {
      const cause = `Its process ended with ${endedBy ?? code}. Check the memory and the disks.`;
      resolve(outcome ?? { is: 'failed', cause });
    });
    child.send(request);
  });
}
