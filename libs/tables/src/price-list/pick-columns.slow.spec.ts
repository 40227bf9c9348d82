import { readListHeadings } from '@jointly/languages';
import { articles, read, remarks, taken, untaxed } from './reading.fixture';

const listHeadings = (wanted: string) =>
  readListHeadings('prices').flatMap(({ meaning, text }) => (meaning === wanted ? text : []));
const oats = (headings: string, cells: string) => [`Name;Unit;Unit price;${headings}`, `Oats;jar;2.50;${cells}`];

describe('A program’s price list with two columns for one meaning', () => {
  it.each([
    ['code', 'Code', 'A1;S7', { code: 'A1' }],
    ['number', 'No', 'A1;S7', { code: 'A1' }],
    ['name', 'Nom', 'Avoine;Hafer', { name: 'Oats' }],
    ['section', 'Category', 'Grain;Dry food', { section: 'Grain' }],
    ['step', 'Step', '1;2', { step: '1' }],
    ['weight', 'Weight (kg)', '1;1.0', { weight: '1' }],
    ['tax', 'VAT', '7%;7', { taxRate: '0.07' }],
    ['pack', 'Pack', '6;6 pcs', { caseSize: '6' }],
    ['currency', 'Currency', 'EUR;€', { name: 'Oats' }],
  ])('is read without a question beside each heading for %s', async (meaning, first, cells, expected) => {
    expect.hasAssertions();
    for (const second of listHeadings(meaning))
      expect([second, await taken(oats(`${first};${second}`, cells), untaxed)]).toMatchObject([second, [expected]]);
  });

  it('follows the answers of a program that expects the questions', async () => {
    const list = oats('Code;SKU;Category;Group', 'A1;S7;Grain;Dry food');
    const answers = { 'COLUMN:code': 'E', 'COLUMN:section': 'G' };
    expect(await articles(list, { ...untaxed, answers })).toMatchObject([{ code: 'S7', section: 'Dry food' }]);
  });

  it('takes the second column where the first is empty', async () => {
    const list = [...oats('Category;Group', 'Grain;Dry food'), 'Salt;jar;1.00;;Spices'];
    expect(await articles(list, untaxed)).toMatchObject([{ section: 'Grain' }, { section: 'Spices' }]);
  });

  it('tells the price of a case from that of a unit by the figures', async () => {
    const list = ['Name;Case;Cost;Price', 'Oats;6;15.00;2.50'];
    expect(await articles(list, untaxed)).toMatchObject([{ caseSize: '6', tiers: [{ price: '2.5' }] }]);
  });

  it.each([
    ['VAT;Tax', '7%;19%', 'tax'],
    ['Pack;Case size', '6;12', 'pack'],
    ['UOM', 'kg', 'unit'],
    ['Deposit;Pfand', '0.10;1.50', 'deposit'],
    ['Currency;Devise', 'EUR;USD', 'currency'],
  ])('gets a question if %s disagree about money', async (headings, cells, meaning) => {
    expect(await remarks(oats(headings, cells), untaxed)).toEqual([`COLUMN:${meaning}`]);
  });
});

it('A program’s price list has its codes below "Catalogue no", unless the last list had others', async () => {
  const list = oats('Catalogue no', 'A-17');
  const earlier = [{ code: 'Oats jar', name: 'Oats', unit: 'jar' }];
  expect(await articles(list, untaxed)).toMatchObject([{ code: 'A-17' }]);
  expect(await articles(list, { ...untaxed, earlier })).toMatchObject(earlier);
});

describe('Beside a description, the product', () => {
  it.each([
    'Product;Description',
    'Produit;Description',
    'Producto;Descripción',
    'Produkt;Beschreibung',
    'Product;Omschrijving',
    'Produto;Descrição',
    'Prodotto;Descrizione',
  ])('is the name below %s, in any order', async (headings) => {
    for (const name of ['Oats', 'OATS', 'ROLLED OATS', 'ጤፍ']) {
      const list = [`${headings};Price`, `${name};Grown nearby;2.50`];
      for (const lines of [list, list.map((line) => line.split(';').reverse().join(';'))]) {
        expect(await articles(lines, untaxed)).toMatchObject([{ name }]);
        const { columns } = await read(lines, { isPreview: true });
        expect(columns.filter(({ meaning }) => meaning === 'name')).toMatchObject([{ examples: [name] }]);
      }
    }
  });

  it.each([true, false])('stays the code too if it was in the last list (preview: %s)', async (isPreview) => {
    const list = ['Product;Omschrijving;Unit;Net price', 'Haver;Uit de streek;jar;2.50'];
    const earlier = [{ code: 'Haver', name: 'Uit de streek', unit: 'jar' }];
    expect(await articles(list, { ...untaxed, earlier, isPreview })).toMatchObject([{ code: 'Haver', name: 'Haver' }]);
  });

  it.each(['OAT500', 'OAT-F', 'OAT'])('stays the code if it is %s', async (code) => {
    const list = ['Product;Description;Price', `${code};Rolled oats;2.50`];
    expect(await articles(list, untaxed)).toMatchObject([{ code, name: 'Rolled oats' }]);
  });
});
