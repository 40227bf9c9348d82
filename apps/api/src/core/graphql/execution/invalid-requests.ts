// Refuses requests that can't be executed.
import { executeSync, getOperationAST, getVariableValues, GraphQLError, Location, type ExecutionArgs } from 'graphql';
import type { preValidationHookHandler } from 'mercurius';

/** The code that Mercurius gives to the faults that it finds in a request itself. */
export const invalidRequestCode = 'MER_ERR_GQL_VALIDATION';

const invalidRequest = (errors: readonly GraphQLError[]): Error =>
  Object.assign(new Error('The GraphQL request is invalid.'), { code: invalidRequestCode, errors });

/**
 * Refuses a query that was not sent as text. Mercurius would also accept a syntax tree as JSON, but the validation
 * can't handle a broken tree. Only a document that was parsed from text has a real `Location`.
 */
export const onlyText: preValidationHookHandler = async (_schema, document) => {
  if (document.loc instanceof Location) return;
  throw invalidRequest([new GraphQLError('Syntax Error: The query must be GraphQL text.')]);
};

/**
 * Throws unless the request names an operation of its document and has valid variables. Mercurius skips this check for
 * a request without `variables`. A compiled query checks less, and its messages differ.
 */
export function requireExecutable(request: ExecutionArgs): void {
  const { schema, document, operationName, variableValues } = request;
  const operation = getOperationAST(document, operationName);
  // Without an operation nothing is executed, and the result only says why.
  const { errors } = operation
    ? getVariableValues(schema, operation.variableDefinitions ?? [], variableValues ?? {}, { maxErrors: 50 })
    : executeSync(request);
  if (errors) throw Object.assign(invalidRequest(errors), { lacksVariables: variableValues === undefined });
}
