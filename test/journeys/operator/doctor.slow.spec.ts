import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { SMTPServer } from 'smtp-server';
import { freePort } from '../../support/harness/free-port';
import { freshDirectory, spawnServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { startSmsProvider } from '../../api/messages/sms-stand-in';
import { startBucket } from '../../storage/papers/bucket-stand-in';

type Settings = Record<string, string>;

/** Runs the shipped command. Without a PATH, it can't ask this machine's time service. */
const doctor = (settings: Settings, ...options: string[]) =>
  new Promise<{ code: unknown; out: string; line: (subject: string) => string | undefined }>((resolve) => {
    const env = { PATH: '/nowhere', ...settings };
    execFile(process.execPath, ['dist/apps/cli/src/main.js', 'doctor', ...options], { env }, (error, out, err) => {
      const lines = out.split('\n').map((line) => line.replace(/ +/g, ' '));
      const line = (subject: string) => lines.find((printed) => printed.replace(/^\w+ /, '').startsWith(subject));
      resolve({ code: error?.code ?? 0, out: out + err, line });
    });
  });

function makeCertificate(path: string): Buffer {
  const kind = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -keyout -';
  writeFileSync(
    path,
    execFileSync('openssl', `${kind} -subj /CN=test -addext subjectAltName=IP:127.0.0.1`.split(' '), { stdio: 'pipe' }),
  );
  return readFileSync(path);
}

async function startMailServer(pem: Buffer) {
  const recipients: string[] = [];
  const smtp = new SMTPServer({
    key: pem,
    cert: pem,
    closeTimeout: 50,
    onAuth: ({ password }, _session, done) => done(password === 'sesame/+9' ? null : new Error('No'), { user: 'mill' }),
    onRcptTo: ({ address }, _session, done) => done(void recipients.push(address)),
    onData: (stream, _session, done) => void stream.resume().once('end', () => done()),
  }).on('error', () => undefined);
  const port = await freePort();
  await once(smtp.listen(port, '127.0.0.1'), 'listening');
  afterTest(() => new Promise<void>((done) => smtp.close(() => done())));
  return { recipients, urlWith: (password: string) => `smtp://mill@example.org:${password}@127.0.0.1:${port}` };
}

async function startProxy(pem: Buffer, target: number) {
  const rules = { blocked: '/metrics' };
  const proxy = createServer({ key: pem, cert: pem }, ({ url: path }, response) => {
    if (path === rules.blocked) return void response.writeHead(404).end();
    request({ host: '127.0.0.1', port: target, path, agent: false }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)),
    )
      .on('error', () => response.writeHead(502).end())
      .end();
  });
  const port = await freePort();
  await once(proxy.listen(port, '127.0.0.1'), 'listening');
  afterTest(async () => void proxy.close().closeAllConnections());
  return { rules, url: `https://127.0.0.1:${port}` };
}

const filesIn = (directory: string): string[] =>
  readdirSync(directory, { recursive: true }).map(
    (name) => `${String(name)} ${statSync(join(directory, String(name))).mtimeMs}`,
  );

