import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { openChannels, type ChannelSettings } from './channels';

const to = '+251911000001';
const letter = {
  type: 'sign_in.code',
  language: 'en',
  subject: '',
  text: '',
  short: 'Hawi: ABCDE',
  parts: { person: 'Hawi', code: 'ABCDE' },
};
const account = { smsAccount: 'AC1', smsSecret: 'sesame' };
const services = {
  Twilio: (smsUrl: string): ChannelSettings => ({ ...account, smsProvider: 'twilio', smsUrl }),
  'Africa’s Talking': (smsUrl: string): ChannelSettings => ({ ...account, smsProvider: 'africastalking', smsUrl }),
  'a gateway': (url: string): ChannelSettings => ({
    messageHookUrl: `${url}/?key=sesame`,
    messageHookSecret: 'whsec_c2VjcmV0',
  }),
};
type Service = keyof typeof services;

/** Returns the error with which sending fails if the service answers like this. */
async function sendTo(service: Service, status: number, body: string): Promise<unknown> {
  const server = createServer((_request, response) => response.writeHead(status, { 'retry-after': '60' }).end(body));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { PHONE: send } = openChannels(services[service](`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
  const outcome = await send!(to, 'message_1', letter).catch(({ message }: Error) => message);
  server.close().closeAllConnections();
  return outcome;
}

describe.each(Object.keys(services) as Service[])('The reason that %s gives', (service) => {
  const words = `No credit for ${to}, 0911 00-00-01 or hawi@example.org with sesame`;

  it.each([400, 401, 429, 503])('with the status %s is kept, without contacts and secrets', async (status) => {
    for (const body of [words, JSON.stringify({ message: words }), JSON.stringify({ error: { message: words } })])
      expect(await sendTo(service, status, body)).toContain('(No credit for …, … or … with …)');
  });

  it('is left out if it is a web page', async () => {
    expect(await sendTo(service, 502, '<html>Oops</html>')).not.toContain('Oops');
  });
});

test('A gateway’s reason shows neither the letter nor the gateway’s own keys', async () => {
  const words = `ABCDE for Hawi failed at https://sms.example/x?k=1 with ${'a1'.repeat(12)}`;
  expect(await sendTo('a gateway', 500, words)).toContain('(… for … failed at … with …)');
});

test.each([
  [21608, 'compliance profile'],
  [30007, 'register'],
  [572006, 'templates'],
])('Twilio’s error %s is explained, even without Twilio’s own words', async (code, advice) => {
  const answer = JSON.stringify({ status: 'failed', error_code: code, error_message: null });
  expect(await sendTo('Twilio', 201, answer)).toMatch(new RegExp(`error ${code}\\. .*${advice}`));
});
