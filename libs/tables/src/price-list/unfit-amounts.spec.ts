import { netPerPiece, remarks, taken, untaxed } from './reading.fixture';

describe('A column of amounts in a price list', () => {
  const takeOff = { ...untaxed, answers: { DISCOUNT: 'TAKE_OFF' } };

  it.each([
    ['Oil;2.00;7', 'Tea;3.00;19', ['0.07', '0.19']],
    ['Oil;2.00;5.5', 'Tea;3.00;20\nPump;100;20\nHose;200;10', ['0.055', '0.2', '0.2', '0.1']],
    ['Oil;2.00;7', 'Tea;50;7\nRice;100;19', ['0.07', '0.07', '0.19']],
    ['Cheese;50.00;7', 'Ham;40.00;7\nOil;35.00;7', ['0.07', '0.07', '0.07']],
    ['Cheese;70.00;7', 'Oil;35.00;7', ['0.07', '0.07']],
    ['Cheese;51.30;7', 'Ham;84.90;7\nPan;120;19\nPot;99;19', ['0.07', '0.07', '0.19', '0.19']],
    ['Oil;2.00;19', 'Tea;3.00;19\nTotal;5.00;38', ['0.19', '0.19']],
    ['Oil;2.00;7 %', 'Tea;3.00;19', ['0.07', '0.19']],
  ])('has rates after all if its figures can’t be amounts: %s, %s', async (oil, tea, rates) => {
    expect((await taken(['Name;Price;VAT (€)', oil, tea])).map(({ taxRate }) => taxRate)).toEqual(rates);
  });

  it.each([
    ['one typing error', ['Oil;100;20', 'Tea;50;10', 'Jam;2;4']],
    ['one typing error in two rows', ['Oil;100;20', 'Jam;2;4']],
    ['amounts that are rounded to whole units', ['Pump;104;20', 'Hose;63;12', 'Can;37;7']],
    ['one rounded amount beside two prices', ['Pump;104;20', 'Hose;106;20']],
    ['small amounts that are rounded up', ['Pump;104;20', 'Cup;3;1', 'Lid;3.20;1']],
    ['articles without a price', ['Pump;104;20', 'Sample;0;5', 'Gift;0;5']],
    ['the tax of a whole case', ['Oil;2.00;1.68', 'Tea;3.00;2.52']],
    ['figures below 1', ['Oil;24.00;0.14', 'Tea;0.20;0.19']],
  ])('is not taken for rates because of %s', async (_, rows) => {
    expect(await remarks(['Name;Price;VAT (€)', ...rows])).toContainEqual(expect.stringMatching(/WRONG NOT_A_RATE$/));
  });

  it('keeps its amounts of tax if two of many are equal by chance', async () => {
    const articles = await taken(['Name;Price;VAT (€)', 'Oil;70;7', 'Pan;35;7', 'Pot;100;20', 'Tea;50;5']);
    expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.1', '0.2', '0.2', '0.1']);
  });

  it('has only the row with a typing error refused', async () => {
    const list = ['Name;Price;VAT (€)', 'Oil;2.00;0.14', 'Tea;3.00;57', 'Jam;4.00;0.28'];
    expect(await remarks(list)).toEqual(['3 WRONG NOT_A_RATE']);
  });

  it.each([
    ['Price', '12', '2.50', '6.00'],
    ['Price', '12 l', '2.50', '6.00'],
    ['Price incl. VAT', '12', '3.00', '6.00'],
  ])('may have the tax or the discount of a case, with "%s" and a case of %s', async (heading, size, price, amount) => {
    const list = (last: string) => [`Name;Unit;${heading};Case size;${last}`, `Oil;l;${price};${size};${amount}`];
    expect(await remarks(list('VAT (€)'))).toEqual(['2 WRONG NOT_A_RATE']);
    expect(await remarks(list('Discount (€)'), takeOff)).toEqual(['2 WRONG DISCOUNT_IS_AMOUNT']);
  });

  it.each(['VAT (€)', 'VAT value', 'Discount (€)', 'Discount value'])(
    'tells programs and people of each figure below "%s" that is read as a percentage',
    async (heading) => {
      const list = [`Name;Price;${heading}`, 'Oil;2.00;7', 'Tea;3.00;19', 'Jam;4.00;7 %'];
      const answers = { ...netPerPiece, ...takeOff.answers, 'ALL:tax': '0' };
      const expected = ['2 TAKEN READ_AS_PERCENTAGE', '3 TAKEN READ_AS_PERCENTAGE'];
      expect(await remarks(list, takeOff)).toEqual(expected);
      expect(await remarks(list, { ...untaxed, answers, isPreview: true })).toEqual(expected);
    },
  );

  it('has percentages of discount after all if amounts would leave nothing of the prices', async () => {
    const articles = await taken(['Name;Price;Discount (€)', 'Oil;2.00;5', 'Tea;3.00;10'], takeOff);
    expect(articles.map(({ tiers }) => tiers[0]?.price)).toEqual(['1.9', '2.7']);
  });

  it.each([
    ['Discount (€)', ['Oil;200;20', 'Tea;50;5', 'Jam;2;5']],
    ['Discount (€)', ['Oil;200;20', 'Jam;2;5']],
    ['Discount (€)', ['Pump;200;20', 'Sample;5;5']],
    ['Discount value', ['Oil;2.00;5', 'Tea;3.00;0.15']],
    ['Discount value', ['Pump;200;20', 'Hose;50;5', 'Sample;5;5']],
    ['Discount value', ['Pump;200;20', 'Hose;50;5', 'Sample;0;5']],
  ])('keeps its amounts of discount below "%s" despite one odd row: %j', async (heading, rows) => {
    expect(await taken([`Name;Price;${heading}`, ...rows], takeOff)).toEqual([]);
  });

  it.each([
    'VAT (€)',
    'VAT EUR',
    'MwSt in Euro',
    'Montant TVA',
    'Importe IVA',
    'Valor IVA',
    'Cuota IVA',
    'VAT value',
    'Tax amt.',
    'VAT sum',
    'Valeur TVA',
    'MwSt-Wert',
    'BTW waarde',
    'Value added tax amount',
  ])('gives the rate of tax below "%s"', async (heading) => {
    const articles = await taken([`Name;Price;${heading}`, 'Oil;2.00;0.14', 'Tea;1.00;0.07']);
    expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.07', '0.07']);
  });

  it.each([
    ['Prix TTC;Montant TVA', '1,20;0,20', '0.2', '1'],
    ['Prix TTC;Montant TVA', '12,00;2,00', '0.2', '10'],
    ['Price incl. VAT;VAT (€)', '2.14;0.14', '0.07', '2'],
  ])('gives the rate within a price with tax below "%s": %s', async (headings, row, taxRate, price) => {
    expect(await taken([`Name;${headings}`, `Oil;${row}`])).toMatchObject([{ taxRate, tiers: [{ price }] }]);
  });

  it.each([
    'Value added tax',
    'Value-added tax (VAT)',
    'Taxe sur la valeur ajoutée',
    'Impuesto al valor agregado',
    'Impuesto sobre el valor añadido (IVA)',
    'Imposta sul valore aggiunto (IVA)',
    'Imposto sobre o valor acrescentado (IVA)',
    'Belasting over de toegevoegde waarde (btw)',
  ])('is not announced by "%s", the full name of the tax', async (heading) => {
    expect(await taken([`Name;Price;${heading}`, 'Oil;2.00;7'], untaxed)).toMatchObject([{ taxRate: '0.07' }]);
  });

  it.each([
    'TVA FOURNISSEUR',
    'TVA EN VIGUEUR',
    'VAT value',
    'Valor IVA',
    'VAT rate value',
    'VAT percentage value',
    'Valeur du taux de TVA',
    'MwSt-Satz Wert',
  ])('is not announced by "%s", although rates would explain the figures', async (heading) => {
    const articles = await taken([`Name;Price;${heading}`, 'Oil;50;10', 'Tea;40;10'], untaxed);
    expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.1', '0.1']);
  });

  it.each(['VAT value', 'Valor IVA', 'Valore IVA'])(
    'is not announced by "%s" above figures that can only be rates',
    async (heading) => {
      const articles = await taken([`Name;Price;${heading}`, 'Oil;2.00;7', 'Tea;3.50;19'], untaxed);
      expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.07', '0.19']);
    },
  );

  it.each(['VAT value', 'Montant TVA'])('can have a bare 0 beside percentages below "%s"', async (heading) => {
    const articles = await taken([`Name;Price;${heading}`, 'Oil;2.00;0', 'Tea;3.50;20%']);
    expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0', '0.2']);
  });

  it('comes on top of a "Gross price" that is said to be without tax', async () => {
    const list = ['Name;Gross price;VAT (€)', 'Oil;10.00;2.00', 'Tea;20.00;4.00'];
    const [oil] = await taken(list, { answers: { 'TAX_INCLUDED:YES': 'NO' } });
    expect(oil).toMatchObject({ taxRate: '0.2', tiers: [{ price: '10' }] });
  });

  it('proposes no rate to a person if the tax may be on the price before or after a discount', async () => {
    const list = ['Name;Price;Discount;VAT (€)', 'Oil;10.00;10%;1.80', 'Tea;20.00;;1.00', 'Jam;40.00;10%;2.00'];
    const answers = { ...netPerPiece, DISCOUNT: 'TAKE_OFF' };
    expect(await remarks(list, { isPreview: true, answers })).toEqual(['TAX_FOUND:18', '2 WAITING TAX_FOUND:18']);
    const articles = await taken(list, { isPreview: true, answers: { ...answers, 'TAX_FOUND:18': '20' } });
    expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.2', '0.05', '0.05']);
  });

  it('is never read as rates, even if no rate explains it', async () => {
    const list = ['Name;Price;VAT (€)', 'Oil;2.00;0.14', 'Tea;1.00;0.90', 'Jam;1.00;7%'];
    expect(await remarks(list)).toEqual(['2 WRONG NOT_A_RATE', '3 WRONG NOT_A_RATE']);
  });

  it.each([
    'Remise dès 300 €',
    'Rabatt ab 500 Euro',
    'Discount over €100',
    'Rabatt ab EUR 500',
    'Rabatt ab 500,- €',
    'Discount (order value over 500)',
    'REMISE FOURNISSEUR',
    'Discount amount in percent',
  ])('is not announced by "%s"', async (heading) => {
    expect(await taken([`Name;Price;${heading}`, 'Oil;200;20'], takeOff)).toMatchObject([
      { tiers: [{ price: '160' }] },
    ]);
  });

  it.each([
    'Discount (€)',
    'Discount EUR',
    'EUR discount',
    'Discount amount',
    'Rabatt in Euro',
    'Montant remise',
    'Valor do desconto',
    'Valore sconto',
    'Discount value',
    'Valeur remise',
    'Discount (EUR) per unit',
  ])('is not taken off as a percentage below "%s"', async (heading) => {
    const list = [`Name;Price;${heading}`, 'Oil;200;20', 'Tea;200;0.20', 'Jam;200;5 %', 'Rye;200;'];
    expect(await remarks(list, takeOff)).toEqual(['2 WRONG DISCOUNT_IS_AMOUNT', '3 WRONG DISCOUNT_IS_AMOUNT']);
    expect((await taken(list, takeOff)).map(({ tiers }) => tiers[0]?.price)).toEqual(['190', '200']);
    expect(await taken(list, { ...untaxed, answers: { DISCOUNT: 'IGNORE' } })).toHaveLength(4);
  });
});
