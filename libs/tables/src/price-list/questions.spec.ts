import { netPerPiece, read, remarks, taken, untaxed, type Options } from './reading.fixture';

const inPreview = { ...untaxed, isPreview: true };

/** The questions of a list with their answers, as in "PRICE_PER:SINGLE=UNIT". */
const asked = async (list: string[], options: Options = inPreview) =>
  (await read(list, options)).questions.map(({ code, answer }) => `${code}=${answer ?? '?'}`);

const sales = async (list: string[], options: Options) =>
  (await taken(list, options)).map(({ caseSize, unit, tiers }) => `${caseSize} × ${unit} at ${tiers[0]?.price}`);

describe('The question which quantity a listed price is for (PRICE_PER)', () => {
  it.each([
    ['Unit;Price', 'jar;4', 'PRICE_PER:SINGLE=UNIT'],
    ['Price', '4', 'PRICE_PER:NO_UNIT=?'],
    ['Unit;Case;Price', 'jar;6;4', 'PRICE_PER:UNIT=?'],
    ['Size;Case;Price', '400 g;6;4', 'PRICE_PER:COUNT=?'],
    ['Unit;Case;Price', 'kg;25;4', 'PRICE_PER:COUNT_OF_KG=?'],
    ['Unit;Price', '10 kg;4', 'PRICE_PER:SACK=?'],
    ['Unit;Price', '6 x 1 l;4', 'PRICE_PER=?'],
    ['Unit;Case;Unit price', 'jar;6;4', 'PRICE_PER:UNIT=UNIT'],
    ['Unit;Case;Case price', 'jar;6;4', 'PRICE_PER:CASE=CASE'],
    ['Unit;Case;Price per tray', 'plant;24;12', 'PRICE_PER:COUNT=?'],
    ['Price (litre)', '4', 'PRICE_PER:STATED=STATED'],
    ['Size;Case;Unit price;Case price', '5kg;5 KG;3;15', 'PRICE_PER:KILOGRAM=KILOGRAM'],
  ])('is asked in a preview for the columns "%s" with the cells "%s"', async (headings, cells, question) => {
    const questions = await asked([`Name;${headings}`, `Figs;${cells}`]);
    expect(questions[0]).toBe(question);
  });

  it.each([
    ['kg;', []],
    ['1 l;', []],
    ['25 kg;', [['UNIT', 'KILOGRAM']]],
    ['kg;25', [['UNIT', 'CASE']]],
    ['1 l;6', [['UNIT', 'CASE']]],
  ])('offers no two answers that mean the same for the unit and case "%s"', async (cells, expected) => {
    const { questions } = await read(['Name;Unit;Case;Unit price', `Figs;${cells};4`], inPreview);
    expect(questions.filter(({ code }) => code.startsWith('PRICE_PER')).map(({ options }) => options)).toEqual(
      expected,
    );
  });

  it('is settled by its default answer in an import without a preview, so that an API client need not answer', async () => {
    const list = ['Name;Unit;Case;Price', 'Figs;jar;6;4', 'Rye;10 kg;;12'];
    expect(await sales(list, untaxed)).toEqual(['6 × jar at 4', '1 × 10 kg at 12']);
  });

  it('is answered for each group of rows, and the answer overrides the column’s heading', async () => {
    const list = ['Name;Unit;Case;Unit price;VAT', 'Figs;jar;6;13.20;10', 'Rye;10 kg;;2.20;10', 'Tea;box;;5.50;10'];
    const answers = { 'PRICE_PER:UNIT': 'CASE', 'PRICE_PER:SACK': 'KILOGRAM', 'TAX_INCLUDED:NO': 'YES' };
    expect(await sales(list, { answers })).toEqual(['6 × jar at 2', '10 × kg at 2', '1 × box at 5']);
  });

  it('is settled separately for two tables in one file, one with unit prices and one with case prices', async () => {
    const list = ['Name;Case;Unit price', 'Figs;6;12', 'Product;Case;Case price', 'Tea;6;12'];
    const answers = Object.fromEntries((await asked(list)).map((question) => question.split('=')));
    expect(await sales(list, { ...untaxed, answers })).toEqual(['6 × piece at 12', '6 × piece at 2']);
  });
});

