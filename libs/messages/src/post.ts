// Posts to a gateway over connections that are kept open for some seconds. `fetch` takes several times as much work.
import http, { type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import https from 'node:https';
import { patience } from './channel';
import { readText } from './reasons';

interface Answer {
  readonly status: number;
  /** The body of a refusal. That of a success is not awaited. */
  readonly text: string;
}

/** No redirect is followed. The receiver must recognise a repeated post. */
export const post = (url: URL, headers: OutgoingHttpHeaders, body: string): Promise<Answer> =>
  postAtMostTwice(url, headers, body).catch((error: unknown) => {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ABORT_ERR' ? 'no answer' : (code ?? message);
    throw new Error(`The message hook can't be reached (${reason}).`);
  });

async function postAtMostTwice(url: URL, headers: OutgoingHttpHeaders, body: string): Promise<Answer> {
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

function send(request: ClientRequest, body: string): Promise<Answer> {
  return new Promise((resolve, reject) => {
    let isAnswered = false;
    request.on('close', () => {
      if (!isAnswered) reject(new Error('no answer'));
    });
    request.on('response', (response) => {
      isAnswered = true;
      resolve(readAnswer(response));
    });
    request.on('error', reject).end(body);
  });
}

async function readAnswer(response: IncomingMessage): Promise<Answer> {
  const { statusCode: status = 0 } = response;
  if (status >= 300) return { status, text: await readText(response).catch(() => '') };
  response.resume();
  return { status, text: '' };
}
