// Posts to a gateway over connections that are kept open for some seconds. `fetch` takes several times as much work.
import http, { type OutgoingHttpHeaders } from 'node:http';
import https from 'node:https';
import { patience } from './channel';

/** Returns the status of the answer. No redirect is followed. The receiver must recognise a repeated post. */
export function post(url: URL, headers: OutgoingHttpHeaders, body: string): Promise<number> {
  return new Promise((resolve, reject) => {
    let isAnswered = false;
    const request = (url.protocol === 'https:' ? https : http).request(url, { method: 'POST', headers });
    const timer = setTimeout(() => request.destroy(new Error('no answer')), patience);
    request.on('close', () => {
      clearTimeout(timer);
      if (!isAnswered) reject(new Error('The message hook closed the connection without an answer.'));
    });
    request.on('response', (response) => {
      isAnswered = true;
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    request.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      if (isAnswered) return;
      // The receiver may have closed a kept connection a moment ago. The post then takes another one.
      const wasClosed = request.reusedSocket && (code === 'ECONNRESET' || code === 'EPIPE');
      if (wasClosed) resolve(post(url, headers, body));
      else reject(new Error(`The message hook can't be reached (${code ?? message}).`));
    });
    request.end(body);
  });
}