describe('Comparing the figures within a row of a price list', () => {
  it.each([
    ['two prices that don’t fit', 'Case;Unit price;Case price', '6;12;2', 'TWO_PRICES'],
    ['a count that stands twice', 'Size;Case;Unit price;Case price', '4x100g;4;2;8', 'SAME_COUNT'],
    ['two amounts in one row', 'Size;Case;Price', '500 g;6 kg;2', 'PACK_IN_WORDS'],
    ['a count within words', 'Unit;Case;Price', 'bottle;12 in a crate;2', 'PACK_IN_WORDS'],
  ])('raises a question instead of silently correcting %s', async (_, headings, cells, question) => {
    const list = [`Name;${headings}`, `Figs;${cells}`];
    expect(await remarks(list, untaxed)).toEqual([question, `2 WAITING ${question}`]);
  });

  it.each<[string, string, Record<string, string>, string]>([
    ['Case;Unit price;Case price', '6;12;3', { TWO_PRICES: 'CASE' }, '6 × piece at 0.5'],
    ['Case;Unit price;Case price', '6;12;3', { TWO_PRICES: 'UNIT' }, '6 × piece at 12'],
    ['Size;Case;Unit price', '4x100g;4;2', { SAME_COUNT: 'UNIT' }, '4 × 4x100g at 2'],
    ['Size;Case;Unit price', '4x100g;4;2', { SAME_COUNT: 'CASE' }, '4 × 100g at 2'],
    ['Unit;Case;Price', 'tray;24 plants;18', { 'PRICE_PER:UNIT': 'WHOLE' }, '1 × tray (24) at 18'],
    ['Unit;Case;Unit price', 'bottle;12 in a crate;2', { PACK_IN_WORDS: 'COUNT' }, '12 × bottle at 2'],
  ])(
    'resolves the conflict in the columns "%s" with the cells "%s" by the answers %j',
    async (headings, cells, answers, sale) => {
      expect(await sales([`Name;${headings}`, `Figs;${cells}`], { ...untaxed, answers })).toEqual([sale]);
    },
  );

  it('derives each article’s tax rate from its prices with and without tax', async () => {
    const list = ['Name;Price ex VAT;Price inc VAT', 'Hoe;30.00;36.00', 'Bulbs;8.00;8.40'];
    expect(await asked(list, {})).toEqual(expect.arrayContaining(['TAX_FOUND:20=20', 'TAX_FOUND:5=5']));
    expect((await taken(list, { taxRate: '0.2' })).map(({ taxRate }) => taxRate)).toEqual(['0.2', '0.05']);
    const answers = { 'TAX_FOUND:5': '20' };
    expect(await remarks(list, { answers })).toEqual(['3 TAKEN TAX_DIFFERS']);
    expect(await remarks(list, { answers: { ...answers, 'PRICE_PER:NO_UNIT': 'UNIT' }, isPreview: true })).toContain(
      'MISMATCH:PRICE',
    );
  });

  it('proposes the weight in an article’s name as its case size, if the unit price and the case price fit that weight', async () => {
    const list = ['Name;Unit price;Case price', 'Potatoes 2.5 kg;2;5'];
    expect(await asked(list, untaxed)).toContain('CASE_FROM_PRICES=YES');
    expect(await sales(list, untaxed)).toEqual(['2.5 × kg at 2']);
  });

  it('asks whether a recommended price includes tax', async () => {
    const list = ['Name;Price;VAT;RRP', 'Hoe;3;20;6'];
    expect(await asked(list)).toContain('SHOP_TAX:NO=?');
    expect(await taken(list, { answers: { 'SHOP_TAX:NO': 'YES' } })).toMatchObject([{ priceAlone: '5' }]);
  });
});

