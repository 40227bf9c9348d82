import { articles, untaxed } from './reading.fixture';

const sectionsOf = async (...rows: string[]) =>
  (await articles(['Name,Price', ...rows], untaxed)).map(({ name, section }) => `${section}: ${name}`);

describe('The layout of a price list', () => {
  it('has two levels of sections', async () => {
    const rows = ['Apples,', 'Early,', 'Discovery,9', 'Late,', 'Bramley,9', 'Pears,', 'Early,', 'Beth,9'];
    expect(await sectionsOf(...rows)).toEqual([
      'Apples · Early: Discovery',
      'Apples · Late: Bramley',
      'Pears · Early: Beth',
    ]);
  });

  it('has an upper level that is known by its capitals, also where only some sections have a lower one', async () => {
    const rows = ['TOOLS,', 'Hoe,9', 'TREES,', 'Apples,', 'Bramley,9', 'SEED,', 'Leek,2'];
    expect(await sectionsOf(...rows)).toEqual(['TOOLS: Hoe', 'TREES · Apples: Bramley', 'SEED: Leek']);
  });

  it('has tables side by side', async () => {
    const list = ['Item,Price,,Item,Price', 'Mint,1,,Kale,3', 'Thyme,2,,,'];
    const found = await articles(list, untaxed);
    expect(found.map(({ name, tiers }) => `${name} ${tiers[0]?.price}`)).toEqual(['Mint 1', 'Thyme 2', 'Kale 3']);
  });
});
