// Shrinks a history that breaks a law: it offers fast-check shorter and simpler histories to try.
import * as fc from 'fast-check';
import type { History } from './history';

/** Says where shrinking goes on: the next attempt leaves out `size` steps before the index `end`. */
interface Cut {
  readonly size: number;
  readonly end: number;
}

/** Leaves out ever smaller runs of steps. It begins at the end, since later steps depend on earlier ones. */
function* shorten({ steps, ...setting }: History, from: Cut): Generator<fc.Value<History>> {
  let { size, end } = from;
  while (size >= 1) {
    while (end > 0) {
      const start = Math.max(0, end - size);
      yield new fc.Value({ ...setting, steps: steps.toSpliced(start, end - start) }, { size, end: start });
      end -= size;
    }
    size = Math.floor(size / 2);
    end = steps.length;
  }
}

/**
 * Tries one simplification at a time: the seed 0, the usual time zone, the plain manner, or one step less. It tries no
 * other seeds, since a seed that is merely smaller makes no simpler story.
 */
function* simplify({ steps, ...setting }: History): Generator<History> {
  if (setting.seed !== 0) yield { ...setting, seed: 0, steps };
  if (setting.timeZone) yield { seed: setting.seed, steps };
  for (const [index, [subject, move, stepSeed, manner]] of steps.entries()) {
    if (manner !== 'plainly') yield { ...setting, steps: steps.with(index, [subject, move, stepSeed, 'plainly']) };
    if (stepSeed !== 0) yield { ...setting, steps: steps.with(index, [subject, move, 0, manner]) };
  }
  for (const index of steps.keys()) yield { ...setting, steps: steps.toSpliced(index, 1) };
}

/** fast-check shrinks a list from its front, item by item. That would take hundreds of long plays. */
export class ShrinkingHistories extends fc.Arbitrary<History> {
  constructor(private readonly source: fc.Arbitrary<History>) {
    super();
  }

  generate(random: fc.Random): fc.Value<History> {
    const { value } = this.source.generate(random, undefined);
    return new fc.Value(value, { size: Math.ceil(value.steps.length / 2), end: value.steps.length });
  }

  canShrinkWithoutContext(_value: unknown): _value is History {
    return false;
  }

  *shrink(history: History, lastCut: Cut): Generator<fc.Value<History>> {
    yield* shorten(history, lastCut);
    for (const simpler of simplify(history)) yield new fc.Value(simpler, { size: 0, end: 0 });
  }
}
