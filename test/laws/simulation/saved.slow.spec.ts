import type { Step } from './history';
import { enteredAgain } from './laws/entered-again';
import { mendedMistakeOf } from './laws/mended-mistake';
import { replaySaved } from './saved';

const replay = (steps: Step[], law = enteredAgain) => replaySaved({ law, seed: 0, steps });

describe('The replay of a saved history fails', () => {
  it.each<[string, Step]>([
    ['records nothing', ['payments', 'a write-off is reversed', 0, 'plainly']],
    ['refused with', ['association', 'the year is reopened', 0, 'plainly']],
    ['only prepares', ['machine', 'the grant is withdrawn', 0, 'plainly']],
    ['accepted', ['association', 'dues are charged', 0, 'plainly', 'refused with NOT_PERMITTED']],
  ])('if the outcome of a step has changed to "%s"', async (outcome, step) => {
    expect(await replay([step])).toContain(`is now "${outcome}`);
  });

  it('if its law finds nothing to check', async () => {
    expect(await replay([])).toContain('nothing to check');
  });

  it('if its mistake is not made', async () => {
    expect(await replay([], mendedMistakeOf('an invoice has a wrong amount', 'entered twice'))).toContain('not made');
  });
});
