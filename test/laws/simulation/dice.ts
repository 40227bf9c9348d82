import { hash } from 'node:crypto';

/** Ends a move that finds nothing to act on, such as voiding an invoice where there is none. */
export class NothingToDo extends Error {}

/** Makes the random choices of one step. The seed 0 always takes the first option, so list the plainest one first. */
export class Dice {
  private rolls = 0;

  constructor(private readonly seed: number) {}

  /** Returns a whole number from 0 to `limit - 1`. */
  below(limit: number): number {
    if (this.seed === 0) return 0;
    const digest = hash('sha256', `${this.seed} ${this.rolls}`, 'buffer');
    this.rolls++;
    return digest.readUInt32BE() % limit;
  }

  /** Further dice, whose rolls leave the other choices of a recorded step as they are. */
  aside(): Dice {
    return new Dice(-this.seed);
  }

  oneIn(times: number): boolean {
    return this.below(times) === times - 1;
  }

  /** @throws NothingToDo */
  pick<const Option>(options: readonly Option[]): Option {
    if (options.length === 0) throw new NothingToDo();
    return options[this.below(options.length)] as Option;
  }

  /** Leaves out about a quarter. */
  most<Option>(options: readonly Option[]): Option[] {
    return options.filter(() => !this.oneIn(4));
  }

  /** Returns these optional fields of an input a third of the time, and otherwise undefined. */
  maybe<const Fields extends object>(fields: Fields): Fields | undefined {
    return this.oneIn(3) ? fields : undefined;
  }

  /** Returns a figure as somebody types it: mostly right, and sometimes a little or far off. */
  typed(figure: number): number {
    return Math.round(figure * this.pick([1, 1, 1, 1, 1, 0.5, 0.99, 1.07, 1.5, 10]));
  }
}
