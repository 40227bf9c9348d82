import { articles, read, remarks, untaxed } from './reading.fixture';

const sectionsOf = async (...rows: string[]) =>
  (await articles(['Name,Price', ...rows], untaxed)).map(({ name, section }) => `${section}: ${name}`);

describe('The reader of a price list’s layout', () => {
  it('recognises two levels of sections', async () => {
    const rows = ['Apples,', 'Early,', 'Discovery,9', 'Late,', 'Bramley,9', 'Pears,', 'Early,', 'Beth,9'];
    expect(await sectionsOf(...rows)).toEqual([
      'Apples · Early: Discovery',
      'Apples · Late: Bramley',
      'Pears · Early: Beth',
    ]);
  });

  it('recognises upper-level sections by their capitals, even if only some of them have subsections', async () => {
    const rows = ['TOOLS,', 'Hoe,9', 'TREES,', 'Apples,', 'Bramley,9', 'SEED,', 'Leek,2'];
    expect(await sectionsOf(...rows)).toEqual(['TOOLS: Hoe', 'TREES · Apples: Bramley', 'SEED: Leek']);
  });

  it('does not treat a section whose articles have no price as the parent of the next section', async () => {
    const { rows } = await read(['Name,Price', 'Greens,', 'Kale,0', 'Fruit,', 'Pear,3'], untaxed);
    expect(rows.at(-1)?.value?.section).toBe('Fruit');
  });

  it('reads the articles of two tables that stand side by side', async () => {
    const list = ['Item,Price,,Item,Price', 'Mint,1,,Kale,3', 'Thyme,2,,,'];
    const found = await articles(list, untaxed);
    expect(found.map(({ name, tiers }) => `${name} ${tiers[0]?.price}`)).toEqual(['Mint 1', 'Thyme 2', 'Kale 3']);
  });

  it('reads tables that stand side by side even if their headings are unknown', async () => {
    const list = ['Tuote,Hinta,,Tuote,Hinta', 'Minttu,1,,Kaali,3', 'Timjami,2,,,'];
    const columns = [
      { column: 'A', meaning: 'name' },
      { column: 'B', meaning: 'price' },
    ];
    expect((await articles(list, { ...untaxed, columns })).map(({ name }) => name)).toEqual([
      'Minttu',
      'Timjami',
      'Kaali',
    ]);
  });

  it('flags an article with OTHER_SECTION if a new section seems to begin in the article’s own row', async () => {
    const list = ['Grower,Name,Price', 'Hill Farm,,', ',Leek,2', 'Vale Farm,Kale,3', ',Chard,4'];
    expect(await remarks(list, untaxed)).toEqual(['4 TAKEN OTHER_SECTION']);
    const marked = ['Grower,Name,Price', 'Greens,,', 'Hill Farm,Leek,2', 'Vale Farm,Kale,3'];
    expect(await remarks(marked, untaxed)).toEqual([]);
  });

  it('reports the texts below the last article as footnotes', async () => {
    const { notes } = await read(
      ['Name,Price', 'Greens,', 'Leek,2', 'Grey rows are sold out,', 'Ask for trays,'],
      untaxed,
    );
    expect(notes).toEqual([{ code: 'FOOTNOTES', values: { text: 'Grey rows are sold out · Ask for trays' } }]);
  });

  it.each([
    ['Shirt', 'S', 'Shirt S'],
    ['Primrose', 'rose', 'Primrose rose'],
    ['Pot 1.5 l', '1', 'Pot 1.5 l 1'],
    ['Pot 1.5 l', '5', 'Pot 1.5 l 5'],
    ['Iris (blue)', 'blue', 'Iris (blue)'],
  ])(
    'adds the variety to an article’s name unless the name already has it as whole words: %s and %s',
    async (name, variety, joined) =>
      expect(await articles(['Name,Variety,Price', `${name},${variety},2`], untaxed)).toMatchObject([{ name: joined }]),
  );
});
