import { get as getPlain, type IncomingHttpHeaders } from 'node:http';
import { get as getSecure } from 'node:https';
import { TLSSocket, type PeerCertificate } from 'node:tls';

export interface Page {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  readonly certificate: PeerCertificate | undefined;
}

const timeoutMs = 10_000;
const mostCharacters = 1_000_000;

/** Reads a page, and follows no redirect. `fetch` would not show the certificate. */
export const getPage = (url: string): Promise<Page> =>
  new Promise((resolve, reject) => {
    const get = url.startsWith('https:') ? getSecure : getPlain;
    get(url, { agent: false, signal: AbortSignal.timeout(timeoutMs) }, (response) => {
      const { statusCode: status = 0, headers, socket } = response;
      const certificate = socket instanceof TLSSocket ? socket.getPeerCertificate() : undefined;
      let body = '';
      const finish = (): void => resolve({ status, headers, body, certificate });
      response.setEncoding('utf8').on('end', finish).on('error', reject);
      response.on('data', (chunk: string) => {
        body += chunk;
        if (body.length < mostCharacters) return;
        finish();
        response.destroy();
      });
    }).on('error', reject);
  });
