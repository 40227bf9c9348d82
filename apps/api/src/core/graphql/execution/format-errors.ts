// Turns the errors of an operation that ran into those of the answer.
import { sortBy } from 'es-toolkit';
import { execute, type ExecutionResult, type GraphQLError } from 'graphql';
import type { MercuriusContext } from 'mercurius';
import { ifSet } from '@jointly/kernel';
import type { Fault } from '../../http/fault';
import { errorBody, faultHeaders, toFault, type ErrorBody } from '../../http/respond';
import { afterRecording, answerWithoutLists, type MutationRequest } from './recorded-mutations';

type Failed = ExecutionResult & Required<Pick<ExecutionResult, 'errors'>>;

interface Formatted {
  readonly statusCode: number;
  readonly response: ExecutionResult;
}

const asRequest = (context: MercuriusContext) => context as unknown as MutationRequest;

/** The fault that has left a request without data. */
const nulledBy = new WeakMap<MercuriusContext, Fault>();

/** The requests whose compiled answer is replaced by the interpreter's. */
const toInterpret = new WeakSet<MercuriusContext>();

/** Mercurius calls this for an answer with errors, and then `finishAnswer` for every answer. */
export function formatErrors(result: Failed, context: MercuriusContext): Formatted {
  if (!mayHaveSurplusErrors(result)) return describeErrors(result, context);
  toInterpret.add(context);
  return { statusCode: context.reply.statusCode, response: result };
}

/**
 * When a field fails that can't be null, the interpreter gives up the object around it. A compiled query goes on, and
 * also reports the object's other errors. Its errors are known by having no `nodes`.
 */
const mayHaveSurplusErrors = ({ data, errors }: Failed): boolean =>
  errors.length > 1 && errors.some(({ nodes, path = [] }) => !nodes && valueAt(data, path) === undefined);

const valueAt = (data: unknown, path: readonly (string | number)[]): unknown =>
  path.reduce((value, key) => (value as Record<string, unknown> | null | undefined)?.[key], data);

/** Errors arise in no fixed order. They are listed by the place of their field in the document, and then by row. */
const inDocumentOrder = (errors: readonly GraphQLError[]): GraphQLError[] =>
  sortBy(errors, [
    ({ locations }) => locations?.[0]?.line,
    ({ locations }) => locations?.[0]?.column,
    ({ path }) => path?.map((key) => String(key).padStart(9)).join(),
  ]);

/**
 * Errors of an operation that ran. The status is 200 if there is data too. Something that is missing, or that the
 * viewer may not see, is no error: it is null, and `extensions.withheld` gives the reason.
 */
function describeErrors(result: Failed, context: MercuriusContext): Formatted {
  const { reply } = context;
  const data = result.data ?? null;
  // Without data, the last error is the cause.
  const faults = (data ? inDocumentOrder(result.errors) : result.errors).map((error) => ({
    error,
    fault: toFault(error.originalError ?? error, reply.request),
  }));
  if (!data) nulledBy.set(context, faults.at(-1)!.fault);
  for (const { fault } of faults) faultHeaders(fault, reply);
  const withheld = data ? faults.filter(({ fault }) => isWithheld(fault)) : [];
  const failed = faults.filter((fault) => !withheld.includes(fault));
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

/** Makes an answer again where that is needed. A mutation is not carried out again, and nothing is read twice. */
export async function finishAnswer(answer: { readonly data?: unknown }, context: MercuriusContext): Promise<void> {
  const request = asRequest(context);
  if (toInterpret.has(context)) replaceAnswer(answer, await execute(request.sent), context);
  const cause = !answer.data && request.decided && nulledBy.get(context);
  if (!cause) return;
  // A decided mutation gets its payload back, if a fault in one of its lists has made it null.
  const shortened = await answerWithoutLists(request, cause);
  if (shortened.data) replaceAnswer(answer, shortened, context);
}

function replaceAnswer(answer: object, { data = null, errors = [] }: ExecutionResult, context: MercuriusContext): void {
  const { statusCode, response } = describeErrors(Object.assign(answer, { data, errors }), context);
  Object.assign(answer, { errors: response.errors });
  void context.reply.code(statusCode);
}

const isWithheld = ({ code }: Fault): boolean => code === 'NOT_FOUND' || code === 'FORBIDDEN';

export const located = ({ locations, path }: GraphQLError, body: ErrorBody): ErrorBody => ({
  ...body,
  ...ifSet({ locations, path }),
});
