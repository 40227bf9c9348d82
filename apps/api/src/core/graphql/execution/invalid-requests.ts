// Refuses requests that can't be executed.
import { executeSync, getOperationAST, getVariableValues, GraphQLError, Location, type ExecutionArgs } from 'graphql';
import type { preValidationHookHandler } from 'mercurius';

/** The code that Mercurius gives to the faults that it finds in a request itself. */
export const invalidRequestCode = 'MER_ERR_GQL_VALIDATION';

const invalidRequest = (errors: readonly GraphQLError[]): Error =>
  Object.assign(new Error('The GraphQL request is invalid.'), { code: invalidRequestCode, errors });

/** Mercurius also accepts a syntax tree as JSON. Nobody needs it, and the validation can't handle a broken one. */
export const onlyText: preValidationHookHandler = async (_schema, document) => {
  if (document.loc instanceof Location) return;
  throw invalidRequest([new GraphQLError('Syntax Error: The query must be GraphQL text.')]);
};

/**
 * Checks the operation's name and the variables. Mercurius leaves this out for some uses of a document, and a compiled
 * query checks less, and in other words.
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
