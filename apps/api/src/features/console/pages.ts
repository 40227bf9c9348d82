// Serves the pages of the console, and lets them use the API.
import { finished } from 'node:stream/promises';
import cookies from '@fastify/cookie';
import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import { holderOfSession } from '@jointly/installation';
import { maxPaperBytes } from '@jointly/papers';
import { archivePath, logExportPath, routes, type Address } from '@jointly/console-contract';
import type { Download } from '../../core/http/download';
import { Fault } from '../../core/http/fault';
import { sendFault } from '../../core/http/respond';
import { asRequest, openConsole, sendPage } from '../../core/pages/console';
import { answeringEarly } from './long-import';
import { serverFor, type ConsoleParts, type PageRequest } from './server';

const formTypes = ['application/x-www-form-urlencoded', 'multipart/form-data'];

/** Answers a request with a page. Unless `takesAnyOrigin` is set, a form must come from this server's own origin. */
type AnswerWithPage = (request: PageRequest, reply: FastifyReply, takesAnyOrigin?: boolean) => Promise<FastifyReply>;

/** Returns the plugin that serves the pages. The session's cookie is accepted for these pages and their forms only. */
export function consolePages(parts: ConsoleParts): FastifyPluginAsync {
  return async (http) => {
    await http.register(cookies);
    http.setErrorHandler(sendError);
    http.addContentTypeParser(formTypes, { parseAs: 'buffer', bodyLimit: maxPaperBytes }, (_request, body, done) =>
      done(null, body),
    );
    const answer = createPageHandler(parts, http);
    addDownloadRoute(http, logExportPath, parts.exports, parts);
    addDownloadRoute(http, archivePath, parts.archives, parts);
    const addresses = Object.values<readonly Address[]>(routes).flat();
    for (const address of addresses) addPageRoute(http, address, parts, answer);
  };
}

/** A browser gets a page if it has to try again later, or sent too large a file. Every other error is sent as JSON. */
function sendError(error: unknown, request: FastifyRequest, reply: FastifyReply) {
  const isTooLarge = (error as { readonly code?: string }).code === 'FST_ERR_CTP_BODY_TOO_LARGE';
  const takesFiles = request.routeOptions.bodyLimit >= maxPaperBytes;
  if (isTooLarge && takesFiles && acceptsHtml(request)) return sendTooLarge(request, reply);
  const isTemporary = error instanceof Fault && Boolean(error.extensions['retryAfter']);
  if (!isTemporary || !acceptsHtml(request)) return sendFault(request, reply, error);
  return sendPage(reply, openConsole().busyPage(asRequest(request, 'http://localhost'), error));
}

const mostDiscardedBytes = 10 * maxPaperBytes;

/** A browser that is cut off while it sends may show a network error. So the rest of its form is received and dropped. */
async function sendTooLarge(request: FastifyRequest, reply: FastifyReply) {
  const isWorthWaiting = Number(request.headers['content-length']) <= mostDiscardedBytes;
  if (isWorthWaiting) await finished(request.raw.resume()).catch(() => undefined);
  return sendPage(reply, openConsole().tooLargePage(asRequest(request, 'http://localhost')));
}

const acceptsHtml = ({ headers }: FastifyRequest): boolean => headers.accept?.includes('text/html') ?? false;

/** Before version 70, Firefox sends a form without `Origin`. The referrer then says which site it is from. */
function comesFrom(origin: string, { headers }: FastifyRequest): boolean {
  if (headers.origin !== undefined) return headers.origin === origin;
  return headers.referer?.startsWith(`${origin}/`) ?? false;
}

function createPageHandler(parts: ConsoleParts, http: FastifyInstance): AnswerWithPage {
  // A long import is answered once its rows are checked, and goes on in the background.
  const withLongImports = answeringEarly(http);
  return async (request, reply, takesAnyOrigin = false) => {
    const origin = parts.publicUrl ?? `${request.protocol}://${request.host}`;
    const isFormFromElsewhere = request.method === 'POST' && !comesFrom(origin, request);
    if (isFormFromElsewhere && !takesAnyOrigin) return sendPage(reply, await wrongAddressPage(parts, request, origin));
    const isHttps = origin.startsWith('https:');
    const plainServer = await serverFor(parts, http, request, reply, isHttps);
    const server = withLongImports(plainServer, request.params.association ?? '');
    const page = await openConsole().respond(asRequest(request, origin), server);
    return sendPage(reply, page, isHttps);
  };
}

function addPageRoute(
  http: FastifyInstance,
  address: Address,
  { sessions }: ConsoleParts,
  answer: AnswerWithPage,
): void {
  const { url, maxBytes = maxPaperBytes, isSecret = false, takesAnyOrigin = false } = address;
  http.route<{ Params: { association?: string } }>({
    method: ['GET', 'POST'],
    url,
    config: { unmeasured: isSecret, isPage: true },
    bodyLimit: maxBytes,
    // A form that is sent without a session is answered before its body is read, since that could be very long.
    onRequest: async (request, reply) => {
      const { association } = request.params;
      const needsSession = request.method === 'POST' && association !== undefined;
      if (!needsSession) return undefined;
      const session = await sessions.holderOf(request.cookies['session'], association);
      // If this hook sends no answer, Fastify reads the body and calls the handler.
      if (session) return undefined;
      return answer(request, reply.header('connection', 'close'));
    },
    handler: (request, reply) => answer(request, reply, takesAnyOrigin),
  });
}

/** Streams a file. Without a session, it redirects to the page above the file's path, which asks for a sign-in. */
function addDownloadRoute(http: FastifyInstance, path: readonly string[], file: Download, { sessions }: ConsoleParts) {
  http.get(`/:association/${path.join('/')}`, { exposeHeadRoute: false }, async (request: PageRequest, reply) => {
    const { association = '' } = request.params;
    const grant = await sessions.holderOf(request.cookies['session'], association);
    if (!grant) return reply.redirect(`../${path.at(-2)}`, 303);
    return file.send({ holder: holderOfSession(grant), correlationId: request.id, association }, reply);
  });
}

/** The answer to a form that was sent from another origin. @throws Fault if no browser has sent it */
function wrongAddressPage({ publicUrl }: ConsoleParts, request: PageRequest, origin: string): Promise<Response> {
  if (acceptsHtml(request)) return openConsole().wrongAddressPage(asRequest(request, origin), publicUrl);
  throw new Fault('FORBIDDEN', `This form was not sent from a page of this server. Open the page at ${origin}.`, 403);
}
