import { read, remarks, taken, untaxed, type Options } from './reading.fixture';

const preview = { ...untaxed, isPreview: true };

const sales = async (list: string[], options: Options = {}) =>
  (await taken(list, { ...untaxed, ...options })).map(
    ({ caseSize, unit, tiers }) => `${caseSize} × ${unit} at ${tiers[0]?.price}`,
  );

describe('A case price with a discount', () => {
  const list = (name: string, casePrice = '33.00') => ['Name;Unit price;Case price', `${name};3.00;${casePrice}`];

  it.each([
    'Cider 12 x 75 cl',
    'Cidre 75cl x12',
    'Sidra, caja de 12',
    'Most 12er',
    'Soap (12)',
    'Sapone 12 pz',
    'Jam 12/8 oz',
    'Rice 12 kg',
  ])('leaves the case as "%s" names it', async (name) => {
    expect(await taken(list(name), untaxed)).toMatchObject([{ caseSize: '12', tiers: [{ price: '2.75' }] }]);
    expect(await taken(list(name, '32.40'), untaxed)).toMatchObject([{ caseSize: '12', tiers: [{ price: '2.7' }] }]);
    expect(await remarks(list(name), untaxed)).toEqual(['2 TAKEN CASE_PRICE_DIFFERS']);
  });

  it.each([
    ['1.50;16.50', '18.00'],
    ['1,55;16,50', '18,60'],
    ['150;1650', '1800'],
  ])('is compared with a sum that is written like %s', async (prices, expected) => {
    const { rows } = await read(['Name;Unit price;Case price', `Soap (12);${prices}`], untaxed);
    expect(rows[0]?.remarks).toMatchObject([{ values: { expected } }]);
  });

  it('raises a question if the name and the prices both give a usual case', async () => {
    expect(await remarks(list('Tea 12 x 2 g', '30.00'), untaxed)).toContain('CASE_SIZE:10 or 12');
  });

  it('is reported if the row names no case, and takes the size that the person gives', async () => {
    expect(await remarks(list('Cider'), untaxed)).toEqual(['2 TAKEN CASE_GUESSED']);
    expect(await sales(list('Cider'), { answers: { 'CASE_SIZE:11': '12' } })).toEqual(['12 × piece at 2.75']);
    expect(await remarks(list('Cider'), { ...untaxed, answers: { 'CASE_SIZE:11': 'many' } })).toEqual([
      '2 WRONG NOT_A_PACK',
    ]);
  });
});

describe('A pack', () => {
  const list = (cells: string) => ['Name;Unit;Case;Unit price', `${cells};6`];

  it.each([
    ['Eggs, 20 on a tray;tray;240 eggs', 'DIVIDE', '12 × tray'],
    ['Eier;10 Stück;180 Stück', 'DIVIDE', '18 × 10 Stück'],
    ['Gants;boîte;100 gants', 'CONTENT', '1 × boîte (100)'],
    ['Screws;box;200/box', 'CONTENT', '1 × box (200)'],
    ['Huevos;docena;360 huevos', 'NONE', '1 × docena'],
  ])('that counts something else than the unit raises a question: %s', async (cells, answer, sale) => {
    const [question = ''] = await remarks(list(cells), untaxed);
    expect(question).toMatch(/^PACK_COUNTS:/);
    expect(await sales(list(cells), { answers: { [question]: answer } })).toEqual([`${sale} at 6`]);
  });

  it.each([
    'jar;8 jars',
    'Glas;8 Gläser',
    'bottle;8 btl',
    'bottle;8 pcs',
    '500 g;8 tins',
    'piece;8 rolls',
    'pc;pc 8/box',
    'pz;PZ 8',
    'roll;roll 8 per carton',
  ])('that counts the unit is its case: %s', async (cells) =>
    expect(await sales(list(`Goods;${cells}`), preview)).toEqual([`8 × ${cells.split(';')[0]} at 6`]),
  );
});