test('`jointly doctor` reports each fault of an installation, and says what to do', async () => {
  const folder = freshDirectory();
  const port = await freePort();
  const dataDir = join(folder, 'data');
  const authority = join(folder, 'certificate.pem');
  const pem = makeCertificate(authority);
  const mail = await startMailServer(pem);
  const proxy = await startProxy(pem, port);
  const sms = await startSmsProvider();
  const bucket = await startBucket();
  bucket.faults.versioning = 'off';
  afterTest(async () => [sms.stop(), bucket.stop()]);
  const settings: Settings = {
    ...sms.settings,
    NODE_EXTRA_CA_CERTS: authority,
    JOINTLY_PORT: String(port),
    JOINTLY_CLOCK: 'wall',
    JOINTLY_DATA_DIR: dataDir,
    JOINTLY_PUBLIC_URL: proxy.url,
    JOINTLY_PAPERS_DIR: decodeURIComponent(bucket.setting),
    JOINTLY_SMTP_URL: mail.urlWith('sesame/+9'),
    JOINTLY_MAIL_FROM: 'mill@example.org',
  };
  const wrongPassword = { JOINTLY_SMTP_URL: mail.urlWith('sesame/old') };
  const server = spawnServer({ ...settings, ...wrongPassword });

  await step('The server starts with a wrong mail password, and says so at once', async () => {
    const lines: string[] = [];
    for await (const line of createInterface({ input: server.stdout }))
      if (lines.push(line) && /listening/.test(lines.join()) && /JOINTLY_SMTP_PASSWORD/.test(lines.join())) break;
    server.stdout.resume();
    expect(lines.join()).toMatch(/^(?!.*sesame).*refuses the user or the password.*jointly doctor/);
  });

  await step('With the right settings nothing fails, and both test messages arrive', async () => {
    const before = [...bucket.objects.keys()];
    const { code, line } = await doctor(settings, '--send-to', 'hawi@example.org', '--send-to', '+251 911 000001');
    for (const subject of ['Settings', 'Data directory', 'Public address', 'Metrics', 'Mail', 'Text', 'Papers', 'Test'])
      expect(line(subject)).toMatch(/^ok /);
    // The server still has the wrong password.
    expect(line('Server')).toMatch(/^warning .*other settings .*systemctl restart jointly/);
    expect(line('Last backup')).toMatch(/^warning .*No daily backup/);
    expect([code, mail.recipients, sms.texts.map(({ to }) => to)]).toEqual([
      0,
      ['hawi@example.org'],
      ['+251911000001'],
    ]);
    expect([...bucket.objects.keys()]).toEqual(before);
  });

  await step('With the server’s own settings, it names the server’s fault and not its settings', async () => {
    const { line } = await doctor({ ...settings, ...wrongPassword });
    expect(line('Server')).toMatch(/^warning +Server +messages: .*refuses the user or the password/);
  });

  await step('Each fault has its line, which says what to do and shows no secret', async () => {
    proxy.rules.blocked = '';
    const { code, out, line } = await doctor({
      ...settings,
      ...wrongPassword,
      JOINTLY_DATA_DIR: join(folder, 'mistyped'),
      JOINTLY_SMS_SECRET: 'old-sesame',
      JOINTLY_SMPT_USER: 'mill',
      JOINTLY_PAPERS_DIR: `http://id:sesame/+@${bucket.host}/papers`,
      JOINTLY_BACKUP_TO: join(authority, 'backups'),
      JOINTLY_BACKUP_PUBLIC_KEY: `age1${'q'.repeat(58)}`,
    });
    expect(line('Settings')).toMatch(/^warning .*Did you mean JOINTLY_SMTP_USER/);
    expect(line('Data directory')).toMatch(/^warning .*has no installation/);
    expect(line('Public address')).toMatch(/^failure .*reaches another Jointly server/);
    expect(line('Metrics')).toMatch(/^failure .*Anybody can read/);
    expect(line('Mail')).toMatch(/^failure .*JOINTLY_SMTP_PASSWORD/);
    expect(line('Text messages')).toMatch(/^failure .*JOINTLY_SMS_SECRET/);
    expect(line('Papers')).toMatch(/^failure .*403.*JOINTLY_PAPERS_DIR/);
    expect(line('Backup place')).toMatch(/^failure .*JOINTLY_BACKUP_TO/);
    expect([code, out.includes('sesame'), readdirSync(folder).includes('mistyped')]).toEqual([1, false, false]);
  });

  await step('A server that was not restarted after backups were set up is named', async () => {
    const backups = { JOINTLY_BACKUP_TO: join(folder, 'backups'), JOINTLY_BACKUP_PUBLIC_KEY: `age1${'q'.repeat(58)}` };
    const { line } = await doctor({ ...settings, ...backups });
    expect(line('Server')).toMatch(/^warning .*other settings .*systemctl restart jointly/);
  });

  await step('A certificate that nobody trusts is a failure', async () => {
    const { line } = await doctor({ ...settings, NODE_EXTRA_CA_CERTS: '' });
    expect(line('Public address')).toMatch(/^failure .*certificate that is not trusted/);
  });

  await step('With the server stopped, it finds a wrong clock and a late backup, and changes no file', async () => {
    server.kill();
    await once(server, 'exit');
    utimesSync(join(dataDir, 'log/log.db'), new Date(), new Date(Date.now() + 86_400_000));
    mkdirSync(join(dataDir, 'backup-state'), { recursive: true });
    writeFileSync(join(dataDir, 'backup-state/last.json'), '{"lastGoodAt":"2026-01-05T08:00:00.000Z"}');
    const isRoot = process.getuid?.() === 0;
    if (isRoot) chownSync(dataDir, 4321, 4321);
    const backups = { JOINTLY_BACKUP_TO: join(folder, 'backups'), JOINTLY_BACKUP_PUBLIC_KEY: `age1${'q'.repeat(58)}` };
    const before = filesIn(folder);
    const { line } = await doctor({ ...settings, ...backups });
    expect(line('Data directory')).toMatch(isRoot ? /^failure .*chown -R 4321:4321/ : /^ok /);
    expect(line('Server')).toMatch(/^warning .*None runs/);
    expect(line('Public address')).toMatch(/^failure .*502, since the server does not run/);
    expect(line('Clock')).toMatch(/^failure .*Correct the clock/);
    expect(line('Last backup')).toMatch(/^failure .*2026-01-05 08:00 UTC.*overdue/);
    expect(line('Backup place')).toMatch(/^warning .*0 backups.*disk of the data/);
    expect(filesIn(folder)).toEqual(before);
  });
});
