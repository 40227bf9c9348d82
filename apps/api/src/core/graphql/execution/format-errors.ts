// Turns the errors of an operation that ran into those of the answer.
import { GraphQLError, type ExecutionResult } from 'graphql';
import type { FastifyReply } from 'fastify';
import type { MercuriusContext } from 'mercurius';
import { ifSet } from '@jointly/kernel';
import { Fault } from '../../http/fault';
import { errorBody, faultHeaders, graphqlResponse, negotiate, toFault, type ErrorBody } from '../../http/respond';
import { afterRecording, answerWithoutLists, type MutationRequest } from './recorded-mutations';

type Failed = ExecutionResult & Required<Pick<ExecutionResult, 'errors'>>;

const asRequest = (context: MercuriusContext) => context as unknown as MutationRequest;

/** The fault that has left a request without data. */
const nulledBy = new WeakMap<MercuriusContext, Fault>();

/**
 * Errors of an operation that ran. The status is 200 if there is data too. Something that is missing, or that the
 * viewer may not see, is no error: it is null, and `extensions.withheld` gives the reason.
 */
export function formatErrors(
  result: Failed,
  context: MercuriusContext,
): { statusCode: number; response: ExecutionResult } {
  const { reply } = context;
  const data = result.data ?? null;
  const faults = result.errors.map((error) => ({
    error,
    fault: faultInVariables(error, reply) ?? toFault(error.originalError ?? error, reply.request),
  }));
  if (!data) nulledBy.set(context, faults.at(-1)!.fault);
  for (const { fault } of faults) faultHeaders(fault, reply);
  const withheld = data ? faults.filter(({ fault }) => isWithheld(fault)) : [];
  const failed = faults.filter((one) => !withheld.includes(one));
  const errors = failed.map(({ error, fault }) =>
    located(error, errorBody(afterRecording(fault, asRequest(context)), reply.request)),
  );
  const reasons = withheld.map(({ error: { path }, fault: { code, message } }) => ({ path, reason: code, message }));
  // Mercurius uses only data and errors of the returned object, so the extensions are added to the result itself.
  if (reasons.length > 0) Object.assign(result, { extensions: { withheld: reasons } });
  const response = { data, ...(errors.length > 0 && { errors: errors as unknown as GraphQLError[] }) };
  // The reply is that of the page, which may have its status already while one of its queries still runs.
  if ('isPage' in context) return { statusCode: reply.statusCode, response };
  if (faults.some(({ fault }) => fault.status === 401)) {
    // The session has ended (RFC 6750). Clients rely on the status 200, so only those that ask get 401 (RFC 7240).
    void reply.header('www-authenticate', 'Bearer error="invalid_token"');
    if (reply.request.headers['prefer']?.includes('handling=strict')) return { statusCode: 401, response };
  }
  return { statusCode: data ? 200 : Math.max(...faults.map(({ fault }) => fault.status)), response };
}

/** Gives a decided mutation its payload back, if a fault in one of its lists has made it null. */
export async function keepPayload(execution: { readonly data?: unknown }, context: MercuriusContext): Promise<void> {
  const cause = !execution.data && asRequest(context).decided && nulledBy.get(context);
  if (!cause) return;
  const { data, errors = [] } = await answerWithoutLists(asRequest(context), cause);
  if (!data) return;
  const { statusCode, response } = formatErrors(Object.assign(execution, { data, errors }), context);
  Object.assign(execution, { errors: response.errors });
  void context.reply.code(statusCode);
}

const isWithheld = ({ code }: Fault): boolean => code === 'NOT_FOUND' || code === 'FORBIDDEN';

/**
 * A compiled query checks its variables when it runs. An error about them has no path in the answer, and nothing was
 * executed.
 */
function faultInVariables(
  { path, originalError, message }: GraphQLError,
  { request }: FastifyReply,
): Fault | undefined {
  if (path || (originalError && !(originalError instanceof GraphQLError))) return undefined;
  const status = negotiate(request.headers.accept) === graphqlResponse ? 400 : 200;
  return new Fault('GRAPHQL_VALIDATION_FAILED', message, status);
}

export const located = ({ locations, path }: GraphQLError, body: ErrorBody): ErrorBody => ({
  ...body,
  ...ifSet({ locations, path }),
});
