// Loads the console, and passes requests and pages between it and the server.
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import type { ReadableStream } from 'node:stream/web';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { ConsoleApp } from '@jointly/console-contract';

/** No app imports another, so the console is found by its path. Both are checked against `ConsoleApp`. */
const consoleFile = resolve(__dirname, '../../../../console/src/respond.js');

const load: (file: string) => { readonly consoleApp: ConsoleApp } = createRequire(__filename);

/** Loads the console when the first page or message needs it. */
export const openConsole = (): ConsoleApp => load(consoleFile).consoleApp;

/**
 * Sends a page of the console through Fastify.
 * @param isHttps whether browsers must send the page's cookies over HTTPS only
 */
export async function sendPage(reply: FastifyReply, page: Response, isHttps = false): Promise<FastifyReply> {
  const payload = await toPayload(reply, page);
  const headers = [...page.headers].filter(([name]) => name !== 'set-cookie');
  void reply.code(page.status).headers(Object.fromEntries(headers));
  for (const cookie of page.headers.getSetCookie())
    void reply.header('set-cookie', isHttps ? `${cookie}; Secure` : cookie);
  return reply.send(payload);
}

/**
 * Returns the body to send: a stream for a download, and a buffer for any other page. If a streamed download fails, the
 * connection is closed before the last chunk, and the browser reports the failure. HTTP/1.0 has no chunks, so it gets a
 * buffer for a download too.
 */
async function toPayload({ request, log }: FastifyReply, page: Response): Promise<Readable | Buffer> {
  const isStreamed = page.headers.has('content-disposition') && request.raw.httpVersion !== '1.0';
  if (!isStreamed) return Buffer.from(await page.arrayBuffer());
  return Readable.fromWeb(page.body as ReadableStream).on('error', (error) => {
    if (!request.socket.destroyed) log.error({ err: error, correlationId: request.id }, 'A download broke off.');
  });
}

/** Converts Fastify's request to the standard `Request` that the console takes. */
export function asRequest({ method, url, headers, body }: FastifyRequest, origin: string): Request {
  const forwardedHeaders = ['accept-language', 'content-type', 'cookie'] as const;
  const headerEntries: [name: string, value: string][] = [];
  for (const name of forwardedHeaders) {
    const value = headers[name];
    if (value) headerEntries.push([name, value]);
  }
  // A path that begins with two slashes would be read as the name of a host.
  return new Request(new URL(url.replace(/^[/\\]+/, '/'), origin), {
    method,
    headers: headerEntries,
    body: (body as Uint8Array<ArrayBuffer> | undefined) ?? null,
  });
}
