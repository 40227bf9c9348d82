// Finds the events and commands among the exports of modules, so that nobody has to list them.
import type { AnyCommandDefinition, EventDefinition, EventDefinitionsIn, EventOf, InertType } from '@jointly/kernel';

/** Keeps the objects that have this field. Only events have `upcasters`, and only commands have `policies`. */
const withField = <Found>(values: unknown[], field: string): Found[] =>
  values.filter((value): value is Found => typeof value === 'object' && value !== null && field in value);

/** The events that these modules export, or that these lists contain. */
export const collectEvents = <Modules extends readonly object[]>(
  ...modules: Modules
): EventDefinitionsIn<Modules[number]>[] => withField(modules.flatMap(Object.values), 'upcasters');

/**
 * An inert event changes no state and has no facts. This gives each inert event of a module or a list the same entry,
 * for a table of folds or of facts.
 */
export function forInertEvents<Source extends object, Entry>(events: Source, entry: Entry) {
  const entries = withField<EventDefinition>(Object.values(events), 'isInert').map(({ type }) => [type, entry]);
  return Object.fromEntries(entries) as Record<InertType<EventOf<Source>>, Entry>;
}

/**
 * The commands that a module exports, each once.
 * @param first the names of the commands that come first, in this order. The API lists commands in this order in
 * `viewerActions`, and programs may rely on it. All other commands follow, so a new command needs no entry.
 */
export function collectCommands<Module extends object>(
  module: Module,
  first: readonly (keyof Module)[] = [],
): AnyCommandDefinition[] {
  const exported: unknown[] = [...first.map((name) => module[name]), ...(Object.values(module) as unknown[])];
  // oxlint-disable-next-line jointly/no-hand-written-idiom -- this runs at every start, and es-toolkit is loaded on first use
  return withField([...new Set(exported)], 'policies');
}
