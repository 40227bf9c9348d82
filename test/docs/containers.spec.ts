import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { CORE_SCHEMA, load, mergeTag } from 'js-yaml';
import { readSettings, settingsTable } from '../../apps/api/src/core/settings/settings';
import { findPreparation } from './server-page';

// No container is started by the tests: what they can see is that the files agree with each other and with the server.

const root = resolve(__dirname, '../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

interface Service {
  readonly ports?: readonly string[];
  readonly image: string;
  readonly build?: string;
  readonly pull_policy?: string;
  readonly user?: string;
  readonly profiles?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly volumes?: readonly string[];
  readonly command?: readonly string[];
  readonly healthcheck?: object;
  readonly depends_on?: Readonly<Record<string, { condition: string }>>;
  readonly networks?: unknown;
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes: Readonly<Record<string, unknown>>;
}

/** The file as Compose reads it if no setting is given. compose.slow.spec.ts gives some. */
const withDefaults = read('docker-compose.yml')
  .replaceAll(/\$\{(PUBLISH_ON|JOINTLY_BACKUP_TO):.*\}/g, (_, name) => (name === 'PUBLISH_ON' ? '' : "''"))
  .replaceAll(/(?<!\$)\$\{(?:JOINTLY|BACKUP)\w+:-([^}]+)\}/g, '$1');
const { services, volumes } = load(withDefaults, { schema: CORE_SCHEMA.withTags(mergeTag) }) as Compose;
const servers = Object.entries(services).filter(([, { image }]) => image === 'jointly');
const databases = Object.entries(services).filter(([name]) => /^eventstoredb[-\d]*$/.test(name));

describe('docker-compose.yml', () => {
  it('puts each Jointly server in one of the profiles "embedded", "eventstoredb" and "cluster"', () => {
    expect(servers.map(([name, { profiles }]) => [name, profiles])).toEqual([
      ['jointly', ['embedded']],
      ['jointly-on-eventstoredb', ['eventstoredb']],
      ['jointly-on-cluster', ['cluster']],
      ['jointly-on-cluster-2', ['cluster']],
    ]);
    expect(databases).toHaveLength(4);
  });

  it.each([
    ['embedded', 1],
    ['eventstoredb', 1],
    ['cluster', 2],
  ])('starts with the profile %s exactly %i servers, and publishes port 4000 once', (chosen, count) => {
    // A service without a profile would start with every one of them.
    const started = Object.values(services).filter(({ profiles }) => !profiles || profiles.includes(chosen));
    expect(started.filter(({ image }) => image === 'jointly')).toHaveLength(count);
    expect(started.flatMap(({ ports = [] }) => ports)).toEqual(['4000:4000']);
  });

  it.each(['embedded', 'eventstoredb', 'cluster'])(
    'builds the image in only one service of the profile %s, since parallel builds collide',
    (chosen) => {
      const [first, ...others] = servers
        .map(([, service]) => service)
        .filter(({ profiles }) => profiles![0] === chosen);
      // Without this policy, `docker compose up` keeps the image that was built before an update.
      expect([first!.build, first!.pull_policy]).toEqual(['.', 'build']);
      for (const { build, pull_policy } of others) expect([build, pull_policy]).toEqual([undefined, 'never']);
    },
  );

  it('names a supported version of the database, unless another tag is asked for', () => {
    const successor = 'kurrentplatform/kurrentdb:${KURRENTDB_TAG:-26.0.3}';
    for (const [, { image }] of databases)
      expect(image).toBe('${EVENTSTORE_TAG:+eventstore/eventstore:}${EVENTSTORE_TAG:-' + successor + '}');
  });

  it('lets the second server use the first server’s stored documents and master key', () => {
    const [first, second] = ['jointly-on-cluster', 'jointly-on-cluster-2'].map((name) => services[name]!);
    const [data] = first!.volumes![0]!.split(':');
    expect(second!.volumes).toContain(`${data}:${second!.environment!.JOINTLY_PAPERS_DIR}`);
    const start = second!.command!.at(-1)!;
    expect(start).toContain('/papers/keys/master.key');
    expect(start).toContain((JSON.parse(read('package.json')) as { scripts: { start: string } }).scripts.start);
  });

  it.each(servers)('gives %s only known and valid settings', (_, { environment = {} }) => {
    const known = new Set(settingsTable.map(({ name }) => name));
    expect(Object.keys(environment).filter((name) => !known.has(name))).toEqual([]);
    expect(() => readSettings(environment)).not.toThrow();
  });

  it.each(servers)('lets %s wait until its databases are healthy', (name, { environment, depends_on }) => {
    const databases = environment?.JOINTLY_EVENT_STORE_URL?.match(/eventstoredb[-\d]*(?=:2113)/g) ?? [];
    const hosts = name === 'jointly-on-cluster-2' ? ['jointly-on-cluster'] : databases;
    expect(Object.keys(depends_on ?? {})).toEqual([...hosts]);
    for (const host of hosts) {
      expect(depends_on![host]).toEqual({ condition: 'service_healthy' });
      expect(services[host]).toMatchObject({
        ...(hosts === databases && { healthcheck: expect.any(Object) as object }),
        profiles: services[name]!.profiles,
      });
    }
  });

  it('gives each server and database its own declared volume', () => {
    const stores = [...servers, ...databases].map(([, service]) => service.volumes!.map((at) => at.split(':')[0]));
    expect(['backups', ...stores.map(([own]) => own)].sort()).toEqual(Object.keys(volumes).sort());
  });

  it.each(databases)('keeps the files of %s in /data, not in the default folder', (_, { environment, volumes }) => {
    // If KurrentDB can't write to a default folder, it starts an empty database elsewhere. With any other, it stops.
    expect(volumes).toEqual([expect.stringMatching(/:\/data$/)]);
    expect(environment!.EVENTSTORE_DB).toBe('/data');
  });

  it.each(databases)('gives the files of %s to the user of its image before it starts', (name, database) => {
    const { image, volumes, profiles, depends_on } = database;
    expect(depends_on).toEqual({ [`${name}-owner`]: { condition: 'service_completed_successfully' } });
    expect(services[`${name}-owner`]).toMatchObject({ image, volumes, profiles, user: 'root' });
  });

  it.each(databases)('lets %s send no telemetry', (_, { environment }) => {
    expect(environment!.EVENTSTORE_TELEMETRY_OPTOUT).toBe('true');
  });

  it('gives each of the three database nodes of the cluster the addresses of the other two', () => {
    const members = databases.filter(([, { profiles }]) => profiles?.[0] === 'cluster');
    const addresses = members.map(([, { environment }]) => environment!.EVENTSTORE_REPLICATION_IP!);
    for (const [index, [, { environment, networks }]] of members.entries()) {
      const others = addresses.filter((_, otherIndex) => otherIndex !== index).map((address) => `${address}:2113`);
      expect(environment!.EVENTSTORE_GOSSIP_SEED).toBe(others.join(','));
      expect(networks).toEqual({ cluster: { ipv4_address: addresses[index] } });
    }
  });
});

