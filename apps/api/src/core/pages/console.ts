// Loads the console, and passes requests and pages between it and the server.
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Letter } from '@jointly/messages';

/** The console. It is an app of its own, which is loaded as a built file. */
interface Console {
  respond(request: Request, server: object): Promise<Response>;
  /** The public page about a licence for a quality mark, or about why there is none. */
  markPage(request: Request, found: object): Response;
  /** The message about a person's tasks; undefined if there are none. */
  messageOf(server: object, to: object): Promise<Letter | undefined>;
  /** The message with a code to sign in. */
  codeMessage(language: string, parts: object): Letter;
  /** Reminds a supplier of the deadline for bids. */
  bidReminder(language: string, parts: object): Letter;
}

/** No app imports another, so the console is found by its path. */
const consoleFile = resolve(__dirname, '../../../../console/src/respond.js');

const load = createRequire(__filename);

/** Loads the console when the first page or message needs it. */
export const openConsole = (): Console => load(consoleFile) as Console;

export async function sendPage(reply: FastifyReply, page: Response): Promise<FastifyReply> {
  // A query of the page may still be running, and sets a status when it ends. So nothing is awaited after the page's.
  const body = Buffer.from(await page.arrayBuffer());
  const headers = [...page.headers].filter(([name]) => name !== 'set-cookie');
  void reply.code(page.status).headers(Object.fromEntries(headers));
  for (const cookie of page.headers.getSetCookie()) void reply.header('set-cookie', cookie);
  return reply.send(body);
}

export function asRequest({ method, url, headers, body }: FastifyRequest, origin: string): Request {
  const forwardedHeaders = ['accept-language', 'content-type', 'cookie'] as const;
  const shown = forwardedHeaders.flatMap((name) => (headers[name] ? [[name, headers[name]] as [string, string]] : []));
  return new Request(new URL(url, origin), {
    method,
    headers: shown,
    body: (body as Uint8Array<ArrayBuffer> | undefined) ?? null,
  });
}
