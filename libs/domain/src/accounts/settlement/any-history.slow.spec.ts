// After each step of a random history, the processes read the whole log again.
import * as fc from 'fast-check';
import { days, later } from '@jointly/kernel';
import { isLongRun } from '../../testing';
import { beginnings, history, stepsOf } from './any-history.fixture';

describe.each(Object.entries(beginnings))('Processes that replay the log of a purchase that was %s', (_, begin) => {
  it('add no event, whatever happened to its deliveries, invoices, payments and disputes', async () => {
    const property = fc.property(fc.constantFrom([], ['90']), history, (maxima, taken) => {
      const story = begin([...maxima]);
      const steps = stepsOf(story);
      for (const [name, n] of taken) {
        story.world.now = later(story.world.now, days(1) / 24);
        steps[name](n);
        expect(story.world.startOver().map(({ type }) => type)).toEqual([]);
      }
    });
    await fc.assert(property, { numRuns: isLongRun ? 40 : 10 });
  });
});
