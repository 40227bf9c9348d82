import { readSettings } from '../core/settings/settings';
import { checkRoom } from './disk';
import { examine } from './examine';
import { runWithTimeLimit, formatFinding, ok } from './finding';
import { checkLastBackup } from './places';
import { checkCertificate } from './public-address';
import { checkNames } from './settings';

test.each([
  ['JOINTLY_PUBLICURL', 'Did you mean JOINTLY_PUBLIC_URL?'],
  ['JOINTLY_SMTP_PASS', 'Did you mean JOINTLY_SMTP_PASSWORD?'],
  ['JOINTY_PORT', 'Did you mean JOINTLY_PORT?'],
  ['jointly_port', 'Did you mean JOINTLY_PORT?'],
  ['JOINTLY_TWILIO_AUTH_TOKEN', 'Look its name up'],
  ['JOINTLY_SMS_SECRET', 'no effect until you set JOINTLY_SMS_PROVIDER'],
])('The doctor warns of %s: %s', (name, advice) => {
  expect(checkNames({ [name]: 'x' })).toEqual({ level: 'warning', text: expect.stringContaining(advice) as string });
});

test('The doctor does not warn of variables that the command line or other programs read', () => {
  expect(checkNames({ JOINTLY_URL: 'x', PATH: 'x', PORT: 'x' }).level).toBe('ok');
});

test('The doctor checks and sends nothing more after it finds an invalid setting', async () => {
  const lines: string[] = [];
  for await (const [subject, { level }] of examine({ JOINTLY_PORT: 'x' }, ['x'])) lines.push(`${subject} ${level}`);
  expect(lines).toEqual(['Settings failure', 'Other checks warning']);
});

test('The doctor does not advise the daily backup for a log on EventStoreDB', () => {
  const masterKey = Buffer.alloc(32).toString('base64');
  const settings = readSettings({
    JOINTLY_EVENT_STORE_URL: 'esdb://localhost:2113?tls=false',
    JOINTLY_MASTER_KEY: masterKey,
  });
  expect(checkLastBackup(settings).text).toContain('eventstoredb.md');
});

test('The doctor reports little free disk space as a warning, and hardly any as a failure', () => {
  expect([5e9, 5e8, 5e7].map((bytes) => checkRoom(bytes).level)).toEqual(['ok', 'warning', 'failure']);
});

test.each([
  [90, 40, 'ok'],
  [90, 10, 'warning'],
  [0.5, 0.3, 'ok'],
])('The doctor rates a certificate that is valid for %s days and has %s days left as: %s', (days, left, level) => {
  const inDays = (count: number): string => new Date(Date.now() + count * 86_400_000).toUTCString();
  expect(checkCertificate('', { valid_from: inDays(left - days), valid_to: inDays(left) }).level).toBe(level);
});

test('The doctor reports a check that never ends as a failure', async () => {
  expect((await runWithTimeLimit(() => new Promise(() => undefined), 10)).level).toBe('failure');
});

test('The doctor prints a finding on one line and without control characters, whatever another server sent', () => {
  expect(formatFinding('Mail', ok('a\r\nb\u001b[2J'))).toMatch(/^ok +Mail +a b \[2J$/);
});
