import * as fc from 'fast-check';
import { accountStream } from '../framework/streams';
import { memberId, testAssociation } from '../testing';
import { Histories, soon, step, which } from './any-history.fixture';

describe('For any history of an account,', () => {
  it('the balances match a simple reference ledger, and every entry adds up to zero', async () => {
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 25 }), (steps) => {
        const history = new Histories();
        for (const take of steps) {
          take(history);
          if (history.slow.items.length > 0) history.compare();
        }
        history.check();
      }),
      { numRuns: 150 },
    );
  });

  it('reversing an item and then reversing that reversal restores the earlier state', async () => {
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 15 }), which, fc.option(soon), (steps, item, due) => {
        const history = new Histories();
        history.owe(100, 0, 5);
        for (const take of steps) take(history);
        history.story.world.tick(accountStream(testAssociation, memberId(1)));
        const { standing, count } = history;
        history.reverse(item, due);
        fc.pre(history.count > count);
        history.reverseLast();
        expect(history.standing).toEqual(standing);
      }),
      { numRuns: 60 },
    );
  });
});
