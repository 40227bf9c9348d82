import { commandOnLeaving } from '@jointly/domain';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import { canonicalJson, getOrAdd, orThrow, systemActor, type RecordedEvent, type StreamId } from '@jointly/kernel';
import { ReactionRefused, type Process, type Reaction } from './process';
import type { ProcessDatabase } from './process-database';

type Dispatch = (request: CommandRequest) => Promise<Outcome>;

export const isLeaving = ({ type }: RecordedEvent): boolean => type === 'MembershipEnded';

const changesMembership = (event: RecordedEvent): boolean => isLeaving(event) || event.type === 'MemberAdmitted';

const enterpriseOf = ({ association, data }: RecordedEvent): string =>
  `${association} ${data['enterpriseId'] as string}`;

const writeCommand = (event: RecordedEvent): string =>
  canonicalJson({ ...orThrow(commandOnLeaving(event), 'the command for a member that leaves') });

/**
 * Makes the process that tells joint actions that one of their members has left the association.
 *
 * The member's own stream does not list its joint actions. So this process collects them as it reads the log: for an
 * event that shows a member taking part, `commandOnLeaving` returns the command to send if that member ever leaves.
 * These commands are stored, and sent when the membership ends. Each decides on the present state, and can be repeated.
 */
export function leaving(database: ProcessDatabase, dispatch: Dispatch): Process {
  /** For each joint action and enterprise, one event that shows the enterprise taking part, until it is saved. */
  const unsavedEvents = new Map<StreamId, Map<unknown, RecordedEvent>>();
  /**
   * The enterprises that have left. A member's command that was decided just before its leaving can be recorded after
   * it. The joint action is then told at once.
   */
  const leavers = new Set<string>();
  const keep = (event: RecordedEvent): void => {
    getOrAdd(unsavedEvents, event.stream, () => new Map()).set(event.data['enterpriseId'], event);
  };
  const saveCommands = (): void => {
    const events = [...unsavedEvents.values()].flatMap((byEnterprise) => [...byEnterprise.values()]);
    database.noteOnLeaving(new Map(events.map((event) => [writeCommand(event), enterpriseOf(event)])));
    unsavedEvents.clear();
  };
  return {
    name: 'leaving',
    ignores: (event) => !changesMembership(event) && commandOnLeaving(event) === undefined,
    note(event) {
      if (changesMembership(event) || leavers.has(enterpriseOf(event))) return false;
      keep(event);
      return true;
    },
    flush: () => Promise.resolve(saveCommands()),
    async handle(event) {
      const enterprise = enterpriseOf(event);
      if (event.type === 'MemberAdmitted') {
        leavers.delete(enterprise);
      } else if (isLeaving(event)) {
        leavers.add(enterprise);
        saveCommands();
        for (const command of database.onLeaving(enterprise)) await sendCommand(dispatch, command, event);
      } else {
        // The event shows that the enterprise takes part in a joint action.
        keep(event);
        if (leavers.has(enterprise)) await sendCommand(dispatch, writeCommand(event), event);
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
