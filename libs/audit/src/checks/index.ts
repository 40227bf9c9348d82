import type { Check } from './check';
import { form, ids } from './form';
import { hiding } from './hiding';
import { places } from './places';
import { rules } from './rules';

export { invariants } from './invariants';
export { Rights } from './rights';

/** The checks that the log is complete and has the right format. An operator uses them after an accident. */
export const integrity = (): readonly Check[] => [places(), form(), ids()];

/**
 * Creates all checks. Besides the log's integrity, they test that everything was allowed and adds up, and that an
 * export hides only what it may.
 * @param hasServerFigures whether the source also contains figures that a server showed, as an export does; checking
 * them takes a third of the time
 * @param auditor the person for whose permit the export was made, if the reader knows it
 */
export const allChecks = (hasServerFigures = true, auditor?: string): readonly Check[] => [
  ...integrity(),
  rules(hasServerFigures),
  hiding(auditor),
];

/** All checks but the one that `RulesApart` runs. */
export const checksBesideRules = (auditor?: string): readonly Check[] => [...integrity(), hiding(auditor)];
