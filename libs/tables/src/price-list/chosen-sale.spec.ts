import type { ListedArticle } from './meanings';
import { importOnPage, readOnPage, remarks, taken, toAnswers, untaxed } from './reading.fixture';

const describeSale = ({ caseSize, unit, tiers }: ListedArticle) => `${caseSize} x ${unit} at ${tiers[0]?.price}`;

const toOptions = (answers: Record<string, string>) => ({ ...untaxed, answers: { STEP: 'WHOLE', ...answers } });

const importSales = async (list: string[], answers: Record<string, string>) =>
  (await importOnPage(list, toOptions(answers))).map(describeSale);

const listOpen = async (list: string[], answers: Record<string, string> = {}) =>
  (await readOnPage(list, toOptions(answers))).open.map(({ code }) => code);

describe('A choice for a group of rows', () => {
  const list = ['Name;Price;Weighed', 'Mustard;2;0', 'Bacon;15;1', 'Soap;3;0', 'Brie;12;1'];

  it('is offered if an unused column could say how the goods are sold', async () => {
    expect(await listOpen(list)).toContain('GROUP_BY');
    expect(await listOpen(list, { GROUP_BY: 'C' })).toEqual(['GROUP:C:0', 'GROUP:C:1']);
    expect(await listOpen(list, { 'ALL:unit': 'piece' })).toEqual([]);
    expect(await remarks(list, untaxed)).toEqual([]);
  });

  it.each([{}, { 'ALL:unit': 'kg' }, { 'ALL:unit': 'piece' }])('counts beside the answers %j', async (typed) => {
    const answers = { ...typed, GROUP_BY: 'C', 'GROUP:C:0': 'UNIT', 'GROUP:C:1': 'KILOGRAM' };
    const sales = await importSales(list, answers);
    expect(sales).toEqual(['1 x piece at 2', '1 x kg at 15', '1 x piece at 3', '1 x kg at 12']);
  });

  it.each([
    ['KILOGRAM', 'Unit;Price|Brie;piece;12', '1 x kg at 12'],
    ['KILOGRAM', 'Unit;Price|Jam;500 g;12', '1 x 500 g at 6'],
    ['KILOGRAM', 'Price each|Rice 25 kg;2', '25 x kg at 2'],
    ['KILOGRAM', 'Weight (g);Price|Brie;800;12', '0.8 x kg at 12'],
    ['LITRE', 'Price per kg|Vinegar;3', '1 x l at 3'],
    ['UNIT', 'Unit;Price|Rice;kg;2', '1 x kg at 2'],
    ['UNIT', 'Unit;Price|Jam;500 g;4/kg', '1 x 500 g at 4'],
    ['UNIT', 'Case;Case price|Jam;6;4', '6 x piece at 4'],
    ['CASE', 'Case;Unit price|Jam;6;12', '6 x piece at 2'],
  ])('%s outweighs "%s", and nothing else is asked about the price', async (choice, text, sale) => {
    const rows = `Name;${text}`.split('|');
    expect(await importSales(rows, { 'ROW_IS:2': choice })).toEqual([sale]);
    const { questions } = await readOnPage(rows, toOptions({ 'ROW_IS:2': choice }));
    expect(questions.filter(({ code }) => code.startsWith('PRICE_PER'))).toEqual([]);
  });
});

describe('A choice for a group leaves alone', () => {
  const groups = { GROUP_BY: 'F', 'GROUP:F:no': 'UNIT', 'GROUP:F:yes': 'KILOGRAM' };

  it('a row that has only the price of its case', async () => {
    const list = ['Name;Unit;Pack;Price;Case price;W', 'Honey;jar;6;5;30;no', 'Jam;jar;6;;24;no', 'Brie;kg;4;;40;yes'];
    expect(await importSales(list, groups)).toEqual(['6 x jar at 5', '6 x jar at 4', '4 x kg at 10']);
  });

  it('the headings of sections, although their cells are empty', async () => {
    const list = ['Name;Unit;Price;W', 'FRUIT;;;', 'Fig;kg;2;x', 'Pear;kg;2;', 'WINE;;;', 'Red;bottle;6;x'];
    const articles = await importOnPage(list, toOptions({ GROUP_BY: 'D', 'GROUP:D:': 'LEAVE_OUT' }));
    expect(articles.map(({ name, section }) => `${section} ${name}`)).toEqual(['FRUIT Fig', 'WINE Red']);
  });

  it('no size in a name, but warns of it', async () => {
    const answers = { GROUP_BY: 'C', 'GROUP:C:a': 'KILOGRAM', 'GROUP:C:b': 'UNIT' };
    const { rows } = await readOnPage(['Name;Price;W', 'Kale;2;a', 'Oil 5 l;20;a', 'Jam 1 kg;3;b'], toOptions(answers));
    expect(rows.map((row) => row.remarks.map(({ code }) => code))).toEqual([[], ['SIZE_IN_NAME'], []]);
  });
});

