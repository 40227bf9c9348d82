import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** Draws the same values as `fc.sample` does for this seed, for callers that can't wait for a promise. */
export function drawValues<Value>(values: fc.Arbitrary<Value>, seed: number, count: number): Value[] {
  const random = xorshift128plus(seed);
  return Array.from({ length: count }, (_, index) => {
    random.jump();
    // Early values are more often extreme ones.
    const bias = 2 + Math.floor(Math.log10(index + 1));
    return values.generate(new fc.Random(random), bias).value;
  });
}
