import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { BadToken, type TokenHolder, type TokenVerifier } from '@jointly/installation';
import { sendFault } from '../http/respond';
import { isKeySecret } from './program-keys';

declare module 'fastify' {
  interface FastifyRequest {
    /** Set on every request to a protected path before its body is read. */
    holder: TokenHolder | null;
  }
  interface FastifyContextConfig {
    needsToken?: boolean;
    bodyLimit?: number | undefined;
  }
}

/** @throws BadToken */
export type VerifyKey = (secret: string) => Promise<TokenHolder>;

/**
 * Marks a controller's route that is only for holders of a bearer token.
 * @param bodyLimit the most bytes of a body, if that differs from `JOINTLY_BODY_LIMIT`
 */
export const NeedsToken = (bodyLimit?: number): MethodDecorator => RouteConfig({ needsToken: true, bodyLimit });

/**
 * Answers 401 to requests without a valid bearer token, at `graphqlPath` and at routes with `@NeedsToken()`. This is a
 * hook and not a guard, since Nest runs guards only after the body was read.
 */
export function requireBearer(
  server: FastifyInstance,
  verifier: TokenVerifier,
  graphqlPath: string,
  verifyKey?: VerifyKey,
): void {
  server.decorateRequest('holder', null);
  server.addHook('onRequest', (request, reply, done) => {
    const { url, config } = request.routeOptions;
    // Before a cross-origin request, a browser asks for permission without its token.
    if (request.method === 'OPTIONS') return done();
    const isProtected = url === graphqlPath || config.needsToken;
    if (!isProtected) return done();
    const token = readBearerToken(request.headers.authorization);
    // A token that was verified before needs no asynchronous check.
    const verifiedHolder = token === undefined ? undefined : verifier.known(token);
    if (verifiedHolder) {
      request.holder = verifiedHolder;
      return done();
    }
    // A program sends the secret of its key in place of a token. Only the GraphQL route accepts it.
    const isKey = verifyKey && url === graphqlPath && isKeySecret(token ?? '');
    admit(isKey ? { verify: verifyKey } : verifier, token, request).then(
      () => done(),
      (error: unknown) => sendFault(request, reply, error),
    );
  });
}

async function admit(
  verifier: Pick<TokenVerifier, 'verify'>,
  token: string | undefined,
  request: FastifyRequest,
): Promise<void> {
  if (token === undefined)
    throw new BadToken('This needs a token: send it in the header "Authorization: Bearer <token>".');
  request.holder = await verifier.verify(token);
}

/** The token in the value of an `Authorization` header. */
export function readBearerToken(authorization = ''): string | undefined {
  const match = /^Bearer +([\w.~+/-]+=*) *$/i.exec(authorization);
  return match?.[1];
}
