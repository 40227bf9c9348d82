// Decides a command as the executor does, on streams that are in memory.
import { decide, LookupsMissing, unlessLookupsAreMissing, withFurther } from '@jointly/kernel';
import type { AnyCommandDefinition, Command, Decision, StreamId, StreamState } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import { withOwnFirmRule } from '../catalogue/own-firm/rule';

export function decideOn(
  given: AnyCommandDefinition,
  command: Command,
  at: (stream: StreamId) => StreamState,
): Decision {
  // Tests mostly send a command as its kind defines it. The catalogue's copy has the rule already.
  const definition = allCommands.includes(given) ? given : withOwnFirmRule(given);
  return withLookups(definition, command, at, (state, known) => decide(definition, command, state, known));
}

/** Asks with the command's state and lookups, and again with the further streams that a rule needs. */
export function withLookups<Answer>(
  definition: AnyCommandDefinition,
  command: Command,
  at: (stream: StreamId) => StreamState,
  ask: (state: unknown, known: Record<string, StreamState>) => Answer,
): Answer {
  const { state } = at(definition.stream(command));
  const own = definition.lookupsOf?.(state, command.association, command.data);
  const streams: Record<string, StreamId> = { ...definition.lookups?.(command), ...own };
  let known = Object.fromEntries(Object.entries(streams).map(([name, other]) => [name, at(other)]));
  for (;;) {
    const answer = unlessLookupsAreMissing(() => ask(state, known));
    if (!(answer instanceof LookupsMissing)) return answer;
    known = withFurther(known, answer.streams.map(at));
  }
}