it.each([
  ...['Kg price', 'Prix kg H.T.', 'Precio x kilo', 'Kilopreis', 'kiloprijs', 'Cena za 1 kg', 'price_kg'].map(
    (heading) => [heading, 'kg at 4'],
  ),
  ['Literpreis', 'l at 4'],
  ['100g price', 'kg at 40'],
  ['Price in pounds', 'piece at 4'],
  ['Price below 10 kg', 'piece at 4'],
])('The heading "%s" gives the price of one %s', async (heading, sale) => {
  const columns = [{ column: 'B', meaning: 'price' }];
  expect(await sales([`Name;${heading};VAT`, 'Nuts;4;0'], { columns })).toEqual([`1 × ${sale}`]);
});

it('A piece whose name or section says "per kg" is named', async () => {
  const list = ['Name;Unit;Price', 'Brie (per kg);;9', 'Shirt M/L;;9', 'Noix au kilo;;', 'Pecans;;8', 'Cashews;kg;7'];
  expect(await remarks(list, untaxed)).toEqual(['2 TAKEN OTHER_BASIS', '5 TAKEN OTHER_BASIS']);
});

it('Articles that members could not tell apart are named, with the column in which they differ', async () => {
  const list = ['Code;Name;EAN;Origin;Price', 'A1;Rice;401;Italy;2', 'A2;rice;402;;2', 'A3;Tea;403;India;3'];
  const { rows } = await read(list, untaxed);
  const remark = (twin: string) => [{ code: 'LOOKS_ALIKE', values: { twin, heading: 'Origin' } }];
  expect(rows.map((row) => row.remarks)).toMatchObject([remark('3'), remark('2'), []]);
  expect(await remarks(list, { ...untaxed, columns: [{ column: 'D', meaning: 'variety' }] })).toEqual([]);
});

describe('A text without a price beside a mark', () => {
  it.each([
    ['T', 'p'],
    ['titre', 'ligne'],
    ['1', '2'],
  ])('is a section if headings have "%s" and articles "%s"', async (heading, article) => {
    const list = [
      ';Name;Price',
      `${heading};Fruit;`,
      `${article};Kiwi;`,
      `${article};Figs;4`,
      `${heading};Tea;`,
      `${article};Assam;3`,
    ];
    expect((await taken(list, untaxed)).map(({ section }) => section)).toEqual(['Fruit', 'Tea']);
  });

  it('raises a question if articles have no mark', async () => {
    const list = ['Name;Price;Note', 'Fruit;;see page 2', 'Figs;4;'];
    expect(await remarks(list, preview)).toContain('NAME_ONLY');
    expect(await taken(list, { ...untaxed, answers: { NAME_ONLY: 'HEADING' } })).toMatchObject([{ section: 'Fruit' }]);
  });
});

describe('The tax rate of a category', () => {
  const rates = async (list: string[], answers: Record<string, string>) =>
    (await taken(list, { answers })).map(({ taxRate }) => taxRate);

  it('counts before the rate for all rows, and after that of a row', async () => {
    const list = ['Name;Category;Price', 'Figs;Food;4', 'Wine;Drinks;9', 'Milk;Drinks;1'];
    expect(await rates(list, { 'ALL:tax': '7', 'TAX_OF:Drinks': '19', 'ROW:tax:4': '5' })).toEqual([
      '0.07',
      '0.19',
      '0.05',
    ]);
    expect(await rates(list, { 'TAX_OF:Food': '0', 'TAX_OF:Drinks': '5,5 %' })).toEqual(['0', '0.055', '0.055']);
  });

  it('holds for the levels below it, but not against the list’s own rate', async () => {
    const list = ['Name;Price;VAT', 'DRINKS;;', 'Cold;;', 'Wine;9;', 'Milk;1;7', 'Hot;;', 'Tea;2;'];
    expect(await rates(list, { 'TAX_OF:DRINKS': '19', 'TAX_OF:DRINKS · Hot': '5' })).toEqual(['0.19', '0.07', '0.05']);
  });
});
