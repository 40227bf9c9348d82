import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';

/** Sends JSON, or a GET without it. Tests send many requests, and `fetch` does more work for each. */
export async function requestJson(url: string, headers: Record<string, string> = {}, payload?: object) {
  const sent = request(url, { method: payload ? 'POST' : 'GET', headers }).end(payload && JSON.stringify(payload));
  // A server may close the connection once it has refused a request that it did not read to the end.
  sent.on('error', () => undefined);
  const [answer] = (await once(sent, 'response')) as [IncomingMessage];
  return { status: Number(answer.statusCode), body: await json(answer) };
}
