// A trial is a request that a server handles as usual, but never records. The page driver uses trials to check a form
// in the middle of a story, without changing what the story sees afterwards.
import type { Provider } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import type { Installation } from '@jointly/installation';
import { commandRefusals, refusals } from '@jointly/kernel';

/** A request with this header is a trial. */
export const trialHeader = 'x-trial';

/** The addresses of the running servers that know trials. Any other server would record a trial. */
export const serversWithTrials = new Set<string>();

/**
 * Decides a command in a dry run. A command that would be accepted is refused too, so that nothing follows from it,
 * such as the next command of its mutation or the end of a session. Any refusal would do for that.
 */
async function tryOut({ executor }: Installation, command: CommandRequest): Promise<Outcome> {
  const outcome = await executor.rehearsal().execute(command);
  return { ...outcome, refusal: outcome.refusal ?? refusals(commandRefusals)('IDEMPOTENCY_KEY_REUSED') };
}

/**
 * Teaches trials to a server that is starting. Each command has the id of its request as its `correlationId`.
 * @returns a provider for that server, which notes the ids of the requests that are trials
 */
export function allowTrials(installation: Installation): Provider {
  const trialIds = new Set<string | undefined>();
  const { carryOut } = installation;
  installation.carryOut = (command) =>
    trialIds.has(command.correlationId) ? tryOut(installation, command) : carryOut(command);
  const noteTrials = ({ httpAdapter }: HttpAdapterHost): void => {
    httpAdapter.getInstance<FastifyInstance>().addHook('onRequest', ({ id, headers }, _reply, done) => {
      if (headers[trialHeader]) trialIds.add(id);
      done();
    });
  };
  return { provide: 'trials', inject: [HttpAdapterHost], useFactory: noteTrials };
}
