import { pick } from 'es-toolkit';
import { allCommands, withValueAt } from '@jointly/domain';
import { coordinator } from '@jointly/domain/testing';
import { listKeptFields } from '../../../apps/api/src/core/commands/kept-fields';
import type { AbsentFields } from '../../../apps/api/src/core/graphql/absent-fields';
import { entries } from './entries';

/** Makes an entry, and restates it with other values at some paths. Returns what is recorded or proposed. */
export function restate(
  type: string,
  changes: Readonly<Record<string, unknown>>,
  field?: string,
  absentFields?: AbsentFields,
) {
  const definition = allCommands.find((command) => command.type === type)!;
  const { story, input, actor = coordinator, prepareSecond } = entries[type]!(field);
  const first = story.does(definition, input as never, actor);
  const ids = pick(story.named, Object.keys(definition.input.properties));
  let second = { ...ids, ...input, ...prepareSecond?.(first) };
  for (const [path, value] of Object.entries(changes)) second = withValueAt(second, path, value);

  const withoutNulls = JSON.parse(JSON.stringify(second, (_name, value) => value ?? undefined));
  const command = story.world.command(definition, withoutNulls, actor);
  const keptFields = listKeptFields(type, second, absentFields);
  const { refusal, events } = story.world.decide(definition, { ...command, keptFields });
  return { refusal, recorded: events.map(({ data }) => data) };
}
