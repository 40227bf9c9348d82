import { commandOnLeaving } from '@jointly/domain';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import { canonicalJson, systemActor, type RecordedEvent } from '@jointly/kernel';
import { ReactionRefused, type Process, type Reaction } from './process';
import type { ProcessDatabase } from './process-database';

export const isLeaving = ({ type }: RecordedEvent): boolean => type === 'MembershipEnded';

/**
 * Tells every joint action in which a member takes part that it has left. The member's own stream does not list them,
 * so this process notes them as it reads the log. Each command decides on the present state, and can be repeated.
 */
export function leaving(database: ProcessDatabase, dispatch: (request: CommandRequest) => Promise<Outcome>): Process {
  /** Commands that are not on disk yet, each with its enterprise. */
  const noted = new Map<string, string>();
  /**
   * The enterprises that have left. A member's command that was decided just before its leaving can be recorded after
   * it. The joint action is then told at once.
   */
  const leavers = new Set<string>();
  const flush = (): void => {
    database.noteOnLeaving(noted);
    noted.clear();
  };
  const send = async (command: string, cause: RecordedEvent): Promise<void> => {
    const reaction = JSON.parse(command) as Reaction;
    const { correlationId } = cause.metadata;
    const idempotencyKey = `leaving:${cause.eventId}:${command}`;
    const { refusal, revision } = await dispatch({
      ...reaction,
      actor: systemActor,
      idempotencyKey,
      correlationId,
      cause,
    });
    // After a restore, a joint action that was noted may no longer be in the log.
    if (refusal && revision >= 0) throw new ReactionRefused(cause, reaction, refusal);
  };
  return {
    name: 'leaving',
    ignores: (event) => !isLeaving(event) && event.type !== 'MemberAdmitted' && !commandOnLeaving(event),
    flush: () => Promise.resolve(flush()),
    async handle(event) {
      const enterprise = `${event.association} ${event.data['enterpriseId'] as string}`;
      if (event.type === 'MemberAdmitted') leavers.delete(enterprise);
      else if (isLeaving(event)) {
        leavers.add(enterprise);
        flush();
        for (const command of database.onLeaving(enterprise)) await send(command, event);
      } else {
        const command = canonicalJson({ ...commandOnLeaving(event)! });
        noted.set(command, enterprise);
        if (leavers.has(enterprise)) await send(command, event);
      }
    },
  };
}
