import { readList } from '../list/read-list';
import { prices } from './kind';

/** One article as "6 × 1 l at 2", or why it is not taken. */
async function read(headings: string, cells: string, given: Record<string, string> = {}): Promise<string> {
  const answers = Object.entries(given).map(([question, answer]) => ({ question, answer }));
  const content = `Name\t${headings}\nOil\t${cells}`.replaceAll('|', '\t');
  const { rows } = await readList(prices, { content, known: { currency: 'EUR', taxRate: '0' }, choices: { answers } });
  const { value, remarks } = rows[0]!;
  if (!value) return remarks[0]!.code;
  return `${value.name.slice(4)} ${value.caseSize} × ${value.unit} at ${value.tiers[0]!.price}`.trim();
}

describe('A pack size that a price list describes in words', () => {
  it.each([
    ['Pack|Case price', '24 tins per case|12', '24 × tins at 0.5'],
    ['Pack|Case price', '4 GL / CS|12', '4 × GL at 3'],
    ['Pack|Case price', '6er Pack|12', '6 × piece at 2'],
    ['Pack|Case price', '12 x 8 oz jars per case|12', '12 × 8 oz jars at 1'],
    ['Pack|Case price', '24 / 6.5 oz cans|12', '24 × 6.5 oz cans at 0.5'],
    ['Pack|Case price', 'x12|12', '12 × piece at 1'],
    ['Pack|Case price', '6-pack|12', '6 × piece at 2'],
    ['Qty per pack|Price', '6|12', '6 × piece at 12'],
    ['Pack|Price', '1 Jar|12', '1 × Jar at 12'],
    ['Pack|Price', '5-oz bag|12', '1 × 5-oz bag at 12'],
    ['Pack|Price', '6 pounds|12', '1 × 6 pounds at 12'],
    ['Unit|Pack|Price', 'roll|Roll of 40 sheets|12', '1 × Roll of 40 sheets at 12'],
    ['Unit|Pack|Price', 'boîte|Boite en carton de 100 gants|12', '(Boite en carton de 100 gants) 1 × boîte at 12'],
    ['Unit|Pack|Price', 'box|6 boxes|12', '6 × box at 12'],
    ['Unit|Pack|Size|Price', 'CS|6|2 lb|12', '6 × 2 lb at 2'],
    ['Unit|Pack|Price', 'colis|24|12', '24 × piece at 0.5'],
    ['Unit|Pack|Unit price|Case price', 'case|6|2|12', '6 × piece at 2'],
    ['Content|Unit price|Case price', '1x8 st|1.50|12', '8 × st at 1.5'],
    ['Content|Price', '40x60 cm|12', '1 × 40x60 cm at 12'],
    ['Pack|Content|Unit|Price', '3.5|1|kg|12', '3.5 × kg at 12'],
    ['Pcs per box|Price', '6|12', '6 × piece at 12'],
    ['Cups per litre|Price', '6|12', '1 × piece at 12'],
    ['Packaging|Pcs per box|Price', 'tray|6|12', '6 × tray at 12'],
    ['Pack|Content|Unit|Unit price', '6|8x28|g|12', '6 × 8x28 g at 12'],
    ['Pack|Content|Unit|Unit price', '6|4 X 330|ml|12', '6 × 4 X 330 ml at 12'],
    ['Unit|Price', 'Wooden box with two bottles|12', '(Wooden box with two bottles) 1 × Wooden box with… at 12'],
    ['Prijs per eenh.', '12', '1 × piece at 12'],
    ['Preis je Einheit', '12', '1 × piece at 12'],
    ['Price per bunch', '12', '1 × bunch at 12'],
    ['Size|Price', 'L|12', '1 × piece (L) at 12'],
    ['Unit|Price', 'L|12', '1 × L at 12'],
  ])('is read into the article from the columns "%s" with the cells "%s"', async (headings, cells, article) => {
    expect(await read(headings, cells)).toBe(article);
  });

  it.each([
    ['Pack|Price', '8-50 / CS|12', '1 × 8-50 / CS at 12'],
    ['Unit|Pack|Price', 'colis|Pot de 2 kg. Colis de 4 pots.|12', '(Pot de 2 kg. Colis de 4 pots.) 1 × colis at 12'],
    ['Unit|Pack|Price', 'tray|4 x 125 g, tray of 6|12', '1 × 4 x 125 g, tray of 6 at 12'],
    ['Unit|Pack|Price', 'ml|7.5|12', '1 × 7.5 ml at 12'],
    ['Unit|Pack|Price', 'kg|10-12 pcs|12', 'NOT_A_PACK'],
  ])(
    'raises a question for the columns "%s" with the cells "%s", and is kept as text only if a person agrees',
    async (headings, cells, article) => {
      expect(await read(headings, cells)).toMatch(/^(?:PACK_IN_WORDS|NOT_A_PACK)$/);
      expect(await read(headings, cells, { PACK_IN_WORDS: 'KEEP' })).toBe(article);
    },
  );
});
