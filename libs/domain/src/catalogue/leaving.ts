import { parseStreamId, type RecordedEvent } from '@jointly/kernel';
import type { Consequence } from '../framework/process-manager';
import { allAggregates } from './catalogue';

/** The commands that `leavingCommand` made, by the category of their streams. */
const leavingCommands = new Map(
  allAggregates.flatMap(({ category, commands }) =>
    commands.flatMap((command) =>
      'leavingIdField' in command
        ? [[category, { type: command.type, field: command.leavingIdField as string }] as const]
        : [],
    ),
  ),
);

/** The command for the event's stream, in case the enterprise that the event names leaves the association. */
export function commandOnLeaving({ association, stream, data }: RecordedEvent): Consequence | undefined {
  const { enterpriseId } = data;
  if (typeof enterpriseId !== 'string') return undefined;
  const { category, id } = parseStreamId(stream);
  const command = leavingCommands.get(category);
  return command && { type: command.type, association, data: { [command.field]: id, enterpriseId } };
}
