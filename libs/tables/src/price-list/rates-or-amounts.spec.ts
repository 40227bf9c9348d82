import { importOnPage, read, readOnPage, untaxed } from './reading.fixture';

describe('Whether a column has rates or amounts', () => {
  const withTax = (heading: string) => [`Name;Unit;Net price;${heading}`, 'Saffron;jar;50;5'];

  it.each([
    ['VAT', 'TAX_FIGURES:RATES'],
    ['VAT (€)', 'TAX_FIGURES:AMOUNTS'],
  ])('is only proposed by "%s"', async (heading, code) => {
    const list = withTax(heading);
    expect((await readOnPage(list)).rows[0]?.asked).toContain(code);
    expect(await importOnPage(list, { answers: { [code]: 'RATES' } })).toMatchObject([{ taxRate: '0.05' }]);
    expect(await importOnPage(list, { answers: { [code]: 'AMOUNTS' } })).toMatchObject([{ taxRate: '0.1' }]);
    expect((await read(list)).questions.map((question) => question.code)).not.toContain(code);
  });

  it('takes an amount of tax out of a price that the person says includes it', async () => {
    const answers = { 'TAX_INCLUDED:NO': 'YES', 'TAX_FIGURES:RATES': 'AMOUNTS' };
    expect(await importOnPage(['Name;Unit;Price;VAT', 'Saffron;jar;55;5'], { answers })).toMatchObject([
      { taxRate: '0.1', tiers: [{ price: '50' }] },
    ]);
  });

  it.each([
    ['Discount (€)', '2', {}, ['18', '14']],
    ['Discount', '2.00 €', {}, ['18', '14']],
    ['Discount', '2', { 'DISCOUNT_FIGURES:RATES': 'AMOUNTS' }, ['18', '14']],
    ['Discount (€)', '2', { 'DISCOUNT_FIGURES:AMOUNTS': 'RATES' }, ['19.6', '15.68']],
  ])('decides how "%s" with %s and the answers %j is taken off', async (heading, discount, answers, expected) => {
    const list = [`Name;Unit;Price;Price from 10;${heading}`, `Saffron;jar;20;16;${discount}`];
    const [article] = await importOnPage(list, { ...untaxed, answers: { ...answers, DISCOUNT: 'TAKE_OFF' } });
    expect(article?.tiers.map(({ price }) => price)).toEqual(expected);
  });

  it.each(['20', '17'])('refuses an amount of %s that leaves nothing of a price', async (discount) => {
    const list = ['Name;Unit;Price;Price from 10;Discount (€)', `Saffron;jar;20;16;${discount}`];
    const answers = { DISCOUNT: 'TAKE_OFF', 'DISCOUNT_FIGURES:RATES': 'AMOUNTS' };
    expect((await readOnPage(list, { ...untaxed, answers })).rows).toMatchObject([{ status: 'WRONG' }]);
  });
});
