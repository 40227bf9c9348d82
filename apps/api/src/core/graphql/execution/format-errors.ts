// Formats the errors of an executed operation for the client, and chooses the HTTP status. Mercurius runs a new
// document in the GraphQL interpreter, and compiles a document that is used often.
//
// In two cases the operation is executed a second time:
// - A compiled query has reported more errors than the interpreter would.
// - A mutation was carried out or refused, but a failed list has made its whole payload null.
import { sortBy } from 'es-toolkit';
import { execute, type ExecutionResult, type GraphQLError } from 'graphql';
import type { MercuriusContext } from 'mercurius';
import { ifSet, orThrow } from '@jointly/kernel';
import type { Fault } from '../../http/fault';
import { errorBody, setFaultHeaders, toFault, type ErrorBody } from '../../http/respond';
import { afterRecording, answerWithoutLists, type MutationRequest } from './recorded-mutations';

type FailedResult = ExecutionResult & Required<Pick<ExecutionResult, 'errors'>>;

interface Formatted {
  readonly statusCode: number;
  readonly response: ExecutionResult;
}

const asRequest = (context: MercuriusContext) => context as unknown as MutationRequest;

/** The fault that has left a request without data. */
const causesOfMissingData = new WeakMap<MercuriusContext, Fault>();

/** The requests whose compiled answer is replaced by the interpreter's. */
const requestsToInterpret = new WeakSet<MercuriusContext>();

/** Mercurius calls this for an answer with errors, and then `finishAnswer` for every answer. */
export function formatErrors(result: FailedResult, context: MercuriusContext): Formatted {
  if (!mayHaveSurplusErrors(result)) return describeErrors(result, context);
  requestsToInterpret.add(context);
  return { statusCode: context.reply.statusCode, response: result };
}

/**
 * Whether a compiled query may have reported errors that the interpreter would not. When a non-null field fails, the
 * interpreter gives up the object around the field. A compiled query goes on, and also reports errors whose paths are
 * missing from the data. The errors of a compiled query can be recognised by having no `nodes`.
 */
function mayHaveSurplusErrors({ data, errors }: FailedResult): boolean {
  if (errors.length <= 1) return false;
  const errorsOfCompiledQuery = errors.filter(({ nodes }) => !nodes);
  return errorsOfCompiledQuery.some(({ path = [] }) => valueAt(data, path) === undefined);
}

const valueAt = (data: unknown, path: readonly (string | number)[]): unknown =>
  path.reduce((value, key) => (value as Record<string, unknown> | null | undefined)?.[key], data);

/** Sorts errors by the place of their field in the document, and then by row. They arise in no fixed order. */
const inDocumentOrder = (errors: readonly GraphQLError[]): GraphQLError[] =>
  sortBy(errors, [
    ({ locations }) => locations?.[0]?.line,
    ({ locations }) => locations?.[0]?.column,
    // The padding makes row 2 come before row 10.
    ({ path }) => path?.map((key) => String(key).padStart(9)).join(),
  ]);

/**
 * Builds the response with its errors. The status is 200 if there is data too. Something that is missing, or that the
 * viewer may not see, is no error: it is null, and `extensions.withheld` gives the reason.
 */
function describeErrors(result: FailedResult, context: MercuriusContext): Formatted {
  const { reply } = context;
  const data = result.data ?? null;
  const orderedErrors = data ? inDocumentOrder(result.errors) : result.errors;
  const faults = orderedErrors.map((error) => ({ error, fault: toFault(error.originalError ?? error, reply.request) }));
  // Without data, the last error is the cause.
  if (!data) causesOfMissingData.set(context, orThrow(faults.at(-1), 'the error of an answer without data').fault);
  for (const { fault } of faults) setFaultHeaders(fault, reply);
  const withheldFaults = data ? faults.filter(({ fault }) => isWithheld(fault)) : [];
  const reportedFaults = faults.filter((fault) => !withheldFaults.includes(fault));
  const errors = reportedFaults.map(({ error, fault }) =>
    located(error, errorBody(afterRecording(fault, asRequest(context)), reply.request)),
  );
  const reasons = withheldFaults.map(({ error: { path }, fault: { code, message } }) => ({
    path,
    reason: code,
    message,
  }));
  // Mercurius uses only data and errors of the returned object, so the extensions are added to the result itself.
  if (reasons.length > 0) Object.assign(result, { extensions: { withheld: reasons } });
  const response = { data, ...(errors.length > 0 && { errors: errors as unknown as GraphQLError[] }) };
  return { statusCode: prepareStatus(faults, Boolean(data), context), response };
}

/** Returns the HTTP status of an answer with errors. If the session has ended, it also sets the header that says so. */
function prepareStatus(
  faults: readonly { readonly fault: Fault }[],
  hasData: boolean,
  context: MercuriusContext,
): number {
  const { reply } = context;
  // All queries of a console page share the page's reply. Its status may be set already, and must not change.
  if ('isPage' in context) return reply.statusCode;
  const statuses = faults.map(({ fault }) => fault.status);
  if (statuses.includes(401)) {
    // The session has ended (RFC 6750). Clients rely on the status 200, so only those that ask get 401 (RFC 7240).
    void reply.header('www-authenticate', 'Bearer error="invalid_token"');
    if (reply.request.headers['prefer']?.includes('handling=strict')) return 401;
  }
  return hasData ? 200 : Math.max(...statuses);
}

/**
 * Executes the operation again in the two cases named at the top, and replaces the answer. The request has stored its
 * mutation's result and its queries' answers, so nothing is carried out or read twice.
 */
export async function finishAnswer(answer: { readonly data?: unknown }, context: MercuriusContext): Promise<void> {
  const request = asRequest(context);
  if (requestsToInterpret.has(context)) replaceAnswer(answer, await execute(request.sent), context);
  const hasLostPayload = !answer.data && request.decided !== undefined;
  if (!hasLostPayload) return;
  const cause = causesOfMissingData.get(context);
  if (!cause) return;
  // A failed list has made the mutation's payload null. The client gets the payload with empty lists instead.
  const resultWithoutLists = await answerWithoutLists(request, cause);
  if (resultWithoutLists.data) replaceAnswer(answer, resultWithoutLists, context);
}

function replaceAnswer(answer: object, { data = null, errors = [] }: ExecutionResult, context: MercuriusContext): void {
  const { statusCode, response } = describeErrors(Object.assign(answer, { data, errors }), context);
  Object.assign(answer, { errors: response.errors });
  void context.reply.code(statusCode);
}

const isWithheld = ({ code }: Fault): boolean => code === 'NOT_FOUND' || code === 'FORBIDDEN';

/** Adds an error's place in the document and its path in the answer to the body that the client gets. */
export const located = ({ locations, path }: GraphQLError, body: ErrorBody): ErrorBody => ({
  ...body,
  ...ifSet({ locations, path }),
});
