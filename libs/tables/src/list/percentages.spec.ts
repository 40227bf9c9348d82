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
      expect(headings.length).toBeGreaterThan(100);
      expect(meanings.filter((meaning) => !harmless.includes(meaning))).toEqual([]);
    },
  );

  it.each(['Freight %', 'Grant (%)', '% Freight', 'Transport en %'])('is asked about below "%s"', async (heading) => {
    expect(await readAction(heading, '5')).toMatchObject({ figures: ['+: Alder /200/'], open: ['UNUSED_FIGURES:F'] });
  });

  it.each(['Freight 5%', 'Freight (5 %)'])('is not announced by "%s", which names a rate', async (heading) => {
    expect(await readAction(heading, '10')).toMatchObject({ figures: ['+10: Alder /200/'], open: [] });
  });

  it.each(['Deposit %', 'RRP %', 'Shop price (%)'])('changes no article below "%s"', async (heading) => {
    const plain = await taken(['Name;Price', 'Oil;20'], untaxed);
    expect(await taken([`Name;Price;${heading}`, 'Oil;20;30'], untaxed)).toEqual(plain);
  });
});

describe('A column of amounts in a price list', () => {
  const takeOff = { ...untaxed, answers: { DISCOUNT: 'TAKE_OFF' } };

  it.each(['VAT (€)', 'VAT EUR', 'MwSt in Euro', 'Montant TVA', 'Importe IVA'])(
    'gives the rate of tax below "%s"',
    async (heading) => {
      const articles = await taken([`Name;Price;${heading}`, 'Oil;2.00;0.14', 'Tea;1.00;0.07']);
      expect(articles.map(({ taxRate }) => taxRate)).toEqual(['0.07', '0.07']);
    },
  );

  it.each(['Discount (€)', 'Discount EUR', 'EUR discount', 'Discount amount', 'Rabatt in Euro', 'Montant remise'])(
    'is not taken off as a percentage below "%s"',
    async (heading) => {
      const list = [`Name;Price;${heading}`, 'Oil;200;20', 'Tea;200;0.20', 'Jam;200;5 %', 'Rye;200;'];
      expect(await remarks(list, takeOff)).toEqual(['2 WRONG DISCOUNT_IS_AMOUNT', '3 WRONG DISCOUNT_IS_AMOUNT']);
      expect((await taken(list, takeOff)).map(({ tiers }) => tiers[0]?.price)).toEqual(['190', '200']);
      expect(await taken(list, { ...untaxed, answers: { DISCOUNT: 'IGNORE' } })).toHaveLength(4);
    },
  );
});

it('A price list with two different discounts asks which one counts', async () => {
  const list = ['Name;Price;Discount 1;Discount 2', 'Oil;100;10%;5%'];
  expect(await remarks(list, untaxed)).toContain('COLUMN:discount');
});
