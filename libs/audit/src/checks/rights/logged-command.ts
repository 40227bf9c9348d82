import { allCommands, type HasChanges } from '@jointly/domain';
import { indexBy, type AnyCommandDefinition, type JsonObject, type RecordedEvent } from '@jointly/kernel';

/** The events that one command or one deadline added to a stream. */
export interface EventGroup {
  /** The number of the first event in its association's log. */
  readonly sequence: number;
  readonly events: [RecordedEvent, ...RecordedEvent[]];
  /** The state of the stream before these events. */
  readonly state: unknown;
  /** For a decision on a batch: the input that its proposal prescribes. */
  readonly proposedInput?: JsonObject | undefined;
}

export interface LoggedCommand extends EventGroup {
  readonly definition: AnyCommandDefinition;
  /** Whether it may do what only earlier releases allowed. */
  readonly hasFormerRights: boolean;
}

export const commandsByType = indexBy(allCommands, 'type');

/** Whether the event stores a command that waits for a second person. Its field `said` has that command's input. */
export const storesCommand = ({ type }: Pick<RecordedEvent, 'type'>): boolean =>
  type === 'ChangeProposed' || type === 'WordRecorded';

/** Finds the waiting change that an input or an event names. */
export const findChange = (state: unknown, { changeId }: JsonObject) =>
  (state as HasChanges).changes?.[changeId as string];
