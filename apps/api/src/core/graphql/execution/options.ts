import type { MercuriusDriverConfig } from '@nestjs/mercurius';
import { GraphQLError, type DocumentNode, type GraphQLSchema } from 'graphql';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { merge, sumBy } from 'es-toolkit';
import { Fault } from '../../http/fault';
import { errorBody, graphqlResponse, negotiate, sendFault } from '../../http/respond';
import { requestContext, type RequestContext } from '../context';
import { costOfDocument, costOfList, costOfParsing, costRule } from '../limits/cost';
import { limitKeptDocuments } from '../limits/kept-documents';
import { isCompilable } from './compilable';
import { documentFields, type DocumentReader } from './document-fields';
import { SchemaDriver } from './driver';
import { leanFields } from './lean-fields';
import { completeSchema } from './complete-schema';
import { noSubscription } from '../limits/no-subscription';
import { finishAnswer, formatErrors, located } from './format-errors';
import { invalidRequestCode, onlyText, requireExecutable } from './invalid-requests';
import { recordedMutations, type MutationRequest } from './recorded-mutations';
import { translatedRefusals } from './refusal-language';
import { oneMutation } from '../limits/one-mutation';
import type { WorkBudget } from '../limits/work-budget';

export const graphqlPath = '/graphql';

export const limits = {
  depth: 16,
  cost: 20_000,
  tokens: 4_000,
  /** A document is interpreted until it was used this often. */
  usesBeforeCompiling: 10,
};

/**
 * The options of the GraphQL driver. Each document is parsed, checked and compiled once, and the result is kept.
 * @param reading opens sealed values and looks up linked things
 */
export const graphqlOptions = (reading: DocumentReader, budget: WorkBudget): MercuriusDriverConfig => ({
  driver: SchemaDriver,
  transformSchema: (schema) =>
    completeSchema(translatedRefusals(documentFields(recordedMutations(leanFields(schema)), reading))),
  path: graphqlPath,
  graphiql: false,
  jit: limits.usesBeforeCompiling,
  allowBatchedQueries: false,
  queryDepth: limits.depth,
  validationRules: [costRule(limits.cost), oneMutation, noSubscription],
  graphql: { parseOptions: { maxTokens: limits.tokens } },
  hooks: {
    // Only new documents are validated. They also pay for being parsed and checked (`costOfParsing`).
    preValidation: [onlyText, payingForParsing(budget), limitKeptDocuments()],
    preExecution: prepareExecution(budget),
    async onResolution(execution, context) {
      await finishAnswer(execution, context);
      // The books answer for the permit's period, whichever dates are asked for.
      const { start, end } = (context as unknown as RequestContext).permitted ?? {};
      if (start ?? end) merge(execution, { extensions: { permittedPeriod: { start, end } } });
    },
  },
  context: requestContext,
  errorFormatter: formatErrors,
  async errorHandler(error, request, reply) {
    sendInvalid(error, request, reply);
    // A long answer is compressed first. Returning before that would send an empty one.
    await reply;
  },
});

/** The cost is charged before the work is done. */
const payingForParsing = (budget: WorkBudget) => async (_schema: unknown, document: DocumentNode, context: object) =>
  budget.spend((context as RequestContext).holder, costOfParsing(document), 'isPage' in context);

const uses = new WeakMap<DocumentNode, number>();

/** Counts a use. After the one in which it compiles a document, Mercurius checks all variables that are sent itself. */
function isPastCompiling(document: DocumentNode): boolean {
  const earlierUses = uses.get(document) ?? 0;
  uses.set(document, earlierUses + 1);
  return earlierUses > limits.usesBeforeCompiling && isCompilable(document);
}

/** Checks a request, charges its cost, and decides whether its document may be compiled. */
const prepareExecution =
  (budget: WorkBudget) =>
  async (schema: GraphQLSchema, document: DocumentNode, context: object, variableValues?: Record<string, unknown>) => {
    const request = context as MutationRequest;
    request.sent = { schema, document, variableValues, operationName: request.operationName, contextValue: request };
    if (!variableValues || !isPastCompiling(document)) requireExecutable(request.sent);
    const cost = costOfDocument(document) + costOfList(totalTextLength(variableValues ?? {}));
    budget.spend(request.holder, cost, request.isPage);
    // Mercurius always interprets a document that this hook returns.
    return isCompilable(document) ? undefined : { document };
  };

/** The length of all texts that are variables themselves, such as a bank statement. */
const totalTextLength = (variables: object): number =>
  sumBy(Object.values(variables), (value) => (typeof value === 'string' ? value.length : 0));

/** Answers a request that was not executed: it is unreadable, or its document or variables do not fit the schema. */
function sendInvalid(error: MercuriusError, request: FastifyRequest, reply: FastifyReply): void {
  const reasons = (error.errors ?? []).flatMap(toClientErrors);
  if (error.code !== invalidRequestCode || reasons.length === 0) return sendFault(request, reply, error);
  const mediaType = negotiate(request.headers.accept) ?? graphqlResponse;
  const errors = reasons.map((reason) => {
    const code = reason.message.startsWith('Syntax Error') ? 'GRAPHQL_PARSE_FAILED' : 'GRAPHQL_VALIDATION_FAILED';
    return located(reason, errorBody(new Fault(code, reason.message, 400), request));
  });
  // Released versions answer such a request with `data: null`, and programs may rely on that.
  const hasNullData = error.lacksVariables && mediaType !== graphqlResponse;
  // To a client that only knows application/json, a status other than 200 would mean that this is no GraphQL answer.
  void reply
    .code(mediaType === graphqlResponse ? 400 : 200)
    .type(`${mediaType}; charset=utf-8`)
    .send(hasNullData ? { data: null, errors } : { errors });
}

interface MercuriusError extends Error {
  readonly code?: string;
  readonly errors?: readonly unknown[];
  /** The document is valid, but can't be executed, and the request has no `variables`. */
  readonly lacksVariables?: boolean;
}

/** The errors that a client can correct in its document or variables; none for a body of the wrong form. */
function toClientErrors(error: unknown): GraphQLError[] {
  if (error instanceof GraphQLError) return [error];
  if ((error as { code?: string }).code !== 'MER_ERR_GQL_QUERY_DEPTH') return [];
  return [new GraphQLError(`This query is nested too deeply. The maximum is ${limits.depth} levels.`)];
}
