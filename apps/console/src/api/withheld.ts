import type { Answer } from '@jointly/console-contract';
// The API answers null for what the viewer may not see. A page must not show that as zero or as an empty list.

/** A page used a value that the viewer may not see. They get a page that says so. */
export class Withheld extends Error {}

/**
 * These fields stay null when they are withheld, and don't throw. Pages use them only for choices in forms and for
 * seals on printouts, which they can leave out.
 */
const optionalFields: readonly string[] = ['suppliers', 'checkpoint', 'history'];

function findValueAt(data: unknown, path: readonly string[]): unknown {
  let value = data;
  for (const step of path) value = (value as Record<string, unknown> | null)?.[step];
  return value;
}

/** Makes each withheld field of an answer throw `Withheld` when it is read. */
export function guardWithheld({ data, extensions }: Answer): void {
  for (const { path, reason } of extensions?.withheld ?? []) {
    const parent = findValueAt(data, path.slice(0, -1));
    const field = path.at(-1);
    if (reason !== 'FORBIDDEN' || !parent || field === undefined || optionalFields.includes(field)) continue;
    Object.defineProperty(parent, field, {
      get: () => {
        throw new Withheld(path.join('.'));
      },
    });
  }
}

/** Reads a value that a page can do without. Returns undefined if the viewer may not see it. */
export function unlessWithheld<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Withheld) return undefined;
    throw error;
  }
}
