import { articles, remarks, taken, untaxed } from './reading.fixture';

it.each([
  ['Name;Description', 'Oats;Finely rolled'],
  ['Product description;Product name', 'Finely rolled;Oats'],
  ['Bezeichnung;Bezeichnung 2', 'Oats;fein'],
  ['Name;VAT code', 'Oats;R'],
])('A list with the columns "%s" needs no question', async (headings, cells) => {
  const list = [`Code;${headings};Price`, `A1;${cells};2.10`];
  expect(await articles(list, untaxed)).toMatchObject([{ code: 'A1', name: 'Oats' }]);
});

it('The person is asked for the names if the column "Name" has codes', async () => {
  expect(await remarks(['Name;Description;Price', 'OAT-500;Oats;2.10'], untaxed)).toEqual(['COLUMN:name']);
});

it.each([
  ['Bottles per crate', 'bottle', '6'],
  ['Bottles per crate', '750 ml', '6'],
  ['Bouteilles par carton', 'bouteille', '6'],
  ['Jars per case', 'jar', '6'],
  ['Bottles per crate', 'crate', '1'],
  ['Seeds per pack', 'packet', '1'],
])('A 6 below "%s" beside the unit "%s" gives a case of %s', async (heading, unit, caseSize) => {
  expect(await articles([`Name;Unit;Price;${heading}`, `Oil;${unit};2.10;6`], untaxed)).toMatchObject([{ caseSize }]);
});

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
])('A deposit beside "%s" with the answers %j has the amount and rate %j', async (heading, answers, expected) => {
  const [article] = await articles([`Name;${heading};Deposit;VAT`, 'Juice;2.38;0.119;19'], { answers });
  expect([article?.deposit, article?.depositTaxRate]).toEqual(expected);
});

it.each([
  ['BRL', []],
  ['EUR', ['PRICES_IN_OTHER_CURRENCY']],
])('Prices in R$ for an association that counts in %s give %j', async (currency, expected) => {
  expect(await remarks(['Name;Price R$', 'Rice;2.10'], { ...untaxed, currency })).toEqual(expected);
});

describe('A status of 0 or 1', () => {
  const list = ['Name;Price;Status', 'Rice;2.10;1', 'Oats;1.20;0'];

  it('is asked about in the preview', async () => {
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('STATUS_OFFERED');
  });

  it.each([
    [{}, ['Rice']],
    [{ STATUS_OFFERED: '0' }, ['Oats']],
    [{ STATUS_OFFERED: 'BOTH' }, ['Rice', 'Oats']],
  ])('offers, with the answers %j, the articles %j', async (answers, names) => {
    expect((await taken(list, { ...untaxed, answers })).map(({ name }) => name)).toEqual(names);
  });
});

it('Several levels of sections are not proposed if the preview can’t show all of them', async () => {
  const groups = Array.from({ length: 60 }, (_, at) => [`Fruit of valley ${at};`, 'Early;', `Apple ${at};2.10`]);
  expect(await remarks(['Name;Price', ...groups.flat()], { ...untaxed, isPreview: true })).toContain('LEVELS');
});
