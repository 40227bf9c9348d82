// What the installer decides on servers of all kinds. docs/tested.md says what was tried with the real programs.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { rmSync, statSync } from 'node:fs';
import { itWith } from '../storage/faults/real-faults';
import { describeOnLinux, domain, FakeServer, firstInstall, publicKey, serverInUse, settingsPath } from './fake-server';

itWith(['shellcheck'], 'ShellCheck finds no fault in the scripts for servers', async () => {
  const scripts = ['install.sh', 'send-backups.sh', 'files/jointly'].map((name) => `scripts/server/${name}`);
  const args = ['--check-sourced', ...scripts, 'test/deploy/stand-in.sh'];
  expect(spawnSync('shellcheck', args, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' });
});

const system = (id: string, version: string) => ({ 'etc/os-release': `ID=${id}\nVERSION_ID="${version}"\n` });
const caddyExample = `state/caddy-example`;

describeOnLinux('The installer, on an empty server', () => {
  const obstacles: [string, Record<string, string>, RegExp][] = [
    ['is Debian 11', system('debian', '11'), /Choose Debian 12/],
    ['is Ubuntu 22.04', system('ubuntu', '22.04'), /Ubuntu 24.04 or later/],
    ['is Fedora', system('fedora', '42'), /other-systems.md/],
    ['has 32 bits', { 'state/processor': 'armv7l' }, /64-bit/],
    ['is not entered as root', { 'state/user': '1000' }, /with sudo/],
    ['has 512 MB of memory', { 'proc/meminfo': 'MemTotal: 480000 kB\n' }, /468 MB of memory.*add swap/],
    ['has a full disk', { 'state/free': '300' }, /300 MB free, and this needs 1200 MB. Make room/],
    ['runs Apache', { 'state/port-80': 'apache2",' }, /Port 80 is taken by apache2.*--own-proxy/],
    ['has port 443 taken', { 'state/port-443': 'nginx",' }, /Port 443 is taken by nginx/],
    ['has port 4000 taken', { 'state/port-4000': 'node",pid=5,' }, /Port 4000 is taken by node.*JOINTLY_PORT/],
    ['serves another site with Caddy', { 'etc/caddy/Caddyfile': 'shop.test {\n}' }, /another site.*--own-proxy/],
    ['serves another site at this domain', { 'etc/caddy/Caddyfile': `${domain} {\n file_server\n}` }, /another site/],
    ['has a closed firewall', { 'state/firewall': 'Default: deny (incoming)\n22/tcp ALLOW IN' }, /ufw allow 80,443/],
    ['is not in the DNS', { 'state/dns': '' }, /has no address.*A record/],
    [
      'is not where the domain leads',
      { 'state/dns': '192.0.2.9 STREAM' },
      /leads to 192.0.2.9, but this server has 10.0.0.7/,
    ],
    ['has an address that only begins alike', { 'state/dns': '10.0.0.77 STREAM' }, /leads to 10.0.0.77/],
    ['has an old AAAA record', { 'state/dns': '10.0.0.7 x\n2001:db8::1 x' }, /correct its AAAA record/],
    ['uses EventStoreDB', { [settingsPath]: " JOINTLY_EVENT_STORE_URL = 'esdb://a:b@db'\r\n" }, /Upgrade by hand/],
    [
      'runs a version that needs its old Node.js',
      { 'opt/jointly/package.json': '{\n  "version": "0.1.0",\n}', 'state/node': 'v24.1.0' },
      /Jointly 0.1.0, which would stop working.*Upgrade by hand/,
    ],
  ];

  it.each(obstacles)('gives one message and changes nothing if it %s', (_title, files, message) => {
    const server = new FakeServer();
    for (const [name, content] of Object.entries(files)) server.write(name, content);
    const before = server.describe();
    const { status, output } = server.install(firstInstall);
    expect([status, output.trim().split('\n')]).toEqual([1, [expect.stringMatching(message)]]);
    expect([server.describe(), server.takeChanges()]).toEqual([before, []]);
  });

  it.each([
    [['--backup-key', publicKey], /Add its domain name/],
    [['--domain', 'a b.test', '--backup-key', publicKey], /not a domain name/],
    [['--domain', domain], /only in a terminal/],
    [['--domain', domain, '--backup-key', 'AGE-SECRET-KEY-1'], /takes the public key/],
    [['--domain'], /needs a value/],
    [['--go-back', '--check'], /either --check or --go-back/],
    [['--force'], /no option --force/],
  ])('refuses the options %j', (args, message) => {
    const server = new FakeServer();
    expect([server.install(args).output, server.takeChanges()]).toEqual([expect.stringMatching(message), []]);
  });

  const harmless: [string, Record<string, string>, string[]][] = [
    ['has only a disused copy of the site', { 'etc/caddy/Caddyfile.bak': `${domain} {\n reverse_proxy :4000\n}` }, []],
    ['has an open firewall', { 'state/firewall': 'Default: deny (incoming)\n80,443/tcp ALLOW IN' }, []],
    ['is installing its own updates', { 'state/apt-lock': '' }, []],
    ['is Debian 13', system('debian', '13'), []],
    ['is Ubuntu 26.04 on Arm', { ...system('ubuntu', '26.04'), 'state/processor': 'aarch64' }, []],
    ['has swap', { 'proc/meminfo': 'MemTotal: 480000 kB\nSwapTotal: 1000000 kB\n' }, []],
    ['does not know its public address', { 'state/dns': '192.0.2.9 STREAM' }, ['--address', '192.0.2.9']],
    [
      'runs Caddy with its example',
      {
        'etc/caddy/Caddyfile': ':80',
        'state/port-80': 'caddy",',
        [caddyExample]: hash('md5', ':80'),
      },
      [],
    ],
  ];

  it.each(harmless)('sets up HTTPS and backups if it %s', (_title, files, args) => {
    const server = new FakeServer();
    for (const [name, content] of Object.entries(files))
      server.write(name, name === caddyExample ? ` ${server.path('etc/caddy/Caddyfile')} ${content}` : content);
    expect(server.install([...firstInstall, ...args])).toEqual({
      status: 0,
      output: expect.stringMatching(/https:\/\/books.reop.test\/enter\/setup\/[^]+npm run fetch-backups -- root@books/),
    });
    expect(server.read('etc/caddy/Caddyfile')).toContain(`\n${domain} {\n  @private`);
    expect(server.read(settingsPath)).toContain(`KEY=${publicKey}\nJOINTLY_BACKUP_TO=/var/backups/jointly\n`);
  });

  it('writes no link to its log, and lets only root read the settings', () => {
    const server = serverInUse();
    expect(server.read('var/log/jointly-install.log')).not.toContain('secret-link');
    expect(statSync(server.path(settingsPath)).mode & 0o777).toBe(0o600);
  });

  it('installs again what was half unpacked when a run was killed', () => {
    const server = new FakeServer();
    server.write('state/packages', 'ii  curl\niHR nodejs\n');
    server.install(firstInstall);
    expect(server.takeChanges()).toContain('apt-get install -y --fix-broken --reinstall nodejs caddy');
  });

  it('leaves the ports to an own proxy, also at the next run', () => {
    const server = new FakeServer();
    server.write('state/port-80', 'apache2",');
    const statuses = [server.install([...firstInstall, '--own-proxy']), server.install([])].map(({ status }) => status);
    expect([statuses, server.takeChanges().filter((change) => change.includes('caddy'))]).toEqual([[0, 0], []]);
  });
});

describeOnLinux('The installer, on a server in use', () => {
  it('prepares with the new program, backs up with the old one, and only then switches', () => {
    const server = serverInUse();
    const { status, output } = server.install([], { build: 'second' });
    expect(server.takeChanges().filter((change) => /prepare|backup|stop|start|opt/.test(change))).toEqual([
      'prepare by second',
      'backup by first',
      'systemctl stop jointly',
      'mv /opt/jointly /opt/jointly.before',
      'mv /opt/jointly.new /opt/jointly',
      'systemctl restart jointly',
    ]);
    expect([status, output]).toEqual([0, expect.stringContaining('install.sh --go-back')]);
  });

  it.each([
    ['v22.12.0', 'v26.1.0'],
    ['v24.16.0', 'v26.1.0'],
    ['v26.15.1', 'v26.15.1'],
    ['v28.0.0', 'v28.0.0'],
  ])('upgrades a server with Node.js %s, which then has %s', (before, after) => {
    const server = serverInUse();
    server.write('state/node', before);
    const { status } = server.install([], { build: 'second' });
    expect([status, server.read('state/node')?.trim(), server.read('state/serving')]).toEqual([0, after, 'second']);
  });

  it('keeps what the operator has written, and never replaces the key', () => {
    const server = serverInUse();
    const own = {
      [settingsPath]: `JOINTLY_PUBLIC_URL="https://${domain}/"\nJOINTLY_DATA_DIR=${server.path('var/lib/jointly/data')}\nJOINTLY_PORT=4000\nJOINTLY_SMTP_PASSWORD='a$b \\c'\nJOINTLY_BACKUP_PUBLIC_KEY=age1own\nJOINTLY_BACKUP_TO=https://id:secret@s3.test/b`,
      'etc/systemd/system/jointly.service': 'ExecStart=node --max-old-space-size=2000',
      'etc/caddy/Caddyfile': `shop.test {\n}\n${domain} {\n reverse_proxy localhost:4000\n}`,
    };
    for (const [name, content] of Object.entries(own)) server.write(name, content);
    const before = server.describe();
    const { status, output } = server.install(firstInstall, { build: 'second' });
    expect({ ...server.describe(), programs: before.programs }).toEqual({
      ...before,
      'state/serving': 'second',
      'opt/jointly.before/build': 'first',
    });
    expect([status, output]).toEqual([0, expect.not.stringMatching(/secret@|fetch-backups/)]);
  });

  it('replaces a service that is still that of the previous package', () => {
    const server = serverInUse();
    for (const name of ['etc/systemd/system', 'opt/jointly/scripts/server/files'])
      server.write(`${name}/jointly.service`, 'an earlier unit');
    server.install([], { build: 'second' });
    expect(server.read('etc/systemd/system/jointly.service')).toContain('ExecStart=');
  });

  it('keeps nginx, and turns backups on, where both were left to the operator', () => {
    const server = serverInUse();
    for (const name of ['etc/caddy/Caddyfile', 'bin/caddy']) rmSync(server.path(name));
    server.write('state/port-443', 'nginx",');
    server.write(settingsPath, `JOINTLY_PUBLIC_URL=https://${domain}`);
    expect(server.install(['--backup-key', publicKey], { build: 'second' }).status).toBe(0);
    expect(server.takeChanges().filter((change) => change.includes('caddy'))).toEqual([]);
    expect(server.read(settingsPath)).toContain(`${domain}\nJOINTLY_BACKUP_PUBLIC_KEY=${publicKey}\n`);
  });

  it('refuses another domain, an earlier version, and other data', () => {
    const server = serverInUse();
    server.pack('earlier', '0.7.10');
    server.write('backup.age', 'a backup');
    const restore = ['--restore', server.path('backup.age')];
    expect(server.install(['--domain', 'other.test']).output).toMatch(/set up for books.reop.test, not for other.test/);
    expect(server.install([], { build: 'earlier' }).output).toMatch(/runs Jointly 0.8.0, and 0.7.10 may not/);
    expect(server.install(restore).output).toMatch(/has data already.*add --replace/);
    expect(server.install([...restore, '--move']).output).toMatch(/has data already.*leave out --with-data/);
    rmSync(server.path('state/serving'));
    rmSync(server.path('state/port-4000'));
    expect(server.install(restore).output).toMatch(/has data already/);
    expect(server.takeChanges()).toEqual([]);
  });

  it('says how to go back if the new version does not start', () => {
    const server = serverInUse();
    server.pack('second', '0.9.0', { crashes: '' });
    const { status, output } = server.install([], { build: 'second' });
    expect([status, output]).toEqual([1, expect.stringMatching(/last words[^]+stopped right after[^]+To go back/)]);
  });

  it('goes back to the last version that worked, and changes nothing after a wrong secret', () => {
    const server = serverInUse();
    for (const build of ['second', 'third']) {
      server.pack(build, '0.9.0', { crashes: '' });
      server.install([], { build });
    }
    const before = server.describe();
    expect(server.install(['--go-back'], { input: 'wrong' }).output).toMatch(/does not open the backup/);
    expect(server.describe()).toEqual(before);
    expect(server.install(['--go-back'], { input: 'the secret' }).status).toBe(0);
    expect(server.takeChanges().filter((change) => change.startsWith('backup'))).toEqual(['backup by first']);
    expect(server.describe()).toMatchObject({
      'state/serving': 'first',
      'state/data': 'jointly-2027-01-05T020000Z-3fa9c2d1.tar.gz.age\n',
      programs: ['jointly'],
    });
    expect(server.install(['--go-back']).output).toMatch(/no upgrade to undo/);
  });

  it('keeps program and data if a restore fails, and does not repeat one that succeeded', () => {
    const server = serverInUse();
    server.write('backup.age', 'a backup');
    const restore = (input: string) =>
      server.install(['--restore', server.path('backup.age'), '--replace'], { build: 'second', input });
    const before = server.describe();
    expect([restore('wrong').status, server.describe()]).toEqual([1, before]);
    expect([restore('the secret').output, server.read('state/data')]).toEqual([
      expect.stringContaining('After a restore'),
      'a backup',
    ]);
    server.write('state/data', 'what was entered since');
    expect([restore('the secret').status, server.read('state/data')]).toEqual([0, 'what was entered since']);
  });

  it('refuses a clone of the same version that lacks a type of event', () => {
    const server = serverInUse();
    server.write('opt/jointly/docs/reference/events.md', '### Known\n### Newer\n');
    server.pack('second', '0.8.0', { 'docs/reference/events.md': '### Known\n' });
    expect(server.install([], { build: 'second' }).output).toMatch(/events such as Newer[^]+runs as before/);
    expect(server.describe()).toMatchObject({ 'state/serving': 'first', programs: ['jointly'] });
  });

  it('fails if the doctor finds a fault', () => {
    const server = serverInUse();
    server.write('state/failure', 'failure  Mail');
    expect(server.install([])).toEqual({ status: 1, output: expect.stringContaining('a check has failed') });
  });
});
