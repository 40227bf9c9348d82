import { readListHeadings } from '@jointly/languages';
import { headingMatcher } from '../headings';
import { read as readPastActions } from '../past-actions/reading.fixture';
import { remarks, taken, untaxed } from '../price-list/reading.fixture';

const readAction = (heading: string, figure: string) =>
  readPastActions(`Date;Kind;Title;Member;Amount;${heading}\n2025-11-14;Purchase;Flour;Alder;200;${figure}`);

describe('A column of percentages', () => {
  it.each(['bank', 'opening', 'pastActions', 'prices'])(
    'has no meaning that needs an amount in the list %s',
    (kind) => {
      const match = headingMatcher(kind);
      const headings = readListHeadings(kind).flatMap(({ text }) => [`${text} %`, `${text} (%)`, `% ${text}`]);
      const meanings = headings.flatMap((heading) => (/\d/.test(heading) ? [] : (match(heading)?.meaning ?? [])));
      const harmless = ['tax', 'taxRate', 'discount', 'saved', 'quantity', 'other'];
      const texts = ['name', 'article', 'variety', 'title'];
      expect(headings.length).toBeGreaterThan(100);
      expect(meanings.filter((meaning) => ![...harmless, ...texts].includes(meaning))).toEqual([]);
    },
  );

  it.each([
    'Freight %',
    'Grant (%)',
    '% Freight',
    'Transport en %',
    'Freight [%]',
    'Grant (% of cost)',
    'Frais (%) HT',
  ])('is asked about below "%s"', async (heading) => {
    expect(await readAction(heading, '5')).toMatchObject({ figures: ['+: Alder /200/'], open: ['UNUSED_FIGURES:F'] });
  });

  it.each(['Freight 5%', 'Freight (5 %)', 'Transport 5\u00a0%', 'Transport 5\u202f%'])(
    'is not announced by "%s", which names a rate',
    async (heading) => {
      expect(await readAction(heading, '10')).toMatchObject({ figures: ['+10: Alder /200/'], open: [] });
    },
  );

  it.each(['Description (alc. % vol)', 'Bezeichnung / Fett % i.Tr.'])(
    'is not announced by "%s" above names',
    async (heading) => {
      expect(await taken([`${heading};Price`, 'Wine 12 %;20'], untaxed)).toHaveLength(1);
    },
  );

  it.each(['Saved %', 'Savings 2025 %', 'Économie 2025 %'])(
    'is not read as money saved below "%s"',
    async (heading) => {
      expect((await readAction(heading, '20')).figures).toEqual(['+: Alder /200/']);
    },
  );

  it.each([
    ['VAT 20%', '20', '144.8'],
    ['VAT (20 %)', '0.2', '144.8'],
    ['MwSt 7/19 %', '19', '137.56'],
  ])('can repeat the rate in its heading "%s": %s', async (heading, rate, tax) => {
    const list = `Date;Kind;Title;Member;Amount;${heading}\n2025-11-14;Purchase;Flour;Alder;724;${rate}`;
    expect((await readPastActions(list, { TAX_IN_AMOUNTS: 'NO' })).actions).toMatchObject([{ tax }]);
  });

  it('is not announced by "VAT 5%" above amounts of tax', async () => {
    const list = 'Date;Kind;Title;Member;Amount;VAT 5%\n2025-11-14;Purchase;Flour;Alder;724;36.20';
    expect((await readPastActions(list, { TAX_IN_AMOUNTS: 'NO' })).actions).toMatchObject([{ tax: '36.2' }]);
  });

  it.each(['Deposit %', 'RRP [%]', 'Shop price (%)', 'Pfand in Prozent'])(
    'changes no article below "%s"',
    async (heading) => {
      const plain = await taken(['Name;Price', 'Oil;20'], untaxed);
      expect(await taken([`Name;Price;${heading}`, 'Oil;20;30'], untaxed)).toEqual(plain);
    },
  );
});

describe('A percent sign in a heading for money', () => {
  it.each(['Price (VAT % included)', 'Price incl. % VAT', 'Price (% VAT included)', 'Preis (inkl. MwSt %)'])(
    'belongs to the tax in "%s"',
    async (heading) => {
      expect(await taken([`Name;${heading};VAT`, 'Oil;107;7'])).toMatchObject([{ tiers: [{ price: '100' }] }]);
    },
  );

  it.each(['Freight % incl. VAT', 'Freight excl. VAT %', 'Freight (% of net price)', 'Freight % (VAT % included)'])(
    'belongs to the figures in "%s"',
    async (heading) => {
      expect((await readAction(heading, '5')).open).toEqual(['UNUSED_FIGURES:F']);
    },
  );

  it.each([
    ['Price (€, % off applied)', '2.50', '2.5'],
    ['Price (€, % off applied)', '2.5', '2.5'],
    ['Price (EUR, % off applied)', '3', '3'],
    ['Price (% off applied)', '3 €', '3'],
    ['Preis inkl. MwSt %', '2.14', '2.14'],
  ])('does not hide the only prices from a program, if "%s" or %s shows money', async (heading, cell, price) => {
    const list = [`Name;Unit;${heading}`, `Oil;l;${cell}`];
    expect(await taken(list, untaxed)).toMatchObject([{ tiers: [{ price }] }]);
    expect(await remarks(list, untaxed)).toEqual(['2 TAKEN READ_AS_PRICE']);
    expect(await remarks(list, { ...untaxed, isPreview: true })).toContain('NO_COLUMN');
  });

  it('does not keep a program from choosing the column', async () => {
    const options = { ...untaxed, answers: { 'COLUMN:price': 'C' } };
    const list = ['Name;Unit;Price (% off applied)', 'Oil;l;2.50'];
    expect(await taken(list, options)).toMatchObject([{ tiers: [{ price: '2.5' }] }]);
  });

  it.each([
    ['Price increase (%)', '2.50'],
    ['Price (€, % off applied)', '2.50 %'],
    ['Price (€, % off applied)', '+2.50'],
  ])('leaves a list without prices if "%s" stands above %s', async (heading, cell) => {
    expect(await remarks([`Name;Unit;${heading}`, `Oil;l;${cell}`], untaxed)).toContain('NO_COLUMN');
  });
});

it('A price list with two different discounts asks which one counts', async () => {
  const list = ['Name;Price;Discount 1;Discount 2', 'Oil;100;10%;5%'];
  expect(await remarks(list, untaxed)).toContain('COLUMN:discount');
});
