// Serves the pages of the console, and lets them use the API.
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import cookies from '@fastify/cookie';
import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import { maxPaperBytes } from '@jointly/papers';
import type { Letter } from '@jointly/messages';
import { Fault } from '../../core/http/fault';
import { sendFault } from '../../core/http/respond';
import { bidPath } from '../tender/path';
import { myDay, serverFor, type ConsoleParts, type PageRequest, type Server } from './server';

/** The console. It is an app of its own, which is loaded as a built file. */
interface Console {
  respond(request: Request, server: Server): Promise<Response>;
  /** The public page about a licence for a quality mark, or about why there is none. */
  markPage(request: Request, found: object): Response;
  /** The message about a person's tasks; undefined if there are none. */
  messageOf(server: Pick<Server, 'now' | 'ask'>, to: object): Promise<Letter | undefined>;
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

const formTypes = ['application/x-www-form-urlencoded', 'multipart/form-data'];

/** The plugin that serves the pages. The session's cookie is accepted for these pages and their forms only. */
export const consolePages =
  (parts: ConsoleParts): FastifyPluginAsync =>
  async (http) => {
    await http.register(cookies);
    http.setErrorHandler((error, request, reply) => sendFault(request, reply, error));
    http.addContentTypeParser(formTypes, { parseAs: 'buffer', bodyLimit: maxPaperBytes }, (_request, body, done) =>
      done(null, body),
    );
    const paths = [
      '/',
      '/enter',
      '/enter/:code',
      bidPath,
      // Scripts and the icon.
      '/look/:file',
      myDay,
      '/my-messages/:address',
      '/:association',
      listPath,
      '/:association/*',
    ];
    for (const path of paths) {
      http.route<{ Params: { association?: string } }>({
        method: ['GET', 'POST'],
        url: path,
        bodyLimit: path === listPath ? mostListBytes : maxPaperBytes,
        // A form that is sent without a session is answered before its body is read, since that could be very long.
        onRequest: async (request, reply) => {
          const { association } = request.params;
          if (request.method !== 'POST' || association === undefined) return undefined;
          const grant = await parts.sessions.holderOf(request.cookies['session'], association);
          return grant ? undefined : answer(parts, http, request, reply.header('connection', 'close'));
        },
        handler: (request, reply) => answer(parts, http, request, reply),
      });
    }
  };

/**
 * The path that receives the bank's lists of payments. A file may have 20 MB. A little more is accepted, so that the
 * page can say that it is too large.
 */
const listPath = '/:association/money/bank';
const mostListBytes = 24 * 1_048_576;

async function answer(parts: ConsoleParts, http: FastifyInstance, request: PageRequest, reply: FastifyReply) {
  const origin = parts.publicUrl ?? `${request.protocol}://${request.host}`;
  if (request.method === 'POST' && request.headers.origin !== origin)
    throw new Fault('FORBIDDEN', 'This form was not sent from a page of this server. Open the page again.', 403);
  const server = await serverFor(parts, http, request, reply, origin.startsWith('https:'));
  return sendPage(reply, await openConsole().respond(asRequest(request, origin), server));
}

export async function sendPage(reply: FastifyReply, page: Response): Promise<FastifyReply> {
  const headers = [...page.headers].filter(([name]) => name !== 'set-cookie');
  void reply.code(page.status).headers(Object.fromEntries(headers));
  for (const cookie of page.headers.getSetCookie()) void reply.header('set-cookie', cookie);
  return reply.send(Buffer.from(await page.arrayBuffer()));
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
