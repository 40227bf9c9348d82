import { parseStreamId, type RecordedEvent } from '@jointly/kernel';
import type { Consequence } from '../framework/process-manager';
import { allAggregates } from './catalogue';

interface LeavingCommand {
  readonly type: string;
  /** The field of the command's input that names the joint action. */
  readonly field: string;
}

/**
 * Finds, for each category of stream, the command that ends a former member's participation in such a joint action.
 * Only these commands have `leavingIdField`, which `leavingCommand` in `commands-on.ts` gives them.
 */
function collectLeavingCommands(): ReadonlyMap<string, LeavingCommand> {
  const byCategory = new Map<string, LeavingCommand>();
  for (const { category, commands } of allAggregates) {
    for (const command of commands) {
      if ('leavingIdField' in command)
        byCategory.set(category, { type: command.type, field: command.leavingIdField as string });
    }
  }
  return byCategory;
}

const leavingCommands = collectLeavingCommands();

/** The command to send to the event's stream if the enterprise that the event names leaves the association. */
export function commandOnLeaving({ association, stream, data }: RecordedEvent): Consequence | undefined {
  const { enterpriseId } = data;
  if (typeof enterpriseId !== 'string') return undefined;
  const { category, id } = parseStreamId(stream);
  const command = leavingCommands.get(category);
  return command && { type: command.type, association, data: { [command.field]: id, enterpriseId } };
}
