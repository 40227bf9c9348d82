// Posts to a gateway over connections that are kept open for some seconds. `fetch` takes several times as much work.
import http, { type ClientRequest, type OutgoingHttpHeaders } from 'node:http';
import https from 'node:https';
import { patience } from './channel';

/** Returns the status of the answer. No redirect is followed. The receiver must recognise a repeated post. */
export const post = (url: URL, headers: OutgoingHttpHeaders, body: string): Promise<number> =>
  postAtMostTwice(url, headers, body).catch((error: unknown) => {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ABORT_ERR' ? 'no answer' : (code ?? message);
    throw new Error(`The message hook can't be reached (${reason}).`);
  });

async function postAtMostTwice(url: URL, headers: OutgoingHttpHeaders, body: string): Promise<number> {
  const client = url.protocol === 'https:' ? https : http;
  const signal = AbortSignal.timeout(patience);
  const request = client.request(url, { method: 'POST', headers, signal });
  try {
    return await send(request, body);
  } catch (error) {
    if (!request.reusedSocket || !isClosedConnection(error)) throw error;
    // The receiver may have closed all kept connections a moment ago, so the second attempt opens a new one.
    // The options of Node's own agent name the proxy, if there is one.
    const { options } = client.globalAgent as https.Agent;
    const agent = new client.Agent({ ...options, keepAlive: false });
    return send(client.request(url, { method: 'POST', headers, signal, agent }), body);
  }
}

function isClosedConnection(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ECONNRESET' || code === 'EPIPE';
}

function send(request: ClientRequest, body: string): Promise<number> {
  return new Promise((resolve, reject) => {
    let isAnswered = false;
    request.on('close', () => {
      if (!isAnswered) reject(new Error('no answer'));
    });
    request.on('response', (response) => {
      isAnswered = true;
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    request.on('error', reject).end(body);
  });
}
