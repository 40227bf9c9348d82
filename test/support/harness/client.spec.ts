import { eventually } from './client';

describe('The test helper eventually()', () => {
  it('repeats its request until the condition holds', async () => {
    const answers = ['waiting', 'waiting', 'done', 'too late'];
    const ask = () => Promise.resolve(answers.shift());
    expect(await eventually(ask, (answer) => answer !== 'waiting')).toBe('done');
  });

  it('fails with the last answer if the condition never holds', async () => {
    const ask = () => Promise.resolve({ phase: 'OPEN' });
    await expect(eventually(ask, ({ phase }) => phase === 'CLOSED', 50)).rejects.toThrow(/CLOSED[^]*phase: 'OPEN'/);
  });
});
