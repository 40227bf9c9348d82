import * as fc from 'fast-check';

const evenlyBetween = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));

/** Draws the traits of one list. A failing list is shrunk towards the first options and towards no traits. */
export class Dice {
  /** The traits that were drawn, for the message of a failure. */
  readonly traits: string[] = [];
  /** Whether a trait was drawn that allows a question. */
  mayAsk = false;
  /** Half of all lists are clean. */
  private readonly isClean: boolean;

  constructor(private readonly generate: fc.GeneratorValue) {
    this.isClean = this.pick([true, false]);
  }

  whole(min: number, max: number): number {
    return this.generate(evenlyBetween, min, max);
  }

  pick<Option>(options: readonly Option[]): Option {
    return options[this.whole(0, options.length - 1)]!;
  }

  /** Whether the list has a trait that has to be read without a question. One list in three has it. */
  has(trait: string): boolean {
    const isDrawn = this.whole(0, 2) === 2;
    if (isDrawn) this.traits.push(trait);
    return isDrawn;
  }

  /** Whether the list has a trait that may lead to a question, or to a row that is named. A clean list has none. */
  hasUnclear(trait: string): boolean {
    const isDrawn = !this.isClean && this.has(trait);
    this.mayAsk ||= isDrawn;
    return isDrawn;
  }
}
