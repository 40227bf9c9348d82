// Estimates how much memory the state of a stream takes. Caches of states are limited by this weight.

const bytesPerObject = 24;
const bytesPerField = 8;

/** About how many bytes a value takes in memory. What is in two places counts twice. */
function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  let bytes = bytesPerObject;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
    for (const part of value) bytes += bytesPerField + estimateBytes(part);
  } else {
    for (const part of Object.values(value)) bytes += bytesPerField + estimateBytes(part);
  }
  return bytes;
}

/** The weight of a stream's state at a revision. */
export interface StateWeight {
  readonly bytes: number;
  readonly revision: number;
}

/**
 * Returns the weight of a state. Weighing is slow, so the previous weight is reused until the stream has grown by half.
 */
export function updatedWeight(previous: StateWeight | undefined, revision: number, state: unknown): StateWeight {
  if (previous && revision < previous.revision * 1.5) return previous;
  return { bytes: bytesPerObject + estimateBytes(state), revision };
}
