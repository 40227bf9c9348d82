import { articles, read, untaxed } from '../price-list/reading.fixture';

const questionsOf = async (list: readonly string[]) => (await read(list, untaxed)).questions.map(({ code }) => code);

describe.each([',', ';'])('Tabs in a list whose cells are separated by %j', (separator) => {
  const listOf = (row: string) => ['Name|Price|Code', row, row.replace('Leek', 'Kale').replace('A7', 'B9')];

  it.each(['Leek|"2"\t|A7', 'Leek|2\t|A7\t', 'Leek|"2\t"|"\tA7"', '\tLeek|\t"2"|A7'])(
    'are dropped as padding by default, with a question to the importing person, in the row %j',
    async (row) => {
      const lines = [...listOf(row), row.replace('Leek', 'Mint').replace('A7', 'C3')];
      const list = lines.map((line) => line.replaceAll('|', separator));
      expect(await questionsOf(list)).toContain('TABS');
      expect((await articles(list, untaxed))[0]).toMatchObject({ name: 'Leek', code: 'A7', tiers: [{ price: '2' }] });
    },
  );

  it('separate the cells if the person says so', async () => {
    const list = [`Name${separator}\tPrice`, `Leek${separator}\t2`];
    const found = await articles(list, { ...untaxed, answers: { TABS: 'SEPARATOR' } });
    expect(found).toMatchObject([{ name: `Leek${separator}` }]);
  });

  it('raise no question if a tab stands between two words', async () => {
    expect(await questionsOf(['Name\tPrice', `Leek${separator}\t2`])).not.toContain('TABS');
  });
});
