// Refuses requests that can't be executed.
import { executeSync, getOperationAST, getVariableValues, type ExecutionArgs, type GraphQLError } from 'graphql';

/** The code that Mercurius gives to the faults that it finds in a request itself. */
export const invalidRequestCode = 'MER_ERR_GQL_VALIDATION';

export const invalidRequest = (errors: readonly GraphQLError[]): Error =>
  Object.assign(new Error('The GraphQL request is invalid.'), { code: invalidRequestCode, errors });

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
