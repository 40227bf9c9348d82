import type { Answer } from '@jointly/console-contract';
// The API answers null for what the viewer may not see. A page must not show that as zero or as an empty list.

/** A page used a value that the viewer may not see. They get a page that says so. */
export class Withheld extends Error {}

/** Pages use these only for choices in forms and for seals on printouts, and leave those out if they are null. */
const optionalFields: readonly string[] = ['suppliers', 'checkpoint', 'history'];

/** Makes each withheld field of an answer throw `Withheld` when it is read. */
export function guardWithheld({ data, extensions }: Answer): void {
  for (const { path, reason } of extensions?.withheld ?? []) {
    const parent = path
      .slice(0, -1)
      .reduce<unknown>((part, step) => (part as Record<string, unknown> | null)?.[step], data);
    if (reason !== 'FORBIDDEN' || !parent || optionalFields.includes(path.at(-1)!)) continue;
    Object.defineProperty(parent, path.at(-1)!, {
      get: () => {
        throw new Withheld(path.join('.'));
      },
    });
  }
}

/** For a part of a page that is left out for viewers who may not see it. */
export function unlessWithheld<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Withheld) return undefined;
    throw error;
  }
}
