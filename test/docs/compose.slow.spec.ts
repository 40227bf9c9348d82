// Lets Compose itself read the file. No container is started.
import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSettings } from '../../apps/api/src/core/settings/settings';
import { itWith } from '../storage/faults/real-faults';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';

interface Service {
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly ports?: readonly { readonly host_ip?: string; readonly published: string }[];
  readonly volumes: readonly { readonly source: string; readonly target: string }[];
}

/** What Compose makes of a profile, with these lines in .env or without that file. */
function configOf(profile: string, lines: readonly string[] = []) {
  const cwd = freshDirectory();
  afterTest(() => rmSync(cwd, { recursive: true }));
  copyFileSync('docker-compose.yml', join(cwd, 'docker-compose.yml'));
  if (lines.length > 0) writeFileSync(join(cwd, '.env'), lines.join('\n'));
  const args = ['--project-name', 'jointly', '--profile', profile, 'config', '--format', 'json'];
  const printed = execFileSync('docker-compose', args, { cwd, env: { PATH: process.env.PATH, HOME: cwd } });
  // Compose prints a `$` as `$$`.
  const { services } = JSON.parse(String(printed).replaceAll('$$', '$')) as { services: Record<string, Service> };
  const servers = Object.values(services).filter(({ image }) => image === 'jointly');
  return {
    ports: Object.values(services).flatMap(({ ports = [] }) => ports.map((port) => [port.host_ip, port.published])),
    settings: servers.map(({ environment }) => readSettings(environment)),
    backupVolumes: servers.map(({ volumes }) => volumes.find(({ target }) => target === '/backups')?.source),
  };
}

describe.each(['embedded', 'eventstoredb', 'cluster'])('The profile "%s"', (profile) => {
  // Jointly backs up only its embedded log.
  const ifEmbedded = (value: string) => (profile === 'embedded' ? value : undefined);

  itWith(['docker-compose'], 'needs no file of settings', async () => {
    const { ports, settings, backupVolumes } = configOf(profile);
    expect(ports).toEqual([[undefined, '4000']]);
    expect(new Set(settings.map(({ backupTo }) => backupTo))).toEqual(new Set([undefined]));
    expect(new Set(backupVolumes)).toEqual(new Set([ifEmbedded('backups')]));
  });

  itWith(['docker-compose'], 'takes its settings, its address and the folder of its backups from .env', async () => {
    const { ports, settings, backupVolumes } = configOf(profile, [
      'PUBLISH_ON=127.0.0.1',
      'BACKUP_FOLDER=/var/backups/jointly',
      'JOINTLY_PUBLIC_URL=https://jointly.example.org',
      "JOINTLY_MAIL_FROM='$ave & Share <jointly@example.org>'",
      `JOINTLY_BACKUP_PUBLIC_KEY=age1q5ly5zyxwkm0qd5nmq3jgnfqtsfj0cnvkyg7ywrk8r3zk5tjy4dsldu0yj`,
      'JOINTLY_DATA_DIR=./data',
    ]);
    expect(ports).toEqual([['127.0.0.1', '4000']]);
    expect(new Set(backupVolumes)).toEqual(new Set([ifEmbedded('/var/backups/jointly')]));
    const mailFrom = '$ave & Share <jointly@example.org>';
    for (const ofServer of settings) {
      expect(ofServer).toMatchObject({ publicUrl: 'https://jointly.example.org', mailFrom, dataDir: '/data' });
      expect(ofServer.backupTo).toBe(ifEmbedded('/backups'));
    }
  });
});
