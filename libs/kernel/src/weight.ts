import { sumBy } from 'es-toolkit';

/** The bytes that an object takes, and each of its fields. */
const perObject = 24;
const perField = 8;

/** About how many bytes a value takes in memory. What is in two places counts twice. */
function weightOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  const parts: readonly unknown[] = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  return perObject + sumBy(parts, (part) => perField + weightOf(part));
}

/** The weight of a stream's state at a revision. */
export interface StateWeight {
  readonly bytes: number;
  readonly revision: number;
}

/** Weighs the state of a stream again if the stream has grown by half since. Caches of states are bounded by it. */
export const updatedWeight = (previous: StateWeight | undefined, revision: number, state: unknown): StateWeight =>
  previous && revision < previous.revision * 1.5 ? previous : { bytes: perObject + weightOf(state), revision };
