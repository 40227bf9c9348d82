// A finished quarter keeps the formula of its time. Each installation is upgraded on a day of its own, so the log says
// when a formula began: servers note its version in every event. An event without a note has the version of release 0.6.
// After an upgrade from formula 5 to 6 on 10 May, the first quarter keeps 5, and the second gets 6.
import type { Instant, JsonObject } from '@jointly/kernel';

const unnotedVersion = 5;

export interface FormulaChange {
  readonly version: number;
  /** When the association's first event with this version was recorded. */
  readonly since: Instant;
}

/** What a server with this version of the results adds to `metadata.lookups` of its events. */
export const buildFormulaNote = (resultsVersion: number): JsonObject => ({ resultsVersion });

/** Adds a change if an event notes a newer version. A server that is upgraded after the others takes nothing back. */
export function withNotedFormula(
  changes: readonly FormulaChange[] | undefined,
  lookups: JsonObject | undefined,
  since: Instant,
): readonly FormulaChange[] | undefined {
  const version = lookups?.['resultsVersion'];
  const isNewer = typeof version === 'number' && version > (changes?.at(-1)?.version ?? unnotedVersion);
  return isNewer ? [...(changes ?? []), { version, since }] : changes;
}

/** The version that was in use just before this time. */
export const findVersionBefore = (end: Instant, changes: readonly FormulaChange[] = []): number =>
  changes.findLast(({ since }) => since < end)?.version ?? unnotedVersion;
