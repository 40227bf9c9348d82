import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readList } from '../list/read-list';
import { prices } from './kind';
import { read, remarks, type Options } from './reading.fixture';

const known = {
  taxRate: '0.1',
  isPreview: true,
  earlier: [{ code: 'Figs', aliases: ['1'], name: 'Figs', unit: 'piece' }],
};

async function findQuestion(kind: string, list: string, options: Options = known) {
  const { questions } = await read(list.split('|'), options);
  return questions.find(({ code }) => code.split(':')[0] === kind);
}

const withNote = (note: string) => `${note}|Name;Price|Figs;4`;
const withHeading = (heading: string) => `Name;${heading}|Figs;4`;

/** For each question, lists that don't answer it. */
const silentLists: Record<string, string[]> = {
  TAX_INCLUDED: [
    ...['Price', 'Prix', 'Precio', 'Price ex works', 'Preis ohne Pfand'].map(withHeading),
    ...['Shipping excl. VAT', 'Prices include VAT, not delivery', 'Prices payable net 30', 'Prices by net weight'].map(
      withNote,
    ),
    'Name;Price;VAT|Figs;4;7',
    'Name;Price;RRP incl. VAT|Figs;4;7',
    'Name;Net price|Figs;4|Product;Price|Tea;3',
  ],
  WITH_TAX: [withNote('Shipping includes VAT')],
  TAX_KEY: ['Name;Price;VAT|Figs;4;A'],
  PRICE_PER: [
    ...['Price', 'Unit price', 'Prix H.T.'].map(withHeading),
    'Name;Unit;Case;Price|Figs;jar;6;4',
    'Name;Case;Price;RRP|Figs;6;4;5',
    'Name;Case;Price;RRP|Figs;6;12;3',
    'Name;Unit;Pack;Price|Figs;kg;500 g;4',
    'Name;Unit;Pack;Unit price|Figs;kg;6 x 500 g;4',
    'Prices per kg|Name;Unit;Price|Figs;500 g;4',
  ],
  PRICE_OF_PIECE: ['Name;Unit;Price|Ham;about 2 kg;4'],
  SLASH_IN_PRICE: ['Name;Price|Figs;90/100'],
  PACK_IN_WORDS: ['Name;Unit;Case;Price|Figs;jar;6 in 2 layers;4'],
  PACK_COUNTS: ['Name;Unit;Case;Price|Nails;box;100 pcs;4'],
  MANY_COLUMNS: ['Name;Price;W;X;Y;Z|Figs;4;5;6;7;8'],
  SAME_COUNT: ['Name;Size;Case;Price|Figs;4x100g;4;2'],
  CASE_FROM_PRICES: ['Name;Unit price;Case price|Tea 6 x 1 l;2;12|Figs;2;12'],
  CASE_SIZE: ['Name;Unit price;Case price|Figs;2;22'],
  TWO_PRICES: ['Name;Case;Unit price;Case price|Figs;6;2;11'],
  SHOP_PRICE_PER: ['Name;Case;Case price;RRP|Figs;6;12;3', 'Name;Case;Case price;RRP|Figs;6;12;15'],
  SHOP_TAX: ['Name;Price;Shop price|Figs;4;5', 'Name;Price incl. VAT;Shop price|Figs;4;5'],
  DISCOUNT: ['Name;Price;Discount|Figs;4;5%'],
  DEPOSIT_PER: ['Name;Case;Case price;Deposit|Figs;6;12;3'],
  DEPOSIT_TAX: ['Name;Price;Deposit|Figs;4;1'],
  CASE_DEPOSIT: ['Name;Preis;Kistenpfand|Figs;4;1'],
  STEP: ['Name;Unit;Price|Figs;kg;4'],
  WEIGHT_IN: ['Name;Weight;Price|Figs;500;4'],
  CURRENCY: [withNote('Prices in USD')],
  STATUS_OFFERED: ['Name;Price;Status|Figs;4;1'],
  ONE_AVAILABLE: ['Name;Price;Stock|Figs;4;1'],
  LIMIT_FOR: ['Name;Price;Max|Figs;4;5'],
  LIMIT_IN: ['Name;Case;Price;Stock|Figs;6;4;12'],
  NAME_ONLY: ['Name;Price|Fruit;0|Figs;4'],
  CATEGORIES: ['Name;Price|Leek;2|Kale;|Figs;4'],
  NUMBER_CHANGED: ['No;Name;Net price each|1;Dried figs;4|2;Tea;3'],
};