it('An unknown choice for a row is asked again', async () => {
  expect(await listOpen(['Name;Unit;Price', 'Kale;kg;2'], { 'ROW_IS:2': 'KG' })).toEqual(['ROW_IS:2']);
});

describe('A size in the name of a row without a unit', () => {
  const code = 'PRICE_PER:SIZE_IN_NAME';
  const withHeading = (heading: string) => [`Name;${heading}`, 'Beets;2', 'Cider no. 7 (3 l);9', 'Honey 500g;8'];
  const list = withHeading('Price');

  it.each([
    ['Price', { 'PRICE_PER:NO_UNIT': 'KILOGRAM' }],
    ['Price', { 'ALL:unit': 'kg' }],
    ['Price per kg', {}],
  ])('has its own question below "%s" and after the answers %j', async (heading, answers) => {
    const importWith = (answer: string) => importSales(withHeading(heading), { ...answers, [code]: answer });
    expect(await listOpen(withHeading(heading), answers)).toEqual([code]);
    expect(await importWith('UNIT')).toEqual(['1 x kg at 2', '1 x piece at 9', '1 x piece at 8']);
    expect(await importWith('KILOGRAM')).toEqual(['1 x kg at 2', '3 x l at 9', '1 x 500g at 4']);
    expect(await importWith('AS_OTHERS')).toEqual(['1 x kg at 2', '1 x kg at 9', '1 x kg at 8']);
  });

  it.each(['Ale 6 x 0,5 l', 'Rye 1/2 kg', 'Goose 4-5 kg', 'Tea 50gx12', 'Oats, 25-kg sack'])(
    'is found in "%s"',
    async (name) => expect(await listOpen(['Name;Price', `${name};2.50`])).toEqual([code]),
  );

  it.each(['Name;Price|Pot 12 cm;2', 'Name;Price|6 large eggs;2', 'Name;Unit;Price|Cider 3 l;box;2'])(
    'is not asked about in "%s"',
    async (text) => expect(await listOpen(text.split('|'))).not.toContain(code),
  );

  it('is asked about beside a case only if the row would be sold by a measure', async () => {
    const cases = ['Name;Case;Unit price', 'Cider 3 l;4;9'];
    expect(await listOpen(cases)).toEqual([]);
    expect(await listOpen(cases, { 'ALL:unit': 'kg' })).toEqual([code]);
    expect(await importSales(cases, { 'ALL:unit': 'kg', [code]: 'UNIT' })).toEqual(['4 x piece at 9']);
  });

  it.each([
    [{ 'PRICE_PER:NO_UNIT': 'UNIT' }, 'UNIT', []],
    [{ 'PRICE_PER:NO_UNIT': 'KILOGRAM' }, 'AS_OTHERS', ['SIZE_IN_NAME']],
  ])('changes no article of a layout that was remembered with %j', async (earlier, answer, remarkCodes) => {
    const { layout = '' } = await readOnPage(list);
    const remembered = [{ layout, answers: toAnswers(earlier) }];
    const { questions, rows } = await readOnPage(list, toOptions({}), remembered);
    expect(questions).toContainEqual(expect.objectContaining({ code, answer }));
    expect(rows[1]?.remarks.map((remark) => remark.code)).toEqual(remarkCodes);
    expect(await importOnPage(list, toOptions({}), remembered)).toEqual(await taken(list, toOptions(earlier)));
  });

  it('explains the price of a case, even among other figures', async () => {
    const cases = ['Name;Unit price;Case price', 'Melon, 1 pc of 4 kg;2;8', 'Dark ale 6 x 1 l;2;12'];
    expect(await importSales(cases, {})).toEqual(['4 x kg at 2', '6 x piece at 2']);
  });
});

describe('A value that is typed for all rows', () => {
  it('fills only the empty cells of the column for units, and changes no code', async () => {
    const list = ['Name;Unit;Price', 'Roots;;', 'Beets;;2', 'Chives;bunch;1'];
    expect(await importOnPage(list, toOptions({ 'ALL:unit': 'kg' }))).toMatchObject([
      { code: 'Beets', unit: 'kg', section: 'Roots' },
      { code: 'Chives bunch', unit: 'bunch' },
    ]);
  });

  it('leaves the units below an unknown heading as they are', async () => {
    const list = ['Name;Zzz;Price', 'Beets;;2', 'Jam;500 g;1'];
    expect(await importSales(list, { 'ALL:unit': 'kg' })).toEqual(['1 x kg at 2', '1 x 500 g at 1']);
  });

  it.each([
    ['VAT', '20'],
    ['VAT (€)', '0.80'],
  ])('fills only the empty cells below "%s", as a rate', async (heading, tax) => {
    const list = [`Name;Unit;Net price;${heading}`, 'Jam;jar;2;', `Soap;bar;4;${tax}`];
    const listed = await importOnPage(list, { answers: { 'ALL:tax': '7' } });
    expect(listed.map(({ taxRate }) => taxRate)).toEqual(['0.07', '0.2']);
  });
});