describe('A column of a price list', () => {
  it.each([
    ['seeds_per_oz', '9000'],
    ['Bulbs per pack', '25'],
    ['Per tray', '100'],
    ['Unit £', '£4.10'],
  ])('with the heading "%s" leaves the article unchanged, and is reported as unused', async (heading, cell) => {
    const list = [`Name;Price;${heading}`, `Leek;18;${cell}`];
    expect(await sales(list, untaxed)).toEqual(['1 × piece at 18']);
    expect((await read(list, untaxed)).notes).toMatchObject(
      ['UNUSED_FIGURES:C', 'UNUSED_COLUMNS'].map((code) => ({ code, values: { text: heading } })),
    );
  });

  it('is not needed for the unit or the tax rate if the person gives one value for all rows', async () => {
    const found = await taken(['Name;Price', 'Milk;1.10'], { answers: { 'ALL:unit': 'l', 'ALL:tax': '2' } });
    expect(found).toMatchObject([{ unit: 'l', taxRate: '0.02' }]);
  });

  it.each([
    [
      [
        'No.;Product;Description;Size;Case;Price;Price from 12;Note',
        '1;Figs;Sweet;1 kg;6;4;3;sold out',
        '2;Tea;Green;1 kg;6;5;4;',
      ],
    ],
    [['Code;Name;Price ex VAT;Price inc VAT;RRP', '1;Hoe;30.00;36.00;50', '2;Rake;10.00;12.00;20']],
    [['Item;Name;Case;Unit price;Price', 'A1;Figs;6;2;12', 'A2;Tea;4;2;8']],
  ])('gives the same rows whether its meaning was detected or confirmed by a person: %j', async (list) => {
    const found = await read(list, untaxed);
    const confirmed = await read(list, { ...untaxed, columns: found.columns });
    expect(found.rows.map(({ status }) => status)).toEqual(['TAKEN', 'TAKEN']);
    expect([confirmed.rows, confirmed.questions]).toEqual([found.rows, found.questions]);
  });

  it('has its unit codes spelt out in words', async () => {
    const list = ['Name;Unit;Price', 'Rice;KGM;2', 'Juice;XBO;3'];
    expect(await sales(list, untaxed)).toEqual(['1 × kg at 2', '1 × bottle at 3']);
  });
});

describe('A figure after a slash in a price cell', () => {
  it.each([
    ['Price', '67/70'],
    ['Price', '90 / 100'],
    ['Case price', '€ 6,50/7'],
    ['Price;Shop price', '5;6/7'],
  ])(
    'raises the question whether it is a second price or a quantity, for the columns "%s" with the cells "%s"',
    async (headings, cells) => {
      const list = [`Name;${headings}`, `Tile;${cells}`];
      expect(await asked(list)).toContain('SLASH_IN_PRICE=?');
      const answers = { ...netPerPiece, SLASH_IN_PRICE: 'PRICES' };
      expect(await remarks(list, { ...inPreview, answers })).toEqual(['2 WRONG NOT_A_FIGURE']);
    },
  );

  it('is taken for a second price if it has decimals, so that the row is refused as NOT_A_FIGURE', async () => {
    expect(await remarks(['Name;Price', 'Tile;6,50/7,20'], untaxed)).toEqual(['2 WRONG NOT_A_FIGURE']);
  });

  it('is read as a quantity in "12.50/100", but in "3/12" only if the person says so', async () => {
    expect(await sales(['Name;Price', 'Screw;12.50/100'], untaxed)).toEqual(['1 × piece at 0.125']);
    const list = ['Name;Price', 'Egg;3/12'];
    expect(await remarks(list, untaxed)).toContain('SLASH_IN_PRICE');
    expect(await sales(list, { ...untaxed, answers: { SLASH_IN_PRICE: 'PER' } })).toEqual(['1 × piece at 0.25']);
  });
});

test('A size that looks like a pack, such as "600 X 1200", is kept as one unit if the person says so', async () => {
  const list = ['Name;Unit;Price', 'Tile;600 X 1200 matt;62'];
  const answers = { PRICE_PER: 'WRITTEN' };
  expect(await sales(list, { ...untaxed, answers })).toEqual(['1 × 600 x 1200 matt at 62']);
});

test('A price with a foreign currency is refused as NOT_OWN_CURRENCY, and a price with other text as NOT_A_FIGURE', async () => {
  const list = ['Name;Price', 'Tile;5 BOX', 'Glue;5 USD', 'Sand;€ 6*', 'Lime;$ 6', 'Clay;4'];
  expect(await remarks(list, untaxed)).toEqual([
    '2 WRONG NOT_A_FIGURE',
    '3 WRONG NOT_OWN_CURRENCY',
    '4 WRONG NOT_A_FIGURE',
    '5 WRONG NOT_OWN_CURRENCY',
  ]);
});
