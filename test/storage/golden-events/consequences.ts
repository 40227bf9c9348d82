// The commands that follow from a golden event, as their idempotency keys and fingerprints see them.
import { omit } from 'es-toolkit';
import { allCommands, allProcesses } from '@jointly/domain';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';

const foundByServer = new Map(allCommands.map((command) => [command.type, command.foundByServer ?? []]));

export function listConsequences(event: RecordedEvent): JsonObject {
  const commands = allProcesses.flatMap(({ name, react }) =>
    react(event).map(({ type, data }, index) => [`${name}:${index} ${type}`, omit(data, foundByServer.get(type) ?? [])]),
  );
  return JSON.parse(JSON.stringify(Object.fromEntries(commands))) as JsonObject;
}
