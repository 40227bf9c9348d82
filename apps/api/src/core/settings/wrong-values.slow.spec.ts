import { attempt } from 'es-toolkit';
import { openChannels } from '@jointly/messages';
import { Bucket } from '@jointly/papers';
import { InvalidSettings, readSettings, settingsTable } from './settings';

// Nothing here opens a connection: settings are read, and clients are only made.
const secret = 'sesame';

const valid = {
  JOINTLY_PUBLIC_URL: 'https://jointly.example.org',
  JOINTLY_SMTP_URL: 'smtp://127.0.0.1:1',
  JOINTLY_MAIL_FROM: 'jointly@example.org',
};
const hook = {
  JOINTLY_MESSAGE_HOOK_URL: 'http://127.0.0.1:1/',
  JOINTLY_MESSAGE_HOOK_SECRET: `whsec_${'A'.repeat(32)}`,
};
const twilio = {
  JOINTLY_SMS_PROVIDER: 'twilio',
  JOINTLY_SMS_ACCOUNT: `AC${'0'.repeat(32)}`,
  JOINTLY_SMS_SECRET: 'token',
  JOINTLY_SMS_FROM: '+15005550006',
  JOINTLY_SMS_URL: 'http://127.0.0.1:1',
};

const logins = ['', '/', '%', '?', '/+@#?%: \n'].map((sign) => `a@b.org:${secret}${sign}9`);
const ends = ['@h.example/b', '@', '', '@h:99999', '@h h', '@%', '@[', '@h?tls=maybe', '@h?proxy=%', '@localhost:1@h'];
const addresses = ['smtp://', 'smtps://', 'https://', 'http://', 'esdb://', 'postgres://', 'https:/', '"https://']
  .flatMap((scheme) => logins.map((login) => scheme + login))
  .flatMap((start) => ends.map((end) => start + end));

const values = [
  ...addresses,
  ...[' ', '""', '-1', '1e9', '%', '\u001b[2J', 'x'.repeat(5_000), 'https:', 'https://', 'https://a:b', 'smtp://:1'],
  ...['2026-13-45T25:61:61.000Z', `whsec_${'A'.repeat(33)}`, `whsec_${'A'.repeat(32)}===`, '__proto__', '$value'],
  ...[`http://h.example/?key=${secret}`, `user:${secret}`, `4000 JOINTLY_SMTP_PASSWORD=${secret}`, secret.repeat(7)],
];

/** Does with the settings what a start does before it connects to anything. */
function start(environment: Record<string, string>): void {
  const settings = readSettings(environment);
  openChannels(settings);
  for (const place of [settings.papersDir, settings.backupTo]) if (place && /^https?:/.test(place)) Bucket.at(place);
  for (const address of [settings.publicUrl, settings.authJwksUrl])
    if (address) expect(new URL(address).password).toBe('');
  expect(Date.parse(settings.clockStart)).not.toBeNaN();
}

it.each(settingsTable.map(({ name }) => name))('No value of %s crashes the start or shows a secret', (name) => {
  const others = /HOOK/.test(name) ? { ...valid, ...hook } : /SMS|SMTP|MAIL/.test(name) ? { ...valid, ...twilio } : {};
  const faults = values.flatMap((value) => {
    const [error] = attempt<void, Error>(() => start({ ...others, [name]: value }));
    const isExplained =
      error instanceof InvalidSettings && !error.message.includes(secret) && error.message.length < 600;
    return error && !isExplained ? [[value, error.message]] : [];
  });
  expect(faults.slice(0, 3)).toEqual([]);
});

it.each(['JOINTLY_PAPERS_DIR', 'JOINTLY_MESSAGE_HOOK_URL', 'JOINTLY_SMS_URL', 'JOINTLY_AUTH_JWKS_URL'])(
  'The setting %s refuses a plain http address of another machine',
  (name) => {
    for (const address of ['http://id:key@h.example/b', 'http://localhost:1@h.example/b', 'http:/id:key@h.example/b'])
      expect(() => readSettings({ ...valid, [name]: address })).toThrow(`${name} is`);
  },
);

it.each(['"https://id:key@s3.example.org/b"', ' https://id:key@s3.example.org/b', 'id:key@s3.example.org/b'])(
  'The mistyped bucket address %s is not taken for a directory',
  (place) => {
    expect(() => readSettings({ JOINTLY_PAPERS_DIR: place })).toThrow('it must be a directory, or https://');
  },
);

it.each([
  [{ JOINTLY_SMS_FROM: '' }, 'JOINTLY_SMS_FROM is not set'],
  [{ JOINTLY_SMS_ACCOUNT: 'hawi' }, 'it must be the Account SID'],
  [{ JOINTLY_SMS_SECRET: '"token"' }, 'begins or ends with a quote'],
  [hook, 'set either it or JOINTLY_MESSAGE_HOOK_URL'],
])('The Twilio settings %j are refused: %s', (change, why) => {
  expect(readSettings({ ...valid, ...twilio }).smsProvider).toBe('twilio');
  expect(() => readSettings({ ...valid, ...twilio, ...change })).toThrow(why);
});
