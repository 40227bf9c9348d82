import { articles, remarks, taken, untaxed } from './reading.fixture';

it.each([
  ['Name;Description', 'Oats;Finely rolled'],
  ['Product description;Product name', 'Finely rolled;Oats'],
  ['Bezeichnung;Bezeichnung 2', 'Oats;fein'],
  ['Name;VAT code', 'Oats;R'],
])(
  'A price list with the columns "%s" gives the article’s code and name without a question',
  async (headings, cells) => {
    const list = [`Code;${headings};Price`, `A1;${cells};2.10`];
    expect(await articles(list, untaxed)).toMatchObject([{ code: 'A1', name: 'Oats' }]);
  },
);

it('The person is asked which column has the articles’ names if the column "Name" contains codes', async () => {
  expect(await remarks(['Name;Description;Price', 'OAT-500;Oats;2.10'], { ...untaxed, isPreview: true })).toEqual([
    'COLUMN:name',
  ]);
});

it.each([
  ['Bottles per crate', 'bottle', '6'],
  ['Bottles per crate', '750 ml', '6'],
  ['Bouteilles par carton', 'bouteille', '6'],
  ['Jars per case', 'jar', '6'],
  ['Bottles per crate', 'crate', '1'],
  ['Seeds per pack', 'packet', '1'],
])(
  'A 6 in the price list’s column "%s" beside the unit "%s" gives a case size of %s',
  async (heading, unit, caseSize) => {
    expect(await articles([`Name;Unit;Price;${heading}`, `Oil;${unit};2.10;6`], untaxed)).toMatchObject([{ caseSize }]);
  },
);

it.each([
  ['Shipping weight (kg)', { weight: '2', step: '1' }],
  ['Minimum order step', { weight: undefined, step: '2' }],
  ['Weight of a crate (kg)', { weight: undefined, step: '1' }],
])('A 2 in the column "%s" gives an article with %j', async (heading, expected) => {
  const [article] = await articles([`Name;Unit;Price;${heading}`, 'Oil;bottle;2.10;2'], untaxed);
  expect({ weight: article?.weight, step: article?.step }).toEqual(expected);
});

it.each([
  ['Price', {}, ['0.119', undefined]],
  ['Price', { DEPOSIT_TAX: 'AS_GOODS' }, ['0.119', '0.19']],
  ['Price incl. VAT', { DEPOSIT_TAX: 'AS_GOODS' }, ['0.1', '0.19']],
])(
  'A deposit beside the price column "%s", with the answers %j, gets the amount and tax rate %j',
  async (heading, answers, expected) => {
    const [article] = await articles([`Name;${heading};Deposit;VAT`, 'Juice;2.38;0.119;19'], { answers });
    expect([article?.deposit, article?.depositTaxRate]).toEqual(expected);
  },
);

it.each([
  ['BRL', []],
  ['EUR', ['PRICES_IN_OTHER_CURRENCY']],
])(
  'A list with prices in R$, for an association whose currency is %s, gets the remarks %j',
  async (currency, expected) => {
    expect(await remarks(['Name;Price R$', 'Rice;2.10'], { ...untaxed, currency })).toEqual(expected);
  },
);

describe('A price list’s status column with the values 0 and 1', () => {
  const list = ['Name;Price;Status', 'Rice;2.10;1', 'Oats;1.20;0'];

  it('raises the question in the preview which value means that an article is offered', async () => {
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('STATUS_OFFERED');
  });

  it.each([
    [{}, ['Rice']],
    [{ STATUS_OFFERED: '0' }, ['Oats']],
    [{ STATUS_OFFERED: 'BOTH' }, ['Rice', 'Oats']],
  ])('selects, with the answers %j, the articles %j for import', async (answers, names) => {
    expect((await taken(list, { ...untaxed, answers })).map(({ name }) => name)).toEqual(names);
  });
});

it('The person is asked about the levels of a price list’s sections if the preview can’t show all the sections', async () => {
  const groups = Array.from({ length: 60 }, (_, at) => [`Fruit of valley ${at};`, 'Early;', `Apple ${at};2.10`]);
  expect(await remarks(['Name;Price', ...groups.flat()], { ...untaxed, isPreview: true })).toContain('LEVELS');
});
