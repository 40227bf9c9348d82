import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

type Report = (jointly: { readonly url: string }, to: string, outcome: 'delivered' | 'lost') => Promise<unknown>;

async function listenAs(provider: string, server: Server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const settings = {
    JOINTLY_SMS_PROVIDER: provider,
    JOINTLY_SMS_ACCOUNT: 'mill',
    JOINTLY_SMS_SECRET: 'sms-sesame',
    JOINTLY_SMS_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  };
  return { settings, stop: () => void server.close().closeAllConnections() };
}

/** Africa's Talking on 127.0.0.1, as far as Jointly uses it. */
export async function startSmsProvider() {
  const texts: { to: string; message: string }[] = [];
  /** For a number: the status code of its messages, or that they are taken without an answer. */
  const fates = new Map<string, number | 'no answer'>();
  /** Each message has its own id. The first one to a number is "ATXid_<number>". */
  const newestIdOf = (number: string): string => {
    const count = texts.filter(({ to }) => to === number).length;
    return count > 1 ? `ATXid_${number}_${count}` : `ATXid_${number}`;
  };
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (request.headers['apikey'] !== 'sms-sesame') return response.writeHead(401).end('It is invalid.');
      if (request.method === 'GET') return response.end('{"UserData":{"balance":"KES 50.00"}}');
      const { to = '', message = '' } = Object.fromEntries(new URLSearchParams(body));
      texts.push({ to, message });
      const statusCode = fates.get(to) ?? 101;
      if (statusCode === 'no answer') return request.socket.destroy();
      return response
        .writeHead(201)
        .end(JSON.stringify({ SMSMessageData: { Recipients: [{ statusCode, messageId: newestIdOf(to) }] } }));
    });
  });
  const report: Report = ({ url }, phoneNumber, outcome) => {
    const result =
      outcome === 'lost' ? { status: 'Rejected', failureReason: 'DoNotDisturbRejection' } : { status: 'Success' };
    const body = new URLSearchParams({ id: newestIdOf(phoneNumber), phoneNumber, ...result });
    return fetch(`${url}/sms-reports`, { method: 'POST', body });
  };
  return { texts, fates, report, ...(await listenAs('africastalking', server)) };
}

/** Twilio on 127.0.0.1, as far as Jointly uses it. A report applies to all messages to its number. */
export async function startTwilio() {
  const recipients: string[] = [];
  const refusals = new Map<string, number>();
  const reports = new Map<string | undefined, object>();
  const answer = (path: string, to: string | null): [status: number, body: object] => {
    if (to && refusals.has(to)) return [400, { code: refusals.get(to), message: `${to} is refused` }];
    if (to) return [201, { sid: `SM${recipients.push(to)}`, status: 'queued' }];
    const [, number] = /Messages\/SM(\d+)/.exec(path) ?? [];
    if (number) return [200, reports.get(recipients[Number(number) - 1]) ?? { status: 'sent' }];
    return [200, { status: 'active', type: 'Full' }];
  };
  const server = createServer((request, response) => {
    void text(request).then((form) => {
      const [status, body] = answer(request.url ?? '', new URLSearchParams(form).get('To'));
      response.writeHead(status).end(JSON.stringify(body));
    });
  });
  const report: Report = async (_jointly, to, outcome) => {
    const loss = { status: 'undelivered', error_code: 30007, error_message: `Message to ${to} filtered` };
    reports.set(to, outcome === 'lost' ? loss : { status: 'delivered' });
  };
  const { settings, stop } = await listenAs('twilio', server);
  const account = { JOINTLY_SMS_ACCOUNT: `AC${'0'.repeat(32)}`, JOINTLY_SMS_FROM: 'Mill' };
  return { refusals, report, stop, settings: { ...settings, ...account } };
}
