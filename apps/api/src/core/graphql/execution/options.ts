import type { MercuriusDriverConfig } from '@nestjs/mercurius';
import { getOperationAST, GraphQLError, OperationTypeNode, type DocumentNode, type GraphQLSchema } from 'graphql';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { merge, sumBy } from 'es-toolkit';
import { Fault } from '../../http/fault';
import { errorBody, graphqlResponse, negotiate, sendFault } from '../../http/respond';
import { findAbsentFields, type AbsentFields } from '../absent-fields';
import { requestContext, type RequestContext, type ServerCalendar } from '../context';
import { costOfList, costOfParsing, costOfRequest, costRule, describeExcess } from '../limits/cost';
import { limitKeptDocuments } from '../limits/kept-documents';
import { bareDates } from './bare-dates';
import { isCompilable } from './compilable';
import { documentFields, type DocumentReader } from './document-fields';
import { SchemaDriver } from './driver';
import { errorPaths } from './error-paths';
import { leanFields } from './lean-fields';
import { completeSchema } from './complete-schema';
import { noSubscription } from '../limits/no-subscription';
import { finishAnswer, formatErrors, located } from './format-errors';
import { invalidRequest, invalidRequestCode, requireExecutable } from './invalid-requests';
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

/** `costRule` bounds the work of fragments. graphql's own limit would refuse queries that released versions answer. */
export const validateOptions = { maxErrors: 100, maxFragmentReuseWork: Infinity };

/**
 * The options of the GraphQL driver. Each document is parsed, checked and compiled once, and the result is kept.
 * @param documentReader opens sealed values and looks up linked things
 * @param absentFields applies to requests without the header Jointly-Absent-Fields
 */
export const graphqlOptions = (
  documentReader: DocumentReader,
  budget: WorkBudget,
  calendar: ServerCalendar,
  absentFields: AbsentFields,
): MercuriusDriverConfig => ({
  driver: SchemaDriver,
  transformSchema: (schema) => transformSchema(schema, documentReader, calendar),
  path: graphqlPath,
  graphiql: false,
  jit: limits.usesBeforeCompiling,
  allowBatchedQueries: false,
  queryDepth: limits.depth,
  validationRules: [costRule(limits.cost), oneMutation, noSubscription],
  graphql: { parseOptions: { maxTokens: limits.tokens }, validateOptions },
  hooks: {
    // Only new documents are validated. They also pay for being parsed and checked (`costOfParsing`).
    preValidation: [chargeForParsing(budget), limitKeptDocuments()],
    preExecution: prepareExecution(budget),
    async onResolution(execution, context) {
      await finishAnswer(execution, context);
      const { permitted, incomplete, unknownValues } = context as unknown as RequestContext;
      if (incomplete?.size) merge(execution, { extensions: { incomplete: [...incomplete].toSorted() } });
      if (unknownValues) merge(execution, { extensions: { unknownValues } });
      // An auditor gets accounts only for the period of their permit, whichever dates they ask for. The answer says so.
      const { start, end } = permitted ?? {};
      const isLimitedToPeriod = Boolean(start ?? end);
      if (isLimitedToPeriod) merge(execution, { extensions: { permittedPeriod: { start, end } } });
    },
  },
  context: (request: FastifyRequest, reply: FastifyReply): RequestContext => ({
    ...requestContext(request, reply),
    absentFields: findAbsentFields(request) ?? absentFields,
  }),
  errorFormatter: formatErrors,
  async errorHandler(error, request, reply) {
    sendInvalid(error, request, reply);
    // A long answer is compressed first. Returning before that would send an empty one.
    await reply;
  },
});

/** Each step wraps the resolvers that the steps before it have left, so the order matters. */
function transformSchema(
  builtSchema: GraphQLSchema,
  documentReader: DocumentReader,
  calendar: ServerCalendar,
): GraphQLSchema {
  let schema = leanFields(builtSchema);
  schema = bareDates(schema, calendar);
  schema = errorPaths(schema);
  schema = recordedMutations(schema);
  schema = documentFields(schema, documentReader);
  schema = translatedRefusals(schema, calendar);
  return completeSchema(schema);
}

/** Returns the hook that charges a new document to the sender's work budget, before the document is validated. */
function chargeForParsing(budget: WorkBudget) {
  return async (_schema: unknown, document: DocumentNode, context: object) =>
    budget.spend((context as RequestContext).holder, costOfParsing(document), 'isPage' in context);
}

/** Checks a request, charges its cost, and decides whether its document may be compiled. */
const prepareExecution =
  (budget: WorkBudget) =>
  async (schema: GraphQLSchema, document: DocumentNode, context: object, variableValues?: Record<string, unknown>) => {
    const request = context as MutationRequest;
    request.sent = { schema, document, variableValues, operationName: request.operationName, contextValue: request };
    // A request with `incomplete` may use the last good state of stopped read models, whose names the set collects.
    // Mutations and messages bind people, so they never rest on a stopped read model.
    const isQuery = getOperationAST(document, request.operationName)?.operation === OperationTypeNode.QUERY;
    if (isQuery && !request.reader) request.incomplete = new Set();
    if (!variableValues) requireExecutable(request.sent);
    const cost = costOfRequest(request.sent);
    if (cost > limits.cost) throw invalidRequest([new GraphQLError(describeExcess(cost, limits.cost))]);
    request.spend = (work) => budget.spend(request.holder, work, request.isPage);
    request.spend(cost + costOfList(totalTextLength(variableValues ?? {})));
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
