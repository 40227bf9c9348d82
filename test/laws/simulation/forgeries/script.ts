// Plays a list of commands with few words.
import { allCommands } from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { orThrow, systemActor, type PersonId } from '@jointly/kernel';

/** A command's type, or its type with some of its input and its sender. */
export type Line = string | readonly [type: string, input: object, sender?: PersonId];

const senders = [...cast.officers.map(([person]) => person), cast.delegateOf(cast.memberId(1)), systemActor];
const defaults: Readonly<Record<string, unknown>> = { reason: 'It was a mistake.', evidence: cast.paper };

/** A required field that the line leaves out is taken from the latest event that has it. The first person who may sends. */
function send(world: cast.World, line: Line): void {
  const [type, input = {}, sender] = typeof line === 'string' ? [line] : line;
  const definition = orThrow(
    allCommands.find((command) => command.type === type),
    type,
  );
  const findLatest = (field: string) => defaults[field] ?? world.log.findLast(({ data }) => field in data)?.data[field];
  const latestValues = Object.fromEntries((definition.input.required ?? []).map((field) => [field, findLatest(field)]));
  const refusals = new Set<string>();
  for (const person of sender ? [sender] : senders) {
    const { refusal } = world.ask(definition, { ...latestValues, ...input }, person);
    if (!refusal) return;
    refusals.add(refusal.message);
  }
  throw new Error(`${type} is refused: ${[...refusals].join(' ')}`);
}

export function playLines({ world }: { readonly world: cast.World }, ...lines: readonly Line[]): cast.World {
  for (const line of lines) send(world, line);
  return world;
}

/** Proposes a change twice. It is rejected the first time, and approved the second. */
export const bothWays = (type: string, input: object = {}): Line[] => [
  [type, input],
  `Reject${type}`,
  [type, input],
  `Approve${type}`,
];
