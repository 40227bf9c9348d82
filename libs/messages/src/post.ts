// Posts to a gateway or a push service, over connections that are kept open for some seconds. `fetch` takes several
// times as much work.
import http, { type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import https from 'node:https';
import { noop } from 'es-toolkit';
import { patience } from './channel';
import { readText } from './reasons';

interface Answer {
  readonly status: number;
  /** The body of a refusal. That of a success is not awaited. */
  readonly text: string;
  readonly retryAfter?: string | undefined;
}

interface Receiver {
  /** How an error names the receiver. */
  readonly name: string;
  /** Ends the wait for an answer early. */
  readonly signal?: AbortSignal;
}

type Body = string | Buffer;

/** No redirect is followed. The receiver must recognise a repeated post. */
export const post = (
  url: URL,
  headers: OutgoingHttpHeaders,
  body: Body,
  { name, signal }: Receiver = { name: 'The message hook' },
): Promise<Answer> =>
  postAtMostTwice(url, headers, body, signal).catch((error: unknown) => {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ABORT_ERR' ? 'no answer' : (code ?? message);
    throw new Error(`${name} can't be reached (${reason}).`);
  });

async function postAtMostTwice(url: URL, headers: OutgoingHttpHeaders, body: Body, end?: AbortSignal): Promise<Answer> {
  const client = url.protocol === 'https:' ? https : http;
  const signal = withTimeLimit(end);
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

/** The listener keeps Node from collecting the timeout's signal, which `AbortSignal.any` refers to only weakly. */
function withTimeLimit(end: AbortSignal | undefined): AbortSignal {
  const timeLimit = AbortSignal.timeout(patience);
  if (!end) return timeLimit;
  timeLimit.addEventListener('abort', noop);
  return AbortSignal.any([timeLimit, end]);
}

function isClosedConnection(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ECONNRESET' || code === 'EPIPE';
}

function send(request: ClientRequest, body: Body): Promise<Answer> {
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
  const retryAfter = response.headers['retry-after'];
  if (status >= 300) return { status, text: await readText(response).catch(() => ''), retryAfter };
  response.resume();
  return { status, text: '' };
}
