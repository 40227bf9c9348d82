// What a process is: work that follows from events.
import { NamedError, systemActor, type RecordedEvent } from '@jointly/kernel';
import type { CommandRequest, FeedBatch, Outcome } from '@jointly/event-store';

/** Work that must be done for events once they are on the log, however often the machine stops. */
export interface Process {
  /** Must never change: the process's checkpoint and the idempotency keys of its commands contain it. */
  readonly name: string;
  /**
   * Called in the order of the log. Events that were decided together are handled at the same time. After a crash it is
   * called again for the same events, so repeating it must do no harm.
   */
  handle(event: RecordedEvent): Promise<void> | void;
  /** Whether nothing follows from the event. It is then skipped. Without this function, every event is handled. */
  ignores?(event: RecordedEvent): boolean;
  /**
   * A short way for events that only have to be noted in memory. It is called before `handle`, and must not throw.
   * @returns whether the event is done, so that `handle` is not needed
   */
  note?(event: RecordedEvent): boolean;
  /** Writes what was collected from a batch to disk. Called before the checkpoint is moved. */
  flush?(batch: FeedBatch): Promise<void>;
  /** Whether `flush` has left work for a later batch. The checkpoint stays where it is meanwhile. */
  readonly hasPostponedWork?: boolean;
}

/** A command that follows from an event. The association's rules apply to it as to every other command. */
export type Reaction = Pick<CommandRequest, 'type' | 'association' | 'data'>;

/** Makes events of one stream lead to commands on others. */
export interface ProcessManager {
  readonly name: string;
  /**
   * Must be pure: the same event gives the same reactions in the same order, in every build. A later build may only add
   * fields that the command lists in `foundByServer`.
   */
  react(event: RecordedEvent): readonly Reaction[];
}

/**
 * A command of a process manager was refused. `react` contradicts the rules of the aggregate, and a person must look at
 * it.
 */
export class ReactionRefused extends NamedError {
  constructor(event: RecordedEvent, reaction: Reaction, { code, message }: NonNullable<Outcome['refusal']>) {
    super(`${reaction.type}, after ${event.type} ${event.eventId}, was refused with ${code}: ${message}`);
  }
}

/**
 * Makes the process that sends a manager's commands. All commands that follow from one event are sent at once, and
 * those for one stream are decided in their order. Their idempotency keys are derived from the event, so a command that
 * recorded events is recognised when it is repeated. A command that recorded none is decided again, on today's state:
 * it must change nothing then either.
 */
export const createManagerProcess = (
  manager: ProcessManager,
  dispatch: (request: CommandRequest) => Promise<Outcome>,
): Process => ({
  name: manager.name,
  ignores: (event) => manager.react(event).length === 0,
  async handle(event) {
    const carryOut = async (reaction: Reaction, index: number): Promise<void> => {
      const { refusal } = await dispatch({
        ...reaction,
        actor: systemActor,
        idempotencyKey: `${manager.name}:${event.eventId}:${index}`,
        correlationId: event.metadata.correlationId,
        cause: event,
      });
      if (refusal) throw new ReactionRefused(event, reaction, refusal);
    };
    const commands = manager.react(event).map(carryOut);
    // A failure waits for the other commands. Otherwise they could still be queued when the server closes the log.
    await Promise.allSettled(commands);
    await Promise.all(commands);
  },
});
