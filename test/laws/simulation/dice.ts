import { hash } from 'node:crypto';

/** Ends a move that finds nothing to act on, such as voiding an invoice where there is none. */
export class NothingToDo extends Error {}

/** The choices of one step. The seed 0 always takes the first option, so list the plainest one first. */
export class Dice {
  private rolls = 0;

  constructor(private readonly seed: number) {}

  below(limit: number): number {
    return this.seed === 0 ? 0 : hash('sha256', `${this.seed} ${this.rolls++}`, 'buffer').readUInt32BE() % limit;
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

  /** Optional fields of an input, a third of the time. */
  maybe<const Fields extends object>(fields: Fields): Fields | undefined {
    return this.oneIn(3) ? fields : undefined;
  }

  /** A figure as somebody types it: mostly right, and sometimes a little or far off. */
  typed(figure: number): number {
    return Math.round(figure * this.pick([1, 1, 1, 1, 1, 0.5, 0.99, 1.07, 1.5, 10]));
  }
}
