import { flattenObject, union } from 'es-toolkit';
import type { Figures } from '../figures';
import type { History } from '../history';
import type { Play } from '../play';

/** A history that was played. A law that plays on takes a `fork` of the play. */
export interface Played {
  readonly history: History;
  readonly play: Play;
  readonly figures: Figures;
  /** A law calls this if the history gives it nothing to compare. A saved history then fails. */
  readonly onNothingToCheck?: () => void;
}

/** Something that must be true after every history. docs/simulation.md lists the laws. */
export interface Law {
  readonly title: string;
  /** Set if the law takes seconds. It is then checked on few histories. */
  readonly isSlow?: true;
  /** Set if the law plays cases of its own, and takes only the seed and the time zone from a history. */
  readonly needsNoHistory?: true;
  /** @throws Breach */
  check(played: Played): Promise<void>;
}

export class Breach extends Error {
  /** @param play the story to print, if the law played on */
  constructor(
    message: string,
    readonly play?: Play,
  ) {
    super(message);
  }
}

export function requireThat(holds: boolean, message: string): void {
  if (!holds) throw new Breach(message);
}

/** Throws a breach that names the first eight fields in which the two objects differ. */
export function requireSame(subject: string, actual: object, expected: object, play?: Play): void {
  const actualFields = flattenObject(actual);
  const expectedFields = flattenObject(expected);
  const differences: string[] = [];
  for (const name of union(Object.keys(actualFields), Object.keys(expectedFields))) {
    const actualText = JSON.stringify(actualFields[name]);
    const expectedText = JSON.stringify(expectedFields[name]);
    if (actualText !== expectedText) differences.push(`\n  ${name} is ${actualText}, and should be ${expectedText}`);
  }
  if (differences.length > 0) throw new Breach(`${subject}:${differences.slice(0, 8).join('')}`, play);
}

/** Builds a test for the name of a figure, which passes unless one of the patterns matches it. */
export const allExcept =
  (exempt: readonly RegExp[]) =>
  (name: string): boolean =>
    !exempt.some((pattern) => pattern.test(name));
