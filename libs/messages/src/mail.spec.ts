import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { createMailChannel } from './mail';

const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', short: 'Seed', parts: {} };
const mailFrom = 'jointly@example.org';
/** The stand-in has the certificate that comes with smtp-server, which nobody trusts. */
const trusting = '?tls.rejectUnauthorized=false';

const servers: SMTPServer[] = [];
afterAll(() => Promise.all(servers.map((smtp) => new Promise<void>((done) => smtp.close(() => done())))));

async function mailServer(options: SMTPServerOptions = {}) {
  const logins: unknown[][] = [];
  // smtp-server warns that the key of its certificate is public.
  const warning = jest.spyOn(console, 'error').mockImplementation();
  const smtp = new SMTPServer({
    closeTimeout: 50,
    onAuth: ({ username, password }, _session, done) => {
      logins.push([username, password]);
      done(password === 'wrong-sesame' ? new Error(`5.7.8 ${password} is wrong`) : null, { user: username });
    },
    onData: (stream, _session, done) => void stream.resume().once('end', () => setTimeout(done, 20)),
    ...options,
  });
  warning.mockRestore();
  servers.push(smtp.on('error', () => undefined));
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  return { host: `127.0.0.1:${(smtp.server.address() as AddressInfo).port}`, logins };
}

test.each(['Xy/z+9', '/+@#?%: x', 'abcd efgh'])(
  'The password %s in the SMTP URL reaches the mail server unchanged',
  async (password) => {
    const { host, logins } = await mailServer();
    await createMailChannel(`smtp://hawi@example.org:${password}@${host}${trusting}`, {}).check();
    expect(logins).toEqual([['hawi@example.org', password]]);
  },
);

test('smtpUser and smtpPassword are sent without decoding, and override the login in the SMTP URL', async () => {
  const { host, logins } = await mailServer();
  await createMailChannel(`smtp://old:old@${host}${trusting}`, { smtpUser: 'a:b', smtpPassword: '%41@h?x=1' }).check();
  expect(logins).toEqual([['a:b', '%41@h?x=1']]);
});

test('The error for a wrong SMTP password explains it, and hides the password even if the mail server repeats it', async () => {
  const { host } = await mailServer();
  const checking = createMailChannel(`smtp://hawi:wrong-sesame@${host}${trusting}`, {}).check();
  await expect(checking).rejects.toThrow(/^(?!.*sesame).*refuses the user or the password.*Correct JOINTLY_SMTP_USER/);
});

test.each([
  ['offers no TLS', 'smtp', { disabledCommands: ['STARTTLS'], allowInsecureAuth: true }],
  ['has a certificate that is not trusted', 'smtp', {}],
  ['does not begin with TLS', 'smtps', {}],
])('No password is sent to a mail server that %s', async (what, scheme, options) => {
  const { host, logins } = await mailServer(options);
  const send = createMailChannel(`${scheme}://${host}`, { smtpUser: 'hawi', smtpPassword: 'sesame', mailFrom });
  await expect(send.check()).rejects.toThrow(what);
  await expect(send('hawi@example.org', 'message_1', letter)).rejects.toThrow(what);
  expect(logins).toEqual([]);
});

test('A password is sent without TLS only if the SMTP URL says requireTLS=false', async () => {
  const { host, logins } = await mailServer({ disabledCommands: ['STARTTLS'], allowInsecureAuth: true });
  await createMailChannel(`smtp://hawi:sesame@${host}?requireTLS=false`, {}).check();
  expect(logins).toEqual([['hawi', 'sesame']]);
});

test.each([
  ['j@example.org', 'j@example.org'],
  ['"j@example.org"', 'j@example.org'],
  ['<j@example.org>', 'j@example.org'],
  ['Kaffa j@example.org', 'Kaffa <j@example.org>'],
  ['Kaffa<j@example.org>', 'Kaffa <j@example.org>'],
  ['Kaffa, Coop <j@example.org>', '"Kaffa, Coop" <j@example.org>'],
  ['"Kaffa, Coop" <j@example.org>', '"Kaffa, Coop" <j@example.org>'],
  ['Coop@Kaffa<j@example.org>', '"Coop@Kaffa" <j@example.org>'],
  ['office@example.org <j@example.org>', '"office@example.org" <j@example.org>'],
])('A mail from the sender %s arrives as from %s', async (mailFrom, shown) => {
  let mail = '';
  const { host } = await mailServer({
    onData: (stream, _session, done) => void stream.on('data', (part) => (mail += part)).once('end', () => done()),
  });
  await createMailChannel(`smtp://hawi:sesame@${host}${trusting}`, { mailFrom })('hawi@example.org', 'm_1', letter);
  expect(mail.split('\r\n')).toEqual(expect.arrayContaining([`From: ${shown}`, 'Message-ID: <m_1@example.org>']));
});

test('Twelve mails that are sent at once share three connections to the mail server', async () => {
  const { host, logins } = await mailServer();
  const send = createMailChannel(`smtp://hawi:sesame@${host}${trusting}`, { mailFrom });
  await Promise.all(Array.from({ length: 12 }, (_, index) => send('hawi@example.org', `message_${index}`, letter)));
  expect(logins).toHaveLength(3);
});
