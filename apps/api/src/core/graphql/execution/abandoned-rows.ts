/** Only the execution of a field gives an error a path. */
const isFieldError = (reason: unknown): boolean =>
  reason instanceof Error && reason.name === 'GraphQLError' && 'path' in reason && Array.isArray(reason.path);

/**
 * When a row fails that can't be null, graphql 16 gives up its list and no longer waits for the earlier rows. If one of
 * these fails too, nothing handles its error, and Node would end the process. The answer already has the first error.
 * Any other unhandled rejection still ends the process.
 */
export function ignoreErrorsOfAbandonedRows(): void {
  process.on('unhandledRejection', (reason) => {
    if (!isFieldError(reason)) throw reason;
  });
}
