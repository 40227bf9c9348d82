// Clients send a file, such as a bank statement, as Base64 inside a GraphQL request. That file does not count towards
// the size limit for requests.
import type { FastifyInstance } from 'fastify';
import { maxPaperBytes } from '@jointly/papers';
import { tooLarge } from './fault';

/** The start of a long Base64 text. Some programs write its slashes and line breaks with a backslash. */
const base64Start = /"[A-Za-z0-9+/=\\]{1000}/;

/**
 * Returns the bytes of a body without the Base64 file in it. The raw text is measured, since parsing a large body of
 * many small values would take long.
 */
function sizeWithoutFile(body: string): number {
  const namesFileField = /\b(file|bankFile)\b/.test(body);
  const bodyBytes = Buffer.byteLength(body);
  if (!namesFileField) return bodyBytes;
  const openingQuote = body.search(base64Start);
  if (openingQuote < 0) return bodyBytes;
  const closingQuote = body.indexOf('"', openingQuote + 1);
  if (closingQuote < 0) return bodyBytes;
  return bodyBytes - (closingQuote - openingQuote);
}

/** Lets a request to `path` be as large as an uploaded PDF, if the request without its one file fits `bodyLimit`. */
export function allowFileInBody(server: FastifyInstance, path: string, bodyLimit: number): void {
  const parseJson = server.getDefaultJsonParser('error', 'error');
  server.addHook('onRoute', (route) => {
    if (route.url === path) route.bodyLimit = maxPaperBytes;
  });
  server.addContentTypeParser<string>('application/json', { parseAs: 'string' }, (request, body, done) => {
    // A character has three bytes at most, so a short body need not be measured.
    const mayBeTooLarge = request.routeOptions.url === path && body.length * 3 > bodyLimit;
    if (mayBeTooLarge && sizeWithoutFile(body) > bodyLimit) done(tooLarge(bodyLimit));
    else void parseJson(request, body, done);
  });
  server.addHook('preValidation', (request, _reply, done) => {
    const { query } = (request.body ?? {}) as { readonly query?: unknown };
    done(typeof query === 'string' && query.length > bodyLimit ? tooLarge(bodyLimit) : undefined);
  });
}
