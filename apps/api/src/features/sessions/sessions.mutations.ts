import { Field } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { AddDevice, EndSession, newSheetId, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { defineMutation } from '../../core/commands/define-mutation';
import { unknownId, type Answer } from '../../core/commands/handler';
import { payloadType } from '../../core/commands/payload';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { Sessions } from './sessions.service';

/** Records the end of one of the viewer's sessions, and takes it off their list. */
export const endSession = defineMutation(
  { ...EndSession, input: Type.Omit(EndSession.input, ['isFromElsewhere']) },
  {
    inject: [Sessions],
    resolve: (input: Envelope & { readonly sessionId: string }, { run }, sessions): Promise<Answer> =>
      run(input, { sessionId: input.sessionId }, async (context, data) => {
        const session = { association: context.association, person: context.actor, id: input.sessionId };
        if (!(await sessions.isKnown(session))) throw unknownId('session', 'sessionId');
        const outcome = await context.send(EndSession, {
          ...data,
          isFromElsewhere: context.holder.session?.id !== session.id,
        });
        await sessions.unlist(session);
        return outcome;
      }),
  },
);

const Payload = payloadType({ name: AddDevice.type });
// The payload's class is generated, so the decorator for its further field `secret` is called as a function.
Field(() => String, {
  nullable: true,
  description: 'The code of ten characters. Null if the mutation was refused.',
})(Payload.prototype as object, 'secret');

/**
 * Only the pages can add a device. An app's access token lasts for minutes, and whoever gets hold of one must not be
 * able to make a session from it that lasts for months.
 */
export const addDevice = defineMutation(
  { ...AddDevice, input: Type.Object({}) },
  {
    type: Payload,
    async resolve(input: Envelope, { run, context: { isPage } }): Promise<Answer & { secret: string | null }> {
      let secret: string | null = null;
      const answer = await run(input, {}, async ({ send, holder, keys, association, actor }) => {
        if (!isPage || !holder.session)
          throw new MalformedCommand([refusal('NOT_PERMITTED', { who: 'somebody who is signed in to the pages' })]);
        const outcome = await send(AddDevice, { fromSessionId: holder.session.id });
        secret = keys.secrets.signInCode(association, newSheetId(outcome.commandId), actor).join('');
        return outcome;
      });
      return { ...answer, secret };
    },
  },
);
