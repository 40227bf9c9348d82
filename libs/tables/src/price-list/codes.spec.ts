import type { KnownArticle } from './meanings';
import { read, taken, untaxed, type Options } from './reading.fixture';

const numbered = (...names: string[]) => ['Code;Name;Unit;Price', ...names.map((name, at) => `${at + 1};${name};kg;2`)];

const spellings = async (list: string[], options: Options = {}) =>
  (await taken(list, { ...untaxed, ...options })).map(({ code, aliases = [] }) => [code, ...aliases].join(' | '));

async function questionAbout(list: string[], earlier: readonly KnownArticle[]) {
  const { questions } = await read(list, { ...untaxed, earlier });
  return questions.find(({ code }) => code.startsWith('NUMBER_CHANGED'));
}

/** As releases stored them that took the numbers for codes. */
const byNumber = ['Oats', 'Rye'].map((name, at) => ({ code: `${at + 1}`, name, unit: 'kg' }));

describe('An article in a price list whose rows are merely numbered 1, 2, 3', () => {
  it('gets a code derived from its name, and its row number as an alias', async () => {
    expect(await spellings(numbered('Oats', 'Rye'))).toEqual(['Oats kg | 1', 'Rye kg | 2']);
  });

  it('does not get its row number as an alias if another section uses the same number', async () => {
    const list = [...numbered('Oats', 'Rye'), '1;Tea;kg;2', '2;Figs;kg;2', '3;Nuts;kg;2'];
    expect(await spellings(list)).toEqual(['Oats kg', 'Rye kg', 'Tea kg', 'Figs kg', 'Nuts kg | 3']);
  });

  it('keeps its number as its code if an earlier import stored it under that number', async () => {
    const list = numbered('Oats', 'Rye', 'Tea');
    expect(await spellings(list, { earlier: byNumber })).toEqual(['1 | Oats kg', '2 | Rye kg', 'Tea kg | 3']);
    expect(await questionAbout(list, byNumber)).toBeUndefined();
  });

  it('keeps its code when the next list renumbers the rows or has gaps in its numbers', async () => {
    const earlier = await taken(numbered('Oats', 'Rye'), untaxed);
    const moved = numbered('Tea', 'Oats', 'Rye');
    expect(await spellings(moved, { earlier })).toEqual(['Tea kg | 1', 'Oats kg | 2', 'Rye kg | 3']);
    expect(await questionAbout(moved, earlier)).toMatchObject({
      answer: 'OTHER',
      values: { before: 'Oats', count: 2 },
    });
    expect(await spellings(['Code;Name;Unit;Price', '2;Rye;kg;2'], { earlier })).toEqual(['Rye kg | 2']);
  });

  it('takes over the code of an earlier article with another name only if the person says that it was renamed', async () => {
    const list = numbered('Oats', 'Rye flakes');
    const question = await questionAbout(list, byNumber);
    const answered = (answer: string) =>
      spellings(list, { earlier: byNumber, answers: { [question?.code ?? '']: answer } });
    expect(question).toMatchObject({ answer: undefined, values: { text: '2', before: 'Rye', name: 'Rye flakes' } });
    expect(await answered('OTHER')).toEqual(['1 | Oats kg', 'Rye flakes kg | 2']);
    expect(await answered('SAME')).toEqual(['1 | Oats kg', '2 | Rye flakes kg']);
    expect((await questionAbout(numbered('Oats', 'Tea'), byNumber))?.code).not.toBe(question?.code);
  });
});
