// Asks the server that runs on the data directory how it is.
import { uniq } from 'es-toolkit';
import { findRunningServer, partsOf, type HealthReport, type ServerAddresses } from '@jointly/installation';
import { instanceHeader } from '../core/http/instance-header';
import { digestOfSettings } from '../core/settings/digest';
import type { Settings } from '../core/settings/settings';
import { failure, ok, warning, type Finding } from './finding';
import { getPage } from './get-page';

export interface FoundServer extends ServerAddresses {
  /** `report` and `instance`, the random id of this start of the server, are missing if it does not answer. */
  readonly report?: HealthReport;
  readonly instance?: string;
}

export async function askServer(dataDir: string): Promise<FoundServer | undefined> {
  const addresses = await findRunningServer(dataDir);
  if (!addresses) return undefined;
  const { localUrl } = addresses;
  try {
    const [live, ready] = await Promise.all([getPage(`${localUrl}/health/live`), getPage(`${localUrl}/health/ready`)]);
    const report = JSON.parse(ready.body) as HealthReport;
    return report.clock ? { ...addresses, report, instance: String(live.headers[instanceHeader]) } : addresses;
  } catch {
    return addresses;
  }
}

const logHint = 'Its log says why: journalctl -u jointly -n 20';

export function checkServer(server: FoundServer | undefined, settings: Settings): Finding {
  if (!server)
    return warning(
      `None runs on this data directory. Start it, or wait a minute if you just have. Did it stop? ${logHint}`,
    );
  const { localUrl, publicUrl, settingsDigest, report } = server;
  if (!report) return failure(`It listens at ${localUrl}, but does not answer. ${logHint}`);
  if (report.ready && settingsDigest && settingsDigest !== digestOfSettings(settings))
    return warning(
      'It runs with other settings for messages or backups than those checked here. After a change, run: systemctl restart jointly',
    );
  const impairedParts = partsOf(report).filter(({ error }) => error);
  if (impairedParts.length > 0) {
    const text = uniq(impairedParts.map(({ name, error }) => `${name}: ${error}`)).join(' ');
    const hasStopped = report.projections.some(({ state }) => state === 'stopped');
    return report.ready && !hasStopped ? warning(text) : failure(text);
  }
  if (!report.ready) return warning('It is still preparing its data. Try again in a minute.');
  if (publicUrl !== settings.publicUrl)
    return warning('It runs with another JOINTLY_PUBLIC_URL. Restart it, or run this command with its settings.');
  return ok(`It runs at ${localUrl}, and is ready.`);
}