const netHeadings = [
  'Net price',
  'Price ex VAT',
  'Price + VAT',
  'Prix H.T.',
  'Precio sin IVA',
  'Nettopreis',
  'Prezzo IVA esclusa',
];
const netNotes = [
  'Prices do not include VAT',
  'Alle Preise zzgl. gesetzl. MwSt.',
  'Prix hors taxes',
  'Precios: IVA no incluido',
  'Tarif HT 2027',
];

const tellingLists: [string, string, string[]][] = [
  [
    'TAX_INCLUDED',
    'NO',
    [...netHeadings.map(withHeading), ...netNotes.map(withNote), 'Name;Price;Price incl. VAT;VAT|Figs;4;4.40;10'],
  ],
  ['TAX_INCLUDED', 'YES', ['Prix TTC', 'Price incl. VAT'].map(withHeading)],
  ['TAX_FOUND', '10', ['Name;Price;Price incl. VAT|Figs;4;4.40']],
  ['PRICE_PER', 'UNIT', ['Name;Unit;Price|Figs;jar;4', 'Name;Case;Unit price|Figs;6;4', withHeading('Price each')]],
  ['PRICE_PER', 'CASE', ['Name;Case;Case price|Figs;6;4']],
  ['CASE_FROM_PRICES', 'YES', ['Name;Unit price;Case price|Tea 6 x 1 l;2;12']],
  ['SHOP_TAX', 'NO', ['Name;Price;RRP ex VAT|Figs;4;5']],
  ['ONE_AVAILABLE', 'YES', ['Name;Price;Available|Figs;4;1']],
  ['STATUS_KEYS', 'YES', ['Name;Price;Status|Figs;4;1']],
  ['CATEGORIES', 'HEADINGS', ['Name;Price|Fruit;|Figs;4']],
  ['LEVELS', 'ALL', ['Name;Price|FOOD;|Fruit;|Figs;4']],
  ['NUMBER_CHANGED', 'OTHER', ['No;Name;Net price each|1;Tea;4|2;Figs;3']],
];

describe('The preview of a price list', () => {
  const silentCases = Object.entries(silentLists).flatMap(([kind, lists]) =>
    lists.map((list) => [kind, list] as const),
  );

  it.each(silentCases)('leaves %s open for "%s", unless the last import answered it', async (kind, list) => {
    const question = await findQuestion(kind, list);
    expect(question).toMatchObject({ answer: undefined });
    const { code, options } = question!;
    const answer = options.at(-1) ?? '12';
    const { layout = '' } = await read(list.split('|'), known);
    const remembered = [{ layout, answers: [{ question: code, answer }] }];
    const next = await readList(prices, {
      content: list.replaceAll('|', '\n'),
      known: { currency: 'EUR', ...known },
      remembered,
    });
    expect(next.questions).toContainEqual(expect.objectContaining({ code, answer }));
  });

  it.each(tellingLists.flatMap(([kind, answer, lists]) => lists.map((list) => [kind, answer, list] as const)))(
    'answers %s with %s for "%s"',
    async (kind, answer, list) => expect(await findQuestion(kind, list)).toMatchObject({ answer }),
  );

  it('has no question without such a case', () => {
    const sources = readdirSync(__dirname).filter((name) => !name.includes('.spec.'));
    const text = sources.map((name) => readFileSync(join(__dirname, name), 'utf8')).join('');
    const kinds =
      text.match(/(?<=(?:\b(?:ask\w*|require)\(\s*(?:line,\s*)?|const (?:code|sizeCode) = .*)['`])[A-Z_]{4,}/g) ?? [];
    const inOwnSpecs = ['PROMOTION', 'NEW_HEADING'];
    const tested = [...Object.keys(silentLists), ...tellingLists.map(([kind]) => kind), ...inOwnSpecs];
    expect(new Set(kinds)).toEqual(new Set(tested));
  });

  it('asks all questions of a row at once, and shows no guessed article', async () => {
    const list = ['Name;Unit;Case;Price;Shop price;Deposit', 'Oil;l;5;4;6;1'];
    expect(await remarks(list, known)).toEqual([
      'TAX_INCLUDED:NO',
      'PRICE_PER:UNIT_OF_KG',
      'STEP',
      'SHOP_TAX:NO',
      'DEPOSIT_TAX',
      '2 WAITING TAX_INCLUDED:NO',
    ]);
    expect(await remarks(list, { taxRate: '0.1' })).toEqual([]);
  });

  it('does not ask whether prices include a tax of 0', async () => {
    expect(await remarks(['Name;Unit;Price;VAT', 'Figs;jar;4;0'], known)).toEqual([]);
  });
});
