// Lets the import of a long list go on after its form was answered, so that the next page can show how far it is.
import type { FastifyInstance } from 'fastify';
import type { Sent, Server } from '@jointly/console-contract';
import { onImporting } from '../parties/member-list/progress.fields';

/**
 * Returns a function that wraps a `Server`, through which a page sends its forms. The wrapped server answers a form
 * with the field `showsProgress` as soon as the rows are checked, so refusals still appear in the form. The import goes
 * on in the background. When the HTTP server is closed, it waits for the imports that are still running.
 */
export function answeringEarly(http: FastifyInstance): (server: Server, association: string) => Server {
  const runningImports = new Set<Promise<unknown>>();
  http.addHook('onClose', async () => void (await Promise.all(runningImports)));

  /** Settles with the mutation's result, or earlier with an empty one as soon as the import has begun. */
  const untilImporting = (association: string, form: FormData, mutationResult: Promise<Sent>) =>
    new Promise<Sent>((resolve, reject) => {
      let isAnswered = false;
      const idempotencyKey = form.get('idempotencyKey') as string;
      const stopListening = onImporting(association, idempotencyKey, () => {
        isAnswered = true;
        resolve({ refused: [] });
      });
      const onError = (error: Error): void => {
        if (isAnswered) http.log.error({ err: error }, 'An import stopped.');
        else reject(error);
      };
      const runningImport = mutationResult.then(resolve, onError).finally(() => {
        stopListening();
        runningImports.delete(runningImport);
      });
      runningImports.add(runningImport);
    });

  return (server, association) => ({
    ...server,
    act(mutation, form, reading) {
      const mutationResult = server.act(mutation, form, reading);
      return form.has('showsProgress') ? untilImporting(association, form, mutationResult) : mutationResult;
    },
  });
}
