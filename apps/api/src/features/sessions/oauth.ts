// The OAuth 2.0 endpoints at which apps sign people in and out. A person types a one-time code into the app, which
// exchanges it for an access token and a refresh token.
import type { FastifyPluginCallback, FastifyRequest } from 'fastify';
import type { JoinServer, MessageServer } from '@jointly/console-contract';
import type { AppSessions, Tokens } from './app-sessions.service';
import { answerJoining } from './oauth-join';
import { describeDevice } from './device';
import { OAuthError, Parameters, sendOAuthError, type Rule } from './oauth-request';

/** Absent if this installation sends no messages. */
type CodeSender = Pick<MessageServer, 'sendCodes'> | undefined;

const appName: Rule = [/^\P{Cc}{1,60}$/u, 'the name of the app, in one line of at most 60 characters'];
const associationId: Rule = [/^[\w-]{1,80}$/, 'the id of an association'];
/**
 * The rule for `idempotency_key`. The key and a used code together give the tokens again, so it must not be guessable.
 */
const secretKey: Rule = [/^.{16,200}$/, 'a random text of 16 to 200 characters, such as a UUID'];
const outOfBand: Rule = [
  /^urn:ietf:wg:oauth:2\.0:oob$/,
  'left out, or urn:ietf:wg:oauth:2.0:oob. This server redirects to no app: let the person type the code into yours',
];

const limits = { bodyLimit: 4_096 };

/**
 * Returns the routes as a Fastify plugin. In a Nest controller, the parser for forms would apply to all other routes
 * too. The routes read no cookies.
 */
export const oauthRoutes =
  (
    sessions: AppSessions,
    joining: JoinServer,
    sender: CodeSender,
    publicUrl: string | undefined,
  ): FastifyPluginCallback =>
  (http, _options, done) => {
    http.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, parsed) =>
      parsed(null, new URLSearchParams(text.toString())),
    );
    http.addHook('onRequest', (_request, reply, next) => {
      void reply.headers({ 'cache-control': 'no-store', pragma: 'no-cache' });
      next();
    });
    http.setErrorHandler(sendOAuthError);
    http.get('/.well-known/oauth-authorization-server', ({ protocol, host }) =>
      describeServer(publicUrl ?? `${protocol}://${host}`),
    );
    http.get('/oauth/authorize', ({ query }, reply) => {
      checkAuthorization(new Parameters(query, 'in the query'));
      return reply.redirect('/enter/app', 303);
    });
    http.post('/oauth/code', limits, ({ body }, reply) => {
      sendCode(sender, new Parameters(body));
      return reply.code(202).send({});
    });
    http.post('/oauth/join', limits, ({ body }) => answerJoining(joining, new Parameters(body)));
    http.post('/oauth/token', limits, (request) => grantTokens(sessions, request));
    // RFC 7009: the answer is the same for a token that is not valid.
    http.post('/oauth/revoke', limits, ({ body }) =>
      sessions.revoke(new Parameters(body).required('token')).then(() => ({})),
    );
    done();
  };

/** The server's metadata, from which apps learn the endpoints (RFC 8414). */
const describeServer = (issuer: string) => ({
  issuer,
  authorization_endpoint: `${issuer}/oauth/authorize`,
  token_endpoint: `${issuer}/oauth/token`,
  revocation_endpoint: `${issuer}/oauth/revoke`,
  code_request_endpoint: `${issuer}/oauth/code`,
  join_request_endpoint: `${issuer}/oauth/join`,
  response_types_supported: ['code'],
  grant_types_supported: ['authorization_code', 'refresh_token'],
  token_endpoint_auth_methods_supported: ['none'],
  revocation_endpoint_auth_methods_supported: ['none'],
});

/**
 * Checks an authorization request, and refuses any real `redirect_uri`. Apps are not registered, so the server can't
 * know that an address belongs to the app. It therefore redirects neither a code nor an error to one (RFC 6749, section
 * 4.1.2.1). People type their code into the app.
 */
function checkAuthorization(parameters: Parameters): void {
  parameters.optional('redirect_uri', outOfBand);
  if (parameters.required('response_type') !== 'code')
    throw new OAuthError('unsupported_response_type', 'response_type must be code.');
}

/** Has a sign-in code sent to the contact `to`. The answer is the same whether or not anybody here has that contact. */
function sendCode(sender: CodeSender, parameters: Parameters): void {
  const to = parameters.required('to');
  const association = parameters.optional('association', associationId) ?? '';
  if (!sender)
    throw new OAuthError(
      'invalid_request',
      'This server sends no messages. Ask a coordinator for a code.',
      'NO_MESSAGES',
    );
  sender.sendCodes(to, `/${association}`);
}

async function grantTokens(sessions: AppSessions, request: FastifyRequest): Promise<Tokens> {
  const answer = await exchange(sessions, new Parameters(request.body), request.headers['user-agent']);
  if ('code' in answer) throw new OAuthError('invalid_grant', answer.message, answer.code);
  return answer;
}

function exchange(sessions: AppSessions, parameters: Parameters, userAgent: string | undefined) {
  const type = parameters.required('grant_type');
  if (type === 'refresh_token') return sessions.refresh(parameters.required('refresh_token'));
  if (type !== 'authorization_code')
    throw new OAuthError('unsupported_grant_type', 'grant_type must be authorization_code or refresh_token.');
  const device = { ...describeDevice('APP', userAgent), appName: parameters.optional('client_id', appName) };
  return sessions.enter(parameters.required('code'), device, parameters.optional('idempotency_key', secretKey));
}