describe('Dockerfile', () => {
  const lines = read('Dockerfile').split('\n');

  it('builds in one stage and ships another, which runs without privileges', () => {
    expect(lines.filter((line) => line.startsWith('FROM'))).toEqual([
      'FROM node:26-bookworm AS build',
      'FROM node:26-bookworm-slim',
    ]);
    expect(lines.findLast((line) => line.startsWith('USER'))).toBe('USER node');
  });

  it('copies nothing that .dockerignore leaves out', () => {
    const letIn = read('.dockerignore').match(/(?<=^!).+/gm)!;
    const copied = lines
      .filter((line) => /^COPY (?!--from)/.test(line))
      .flatMap((line) => line.split(' ').slice(1, -1));
    expect([...copied].sort()).toEqual([...letIn].sort());
  });

  it('ships every file that the code reads from outside the built folder', () => {
    const shipped = lines
      .slice(lines.findLastIndex((line) => line.startsWith('FROM')))
      .filter((line) => line.startsWith('COPY'))
      .map((line) => line.split(' ').at(-1)!);
    const needed = ['apps', 'libs']
      .flatMap((top) =>
        readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((file) => join(top, file)),
      )
      .filter((file) => /(?<!\.spec|\.fixture)\.tsx?$/.test(file))
      .flatMap((file) =>
        [...read(file).matchAll(/__dirname, '([^']+)'/g)].map(([, path]) => join('dist', dirname(file), path!)),
      )
      .map((path) => path.replaceAll(sep, '/'));
    expect(needed).toContainEqual(expect.stringMatching(/^docs/));
    const isShipped = (path: string) => path === '.' || shipped.some((folder) => path.startsWith(`${folder}/`));
    expect(needed.filter((path) => !isShipped(path))).toEqual([]);
  });

  it('has the program that prepares an upgrade, in a service that builds the new version first', () => {
    const [service, program] = findPreparation('docker compose').slice(-4);
    expect(services[service!]).toMatchObject({ pull_policy: 'build', environment: { JOINTLY_DATA_DIR: '/data' } });
    expect(lines).toContain(`RUN ln -s /jointly/dist/apps/cli/src/main.js /usr/local/bin/${program}`);
  });

  it('starts what `npm start` starts', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
    const command = JSON.parse(lines.find((line) => line.startsWith('CMD'))!.slice(4)) as string[];
    expect(command.join(' ')).toBe(scripts.start);
  });
});
