import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** Africa's Talking on 127.0.0.1, as far as Jointly uses it. */
export async function startSmsProvider() {
  const texts: { to: string; message: string }[] = [];
  /** For a number: the status code of its messages, or that they are taken without an answer. */
  const fates = new Map<string, number | 'no answer'>();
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
        .end(JSON.stringify({ SMSMessageData: { Recipients: [{ statusCode, messageId: `ATXid_${to}` }] } }));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const settings = {
    JOINTLY_SMS_PROVIDER: 'africastalking',
    JOINTLY_SMS_ACCOUNT: 'mill',
    JOINTLY_SMS_SECRET: 'sms-sesame',
    JOINTLY_SMS_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  };
  return { texts, fates, settings, stop: () => void server.close().closeAllConnections() };
}
