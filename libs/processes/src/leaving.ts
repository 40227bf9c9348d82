import { commandOnLeaving } from '@jointly/domain';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import { canonicalJson, orThrow, systemActor, type RecordedEvent } from '@jointly/kernel';
import { ReactionRefused, type Process, type Reaction } from './process';
import type { ProcessDatabase } from './process-database';

type Dispatch = (request: CommandRequest) => Promise<Outcome>;

export const isLeaving = ({ type }: RecordedEvent): boolean => type === 'MembershipEnded';

/**
 * Makes the process that tells joint actions that one of their members has left the association.
 *
 * The member's own stream does not list its joint actions. So this process collects them as it reads the log: for an
 * event that shows a member taking part, `commandOnLeaving` returns the command to send if that member ever leaves.
 * These commands are stored, and sent when the membership ends. Each decides on the present state, and can be repeated.
 */
export function leaving(database: ProcessDatabase, dispatch: Dispatch): Process {
  /** The commands to send when an enterprise leaves, until they are saved. Maps a command's JSON to its enterprise. */
  const unsavedCommands = new Map<string, string>();
  /**
   * The enterprises that have left. A member's command that was decided just before its leaving can be recorded after
   * it. The joint action is then told at once.
   */
  const leavers = new Set<string>();
  const saveCommands = (): void => {
    database.noteOnLeaving(unsavedCommands);
    unsavedCommands.clear();
  };
  return {
    name: 'leaving',
    ignores(event) {
      const changesMembership = isLeaving(event) || event.type === 'MemberAdmitted';
      if (changesMembership) return false;
      const showsTakingPart = commandOnLeaving(event) !== undefined;
      return !showsTakingPart;
    },
    flush: () => Promise.resolve(saveCommands()),
    async handle(event) {
      const enterprise = `${event.association} ${event.data['enterpriseId'] as string}`;
      if (event.type === 'MemberAdmitted') {
        leavers.delete(enterprise);
      } else if (isLeaving(event)) {
        leavers.add(enterprise);
        saveCommands();
        for (const command of database.onLeaving(enterprise)) await sendCommand(dispatch, command, event);
      } else {
        // The event shows that the enterprise takes part in a joint action.
        const command = canonicalJson({ ...orThrow(commandOnLeaving(event), 'the command for a member that leaves') });
        unsavedCommands.set(command, enterprise);
        if (leavers.has(enterprise)) await sendCommand(dispatch, command, event);
      }
    },
  };
}

/** @param command a `Reaction` as JSON */
async function sendCommand(dispatch: Dispatch, command: string, cause: RecordedEvent): Promise<void> {
  const reaction = JSON.parse(command) as Reaction;
  const { refusal, revision } = await dispatch({
    ...reaction,
    actor: systemActor,
    idempotencyKey: `leaving:${cause.eventId}:${command}`,
    correlationId: cause.metadata.correlationId,
    cause,
  });
  // After a restore, a joint action that was noted may no longer be in the log. Its refusal is no fault.
  const actionExists = revision >= 0;
  if (refusal && actionExists) throw new ReactionRefused(cause, reaction, refusal);
}
