/** Whether the error came from resolving a GraphQL field. Only such errors have a `path`. */
const isFieldError = (reason: unknown): boolean =>
  reason instanceof Error && reason.name === 'GraphQLError' && 'path' in reason && Array.isArray(reason.path);

/**
 * Keeps the process alive when a GraphQL field fails after its list was given up. Any other unhandled rejection still
 * ends the process.
 *
 * When a non-null row of a list fails, graphql 16 gives up the list and stops waiting for the earlier rows. If one of
 * those rows fails too, nothing handles its error. Ignoring it is safe, since the answer has the first error.
 */
export function ignoreErrorsOfAbandonedRows(): void {
  process.on('unhandledRejection', (reason) => {
    if (!isFieldError(reason)) throw reason;
  });
}
