import { workbook } from '../workbook.fixture';
import { readPriceList, type PriceListOptions } from './read';

const read = (rows: readonly string[], options: Partial<PriceListOptions> = {}) =>
  readPriceList(rows.join('\n'), { currency: 'EUR', ...options });
const articles = async (...list: Parameters<typeof read>) => {
  const { articles, problems } = await read(...list);
  expect(problems).toEqual([]);
  return articles.map(({ article }) => article);
};
const problems = async (...list: Parameters<typeof read>) =>
  (await read(...list)).problems.map(({ row, reason, text }) => [row, reason, text]);
const listPrice = (price: string) => ({ tiers: [{ from: '0', price }] });

describe('reading a price list', () => {
  it('finds the articles below a title, under their sections, with prices in a currency', async () => {
    const list = [
      'Moulin du Nord;;;;;;',
      'Tarif 2027;;;;;;',
      'Réf.;Désignation;Unité;Colisage;Prix HT;TVA;Prix public',
      'Farines;;;;;;',
      'F1;Farine blanche;sac 25 kg;4;1 021,50 €;5,5 %;1 200,00 €',
      ';;;;;;',
      'Crèmerie;;;;;;',
      'C7;Tomme;kg;2,5;9,990;5,5;',
    ];
    const sizes = (unit: string, unitDecimals: number, step: string, caseSize: string) => ({
      unit,
      unitDecimals,
      step,
      caseSize,
    });
    expect(await articles(list)).toEqual([
      {
        code: 'F1',
        name: 'Farine blanche',
        section: 'Farines',
        ...sizes('sac 25 kg', 0, '1', '4'),
        weight: '25',
        taxRate: '0.055',
        ...listPrice('1021.5'),
        priceAlone: '1200',
      },
      {
        code: 'C7',
        name: 'Tomme',
        section: 'Crèmerie',
        ...sizes('kg', 3, '2.5', '2.5'),
        weight: '1',
        taxRate: '0.055',
        ...listPrice('9.99'),
      },
    ]);
  });

  it.each([
    ['Unit\tUnit price', '6 x 1 l\t4.00', { unit: '1 l', caseSize: '6', ...listPrice('4') }],
    ['Unit\tCase price', '6 x 1 l\t24.00', { unit: '1 l', caseSize: '6', ...listPrice('4') }],
    ['Unit\tPrice', '12 x 500 g\t€18.00/case', { unit: '500 g', caseSize: '12', weight: '0.5', ...listPrice('1.5') }],
    ['Unit\tPrice', '25 kg\t0.80 €/kg', { unit: 'kg', unitDecimals: 3, caseSize: '25', ...listPrice('0.8') }],
    ['Unit\tPrice', 'Pack of 20\t4.70', { unit: 'Pack of 20', caseSize: '1', ...listPrice('4.7') }],
    ['Unit\tPack\tPrice', 'bag\t25 kg\t20.00', { unit: 'bag 25 kg', caseSize: '1', weight: '25' }],
    ['Unit\tPack\tPrice', 'bottle\tcase of 12\t2.00', { unit: 'bottle', caseSize: '12' }],
    ['Price excl. VAT\tPrice incl. VAT', '4.00\t4.84', listPrice('4')],
    ['Price\tPrice from 12', '4.00\t3.80', { tiers: [{ price: '4' }, { from: '12', price: '3.8' }] }],
    ['Price\tFrom\tPrice 2', '4.00\t12\t3.80', { tiers: [{ price: '4' }, { from: '12', price: '3.8' }] }],
  ])('reads the columns "%s" with the cells "%s"', async (headings, cells, article) => {
    expect(await articles([`Code\tName\t${headings}`, `O1\tOil\t${cells}`], { taxRate: '0' })).toMatchObject([article]);
  });

  it('reads every sheet of a workbook that has prices, and takes its numbers exactly', async () => {
    const cell = (value: string | number) =>
      typeof value === 'number' ? `<c><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`;
    const sheet = (...rows: (string | number)[][]) =>
      rows
        .map(
          (cells, at) =>
            `<row r="${at + 1}">${cells.map((value, column) => cell(value).replace('<c', `<c r="${'ABCDE'[column]}${at + 1}"`)).join('')}</row>`,
        )
        .join('');
    const headings = ['No.', 'Code', 'Name', 'Price (€)', 'VAT'];
    const file = workbook([
      sheet(['Our terms']),
      sheet(headings, [1, 1007, 'Oil', 4.125, 0.06]),
      sheet(headings, [1, 'S1', 'Salt', 0, 21]),
    ]);
    expect(await readPriceList(file, { currency: 'EUR' })).toMatchObject({
      articles: [
        { row: '2 (Sheet 2)', article: { code: '1007', section: 'Sheet 2', taxRate: '0.06', ...listPrice('4.125') } },
      ],
      problems: [{ row: '2 (Sheet 3)', reason: 'UNREADABLE', column: 'Price (€)' }],
    });
  });

  it.each(['#DIV/0!', 'NaN', '１２', '6 or 12'])(
    'reports the case size "%s" as unreadable, instead of assuming one piece',
    async (pack) => {
      expect(await problems(['Name;Unit;Case;Price', `Oil;bottle;${pack};4.00`], { taxRate: '0' })).toEqual([
        ['2', 'UNREADABLE', pack],
      ]);
    },
  );

  it('asks for a missing decimal mark, price basis or tax rate, and uses the answers', async () => {
    const list = ['Name;Unit;Price', 'Oil;6 x 1 l;1,200'];
    const answers = { taxRate: '0.16', decimalMark: '.', pricePer: 'CASE' } as const;
    expect(await problems(list)).toEqual([['2', 'DECIMAL_MARK', '1,200']]);
    expect(await problems(list, { ...answers, pricePer: undefined })).toEqual([['2', 'PRICE_PER', '6 x 1 l']]);
    expect(await problems(list, { ...answers, taxRate: undefined })).toEqual([['2', 'TAX_RATE', '']]);
    expect(await articles(list, answers)).toMatchObject([
      { code: 'Oil 6 x 1 l', taxRate: '0.16', ...listPrice('200') },
    ]);
  });

  it('names every row that is wrong, as a spreadsheet numbers it', async () => {
    const list = [
      'Code,Name,Price,VAT',
      'A,Oil,0,6',
      'B,Salt,on request,6',
      'C,Tea,,6',
      'D,Rice,$2.00,6',
      'E,Soap,2.00,60',
      'F,,2.00,6',
    ];
    expect(await problems(list)).toEqual([
      ['2', 'UNREADABLE', '0'],
      ['3', 'UNREADABLE', 'on request'],
      ['4', 'EMPTY', ''],
      ['5', 'UNREADABLE', '$2.00'],
      ['6', 'UNREADABLE', '60'],
      ['7', 'EMPTY', ''],
    ]);
  });

  it.each([
    ['Name,Price incl. VAT', 'PRICES_WITH_TAX'],
    ['Name,Price 2026,Price 2027', 'SEVERAL_PRICES'],
    ['Name,Price (USD)', 'OTHER_PRICES'],
    ['Name,Price per 100 g', 'OTHER_PRICES'],
    ['Name,Village', 'NO_PRICES'],
  ])('reads nothing under the headings "%s"', async (headings, reason) => {
    expect(await problems([headings, 'Oil,4,5'])).toEqual([['1', reason, expect.any(String)]]);
  });
});

it('reads a price list with the columns and the cells that a person chose', async () => {
  const text = 'Bidhaa;Kipimo;Bei\nSalt;kg;1.50\nSoap;piece;two';
  const columns = ['name', 'unit', 'price'].map((meaning, index) => ({ column: 'ABC'[index]!, meaning }));
  const options = { currency: 'EUR', taxRate: '0' };
  expect((await readPriceList(text, options)).problems).toMatchObject([{ reason: 'NO_PRICES' }]);
  const { articles } = await readPriceList(text, options, { columns, cells: [{ cell: 'C3', text: '2' }] });
  expect(articles.map(({ article }) => `${article.name} ${article.tiers[0]!.price}`)).toEqual(['Salt 1.5', 'Soap 2']);
});
