import { EndSession } from '@jointly/domain';
import { defineMutation } from '../../core/commands/define-mutation';
import { unknownId, type Answer } from '../../core/commands/handler';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { Sessions } from './sessions.service';

/** Records the end of one of the viewer's sessions, and takes it off their list. */
export const endSession = defineMutation(EndSession, {
  inject: [Sessions],
  resolve: (input: Envelope & { readonly sessionId: string }, { run }, sessions): Promise<Answer> =>
    run(input, { sessionId: input.sessionId }, async (context, data) => {
      const session = { association: context.association, person: context.actor, id: input.sessionId };
      if (!(await sessions.isKnown(session))) throw unknownId('session', 'sessionId');
      const outcome = await context.send(EndSession, data);
      await sessions.unlist(session);
      return outcome;
    }),
});
