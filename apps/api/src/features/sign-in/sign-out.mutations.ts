// Signing out on all devices, and what two people do for somebody who has lost their phone.
import {
  CancelLostPhone,
  ConfirmLostPhone,
  EndTokens,
  newReportId,
  ReportLostPhone,
  SignOutEverywhere,
} from '@jointly/domain';
import { orThrow, platform, systemActor, wallClock, type AnyCommandDefinition } from '@jointly/kernel';
import { personShape } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity, type PayloadField } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { inputToDecide, lostPhones, lostPhoneShape } from './lost-phone.fields';

const reports: PayloadField = {
  field: 'lostPhones',
  type: lostPhoneShape,
  listDescription: 'All reports that the viewer sees now.',
  read: (_written, ask) => ask(lostPhones, {}),
};

/**
 * Returns a function that ends a person's tokens. It is a query only to get access to the log and the executor.
 * Tokens are dated by the real time. A log whose clock is set by hand dates the sign-out differently, so the function
 * records the real time too. If the log uses the real time (the wall clock), the function does nothing.
 */
const tokenEnder = defineQuery({
  waitsFor: [],
  isAboutViewer: () => true,
  answer: ({ association }, _args: object, { log, execute }) =>
    Promise.resolve(async (personId: string, idempotencyKey: string): Promise<void> => {
      if (log.identity.clock === 'wall') return;
      const data = { personId, realTime: wallClock.now() };
      // If the request is repeated, this is refused, and the first time stays.
      await execute({ type: EndTokens.type, association, actor: systemActor, idempotencyKey, data });
    }),
});

/** Runs `handle`, and then ends the person's tokens by the real time if the log needs that. */
function thenEndTokens(handle: MutationHandler): MutationHandler {
  return async (context, data) => {
    const outcome = await handle(context, data);
    // Operators belong to no association, so they can ask no query.
    if (context.association === platform) return outcome;
    const endTokens = await context.ask(tokenEnder, {});
    const { commandId } = orThrow(outcome, 'the outcome of a sign-out');
    await endTokens(data['personId'] as string, commandId);
    return outcome;
  };
}

/** Returns a handler that sends the input unchanged. */
function sendCommand(command: Pick<AnyCommandDefinition, 'type'>): MutationHandler {
  return ({ send }, data) => send(command, data);
}

/** Returns a handler that confirms or cancels a report. The server finds the member for which a delegate decides. */
function sendDecision(command: 'confirm' | 'cancel', definition: Pick<AnyCommandDefinition, 'type'>): MutationHandler {
  return async ({ send, ask }, data) => {
    const { input } = await ask(inputToDecide, { command, ...data } as never);
    return send(definition, input);
  };
}

const returns = [reports];

export const signOutMutations = [
  mutation(SignOutEverywhere, {
    returns: [changedEntity(personShape)],
    handle: thenEndTokens(sendCommand(SignOutEverywhere)),
  }),
  mutation(ReportLostPhone, {
    returns,
    creates: ['reportId', newReportId],
    handle: thenEndTokens(sendCommand(ReportLostPhone)),
  }),
  mutation(ConfirmLostPhone, {
    returns,
    handle: thenEndTokens(sendDecision('confirm', ConfirmLostPhone)),
  }),
  mutation(CancelLostPhone, { returns, handle: sendDecision('cancel', CancelLostPhone) }),
];
