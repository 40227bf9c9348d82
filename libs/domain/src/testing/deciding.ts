// Decides a command as the executor does, on streams that are in memory.
import { uniqBy } from 'es-toolkit';
import { decide, indexBy, LookupsMissing, unlessLookupsAreMissing, withFurther, withSentInput } from '@jointly/kernel';
import type { AnyCommandDefinition, Authority, Command, Decision, StreamId, StreamState } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';

const commandsByType = indexBy(allCommands, 'type');

export function decideOn(
  sentDefinition: AnyCommandDefinition,
  command: Command,
  loadStream: (stream: StreamId) => StreamState,
): Decision & { readonly authority: Authority[] } {
  // Tests mostly send a command as its kind defines it. A server decides the catalogue's copy, which has more rules.
  const definition = commandsByType.get(sentDefinition.type) ?? sentDefinition;
  return withLookups(definition, command, loadStream, (state, known) => ({
    ...withSentInput(definition, command, decide(definition, command, state, known)),
    authority: uniqBy(Object.values(known), ({ stream }) => stream)
      .filter(({ stream }) => stream !== definition.stream(command))
      .map(({ stream, revision }) => ({ stream, revision })),
  }));
}

/** Calls `ask` with the command's state and lookups. If a rule needs further streams, it loads them and calls again. */
export function withLookups<Answer>(
  definition: AnyCommandDefinition,
  command: Command,
  loadStream: (stream: StreamId) => StreamState,
  ask: (state: unknown, known: Record<string, StreamState>) => Answer,
): Answer {
  const { state } = loadStream(definition.stream(command));
  const lookupsFromState = definition.lookupsOf?.(state, command.association, command.data);
  const streams: Record<string, StreamId> = { ...definition.lookups?.(command), ...lookupsFromState };
  let known = Object.fromEntries(Object.entries(streams).map(([name, stream]) => [name, loadStream(stream)]));
  for (;;) {
    const answer = unlessLookupsAreMissing(() => ask(state, known));
    if (!(answer instanceof LookupsMissing)) return answer;
    known = withFurther(known, answer.streams.map(loadStream));
  }
}
