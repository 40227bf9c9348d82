import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Logger } from 'pino';
import { Gauge } from 'prom-client';
import { DailyBackup, type BackupState } from '@jointly/backup';
import { embeddedLog, healthy, type Installation, type NamedHealth } from '@jointly/installation';
import { version } from '@jointly/version';
import { Metrics } from '../../core/http/metrics.service';
import { INSTALLATION, LOGGER, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';

/** The error texts for the health report. Anybody may read the report, so the texts name no location and no cause. */
const healthErrors: Partial<Record<BackupState['status'], string>> = {
  failed: 'The last backup failed. `jointly backup list` and the server’s log say why.',
  overdue: 'The daily backup is overdue. Run `jointly backup create`.',
};

interface BackupGauge {
  readonly name: string;
  readonly help: string;
  readonly read: (state: BackupState) => number;
}

const gauges: readonly BackupGauge[] = [
  {
    name: 'failed',
    help: 'Whether the last daily backup failed: 1 or 0.',
    read: ({ status }) => (status === 'failed' ? 1 : 0),
  },
  {
    name: 'overdue',
    help: 'Whether the last good backup is older than 30 hours: 1 or 0.',
    read: ({ isOverdue }) => (isOverdue ? 1 : 0),
  },
  {
    name: 'last_success_timestamp_seconds',
    help: 'When the last good backup began; 0 if there is none.',
    read: ({ lastGoodAt }) => (lastGoodAt ? Date.parse(lastGoodAt) / 1_000 : 0),
  },
  {
    name: 'missing_papers',
    help: 'Papers that were missing or damaged at the last backup.',
    read: ({ missingPapers }) => missingPapers,
  },
];

/** Runs the daily backup, and shows its state in the health and the metrics. */
@Injectable()
export class Backups implements OnModuleDestroy {
  /** Undefined for a log on EventStoreDB, which has backups of its own. */
  private daily: DailyBackup | undefined;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly metrics: Metrics,
  ) {}

  get state(): BackupState | undefined {
    return this.daily?.state;
  }

  get health(): NamedHealth {
    const error = healthErrors[this.state?.status ?? 'fine'];
    return { name: 'backup', ...healthy, ...(error && { state: 'retrying', error }) };
  }

  start(): void {
    const { dataDir, papersDir, masterKey, backupTo, backupPublicKey, backupKeep, eventStoreUrl } = this.settings;
    if (eventStoreUrl !== embeddedLog) return;
    const backupOptions = { dataDir, papersDir, masterKey, backupTo, backupPublicKey, backupKeep, version };
    const daily = new DailyBackup(backupOptions, this.log);
    this.daily = daily;
    for (const { name, help, read } of gauges) {
      const collect = (): void => gauge.set(read(daily.state));
      const gauge = new Gauge({ name: `jointly_backup_${name}`, help, registers: [this.metrics.registry], collect });
    }
    // The health report reads `health` of everything in this list.
    if (backupTo) this.installation.health.others.push(this);
    daily.start();
  }

  async onModuleDestroy(): Promise<void> {
    await this.daily?.stop();
  }
}
