import { articles, read, remarks, untaxed } from './reading.fixture';

const preview = { ...untaxed, isPreview: true };

describe.each(['0', '0.00', '-1'])('A row of a price list with only a text and the price %s', (price) => {
  const list = ['Name,Price', 'Greens,', 'Leek,2', `Fruit,${price}`, 'Pear,3'];

  it('waits in the preview until the person says what it is', async () => {
    expect(await remarks(list, preview)).toEqual(['NAME_ONLY', '4 WAITING NAME_ONLY']);
  });

  it('can be the heading of the articles below it', async () => {
    const found = await articles(list, { ...preview, answers: { NAME_ONLY: 'HEADING' } });
    expect(found.map(({ section }) => section)).toEqual(['Greens', 'Fruit']);
  });

  it('is an article for a program that gives no answer', async () => {
    expect(await remarks(list, untaxed)).toEqual([expect.stringMatching(/^4 (?:SKIPPED|WRONG) /)]);
  });

  it('raises no question in a list without sections', async () => {
    expect(await remarks(list.toSpliced(1, 1), preview)).not.toContain('NAME_ONLY');
  });
});

describe('Headings of a price list that stand above each other', () => {
  it('are listed in the preview as they are read, with the texts that are left over', async () => {
    const list = ['Name,Price', 'Trees,', 'Apples,', 'Early,', 'Discovery,9', 'Late,', 'Bramley,9'];
    expect((await read(list, preview)).notes).toEqual([
      { code: 'SECTIONS', values: { text: 'Apples · Early; Apples · Late' } },
      { code: 'UNUSED_HEADINGS', values: { text: 'Trees' } },
    ]);
    expect((await read(list, untaxed)).notes).toEqual([]);
  });

  it('give only one level if the person says so', async () => {
    const list = ['Name,Price', 'Apples,', 'Early,', 'Discovery,9', 'Tools,', 'Hoe,9'];
    expect((await read(list, preview)).questions).toContainEqual(
      expect.objectContaining({ code: 'LEVELS', answer: 'TWO' }),
    );
    const { rows } = await read(list, { ...untaxed, answers: { LEVELS: 'ONE' } });
    expect(rows.flatMap(({ value }) => value?.section ?? [])).toEqual(['Early', 'Tools']);
  });
});
