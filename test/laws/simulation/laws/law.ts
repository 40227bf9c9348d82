import { flattenObject, union } from 'es-toolkit';
import type { Figures } from '../figures';
import type { History } from '../history';
import type { Play } from '../play';

/** A history that was played. A law that plays on takes a `fork` of the play. */
export interface Played {
  readonly history: History;
  readonly play: Play;
  readonly figures: Figures;
}

export interface Law {
  readonly title: string;
  /** Set if the law takes seconds. It is then checked on few histories. */
  readonly isSlow?: true;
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

export function requireThat(holds: boolean, otherwise: string): void {
  if (!holds) throw new Breach(otherwise);
}

/** Names the first fields that differ. */
export function requireSame(subject: string, found: object, expected: object, play?: Play): void {
  const foundFields = flattenObject(found);
  const expectedFields = flattenObject(expected);
  const differences = union(Object.keys(foundFields), Object.keys(expectedFields))
    .map((name) => [name, JSON.stringify(foundFields[name]), JSON.stringify(expectedFields[name])])
    .filter(([, foundText, expectedText]) => foundText !== expectedText)
    .map(([name, foundText, expectedText]) => `\n  ${name} is ${foundText}, and should be ${expectedText}`);
  if (differences.length > 0) throw new Breach(`${subject}:${differences.slice(0, 8).join('')}`, play);
}
