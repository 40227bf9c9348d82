import fc from 'fast-check';
import type { History } from './history';

/** Where the last shrink succeeded: so many steps were left out before this place. */
interface Cut {
  readonly size: number;
  readonly end: number;
}

/** Leaves out ever smaller runs of steps. It begins at the end, since later steps depend on earlier ones. */
function* shorten({ seed, steps }: History, from: Cut): Generator<fc.Value<History>> {
  for (let { size, end } = from; size >= 1; size = Math.floor(size / 2), end = steps.length)
    for (; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      yield new fc.Value({ seed, steps: steps.toSpliced(start, end - start) }, { size, end: start });
    }
}

/** A seed becomes 0 or stays. One that is merely smaller makes no simpler story. */
function* simplify({ seed, steps }: History): Generator<History> {
  if (seed !== 0) yield { seed: 0, steps };
  for (const [place, [subject, move, choices, manner]] of steps.entries()) {
    if (manner !== 'plainly') yield { seed, steps: steps.with(place, [subject, move, choices, 'plainly']) };
    if (choices !== 0) yield { seed, steps: steps.with(place, [subject, move, 0, manner]) };
  }
  for (const place of steps.keys()) yield { seed, steps: steps.toSpliced(place, 1) };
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

  shrink(history: History, lastCut: Cut): fc.Stream<fc.Value<History>> {
    const simpler = fc.stream(simplify(history)).map((value) => new fc.Value(value, { size: 0, end: 0 }));
    return fc.stream(shorten(history, lastCut)).join(simpler);
  }
}
