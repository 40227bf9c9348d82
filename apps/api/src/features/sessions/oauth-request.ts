// Reads requests and writes errors as OAuth 2.0 does (RFC 6749, sections 3.2 and 5.2).
import type { FastifyReply, FastifyRequest } from 'fastify';
import { NamedError } from '@jointly/kernel';
import { setFaultHeaders, toFault } from '../../core/http/respond';

/** A request that is answered with 400. `reason` tells programs more than OAuth's few codes do. */
export class OAuthError extends NamedError {
  constructor(
    readonly error: 'invalid_request' | 'invalid_grant' | 'unsupported_grant_type' | 'unsupported_response_type',
    message: string,
    readonly reason?: string,
  ) {
    super(message);
  }
}

/** What a parameter has to look like, and the same in words. */
export type Rule = readonly [pattern: RegExp, words: string];

const anyText: Rule = [/^/, 'text'];

const isFilled = (value: unknown): boolean => value !== '' && value !== null && value !== undefined;

/**
 * The parameters of a form, a query or a JSON object. One that is empty counts as absent, and unknown ones are ignored.
 */
export class Parameters {
  constructor(
    private readonly body: unknown,
    private readonly place = 'in the body',
  ) {}

  optional(name: string, [pattern, words]: Rule = anyText): string | undefined {
    const [value, ...repeats] = this.valuesOf(name).filter(isFilled);
    if (repeats.length > 0) throw new OAuthError('invalid_request', `Send ${name} only once.`);
    if (value === undefined || (typeof value === 'string' && pattern.test(value))) return value;
    throw new OAuthError('invalid_request', `${name} must be ${words}.`);
  }

  required(name: string, rule?: Rule): string {
    const value = this.optional(name, rule);
    if (value === undefined) throw new OAuthError('invalid_request', `${name} is missing. Send it ${this.place}.`);
    return value;
  }

  private valuesOf(name: string): unknown[] {
    const { body } = this;
    return body instanceof URLSearchParams ? body.getAll(name) : [(body as Record<string, unknown> | null)?.[name]];
  }
}

/** Reduces a text to what OAuth allows in a description: printable ASCII without double quotes and backslashes. */
const inAscii = (text: string): string => text.replace(/[’"]/g, "'").replace(/[^ -[\]-~]/g, '');

const unreadable = 'Send at most 4 KB, as application/x-www-form-urlencoded or as a JSON object.';

/**
 * Answers any error in the form of OAuth. Apps take `invalid_grant` to mean that the person has to sign in again, so a
 * server that is busy or fails never answers with that code.
 */
export function sendOAuthError(cause: unknown, request: FastifyRequest, reply: FastifyReply): void {
  const send = (status: number, error: string, description: string, reason?: string): void =>
    void reply.code(status).send({ error, error_description: inAscii(description), reason });
  if (cause instanceof OAuthError) return send(400, cause.error, cause.message, cause.reason);
  const fault = toFault(cause, request);
  const { status, code, message } = fault;
  setFaultHeaders(fault, reply);
  if (status === 429 || status === 503) return send(status, 'temporarily_unavailable', message, code);
  if (status < 500) return send(400, 'invalid_request', unreadable, code);
  send(status, 'server_error', `The server failed. Report ${request.id} to its operator.`, code);
}
