// A column that the person chose is read alike under any heading, if need be after an answer that the page shows.
import { readListHeadings } from '@jointly/languages';
import { isEqual, uniqBy } from 'es-toolkit';
import { columnName } from '../choices';
import { meanings, type ListedArticle } from './meanings';
import { importOnPage, readOnPage, type Options } from './reading.fixture';

/** As in test/support/harness/long-run.ts, which this library may not import. */
const isLongRun = process.env['LONG_RUN'] !== undefined;

type Answers = Record<string, string>;
/** The cells of two rows, by the meanings of their columns. */
type Columns = Record<string, string>;

const plain: Columns = { name: 'Mustard|Honey', unit: '250 g|500 g', price: '20.00|40.00', tax: '5|8' };
const { name, price, ...unitAndTax } = plain;
const withCase = { ...plain, pack: '6|12' };

/** For each meaning, a list with such a column. */
const lists: Record<(typeof meanings)[number], Columns> = {
  code: { ...plain, code: 'M-1|H-2' },
  number: { ...plain, number: '4711|4750' },
  name: plain,
  article: { article: name!, price: price!, ...unitAndTax },
  variety: { ...plain, variety: 'mild|dark' },
  section: { ...plain, section: 'Sauces|Spreads' },
  unit: plain,
  content: { ...plain, unit: 'jar|jar', content: '250 g|500 g' },
  decimals: { ...plain, decimals: '1|2' },
  step: { ...plain, step: '2|3' },
  pack: withCase,
  caseName: { ...withCase, caseName: 'tray|box' },
  weight: { ...plain, weight: '0.4|0.7' },
  tax: plain,
  price: { ...withCase, casePrice: '120.00|480.00' },
  unitPrice: { name: name!, unitPrice: price!, ...unitAndTax, pack: '6|12' },
  casePrice: { name: name!, casePrice: price!, ...unitAndTax, pack: '4|8' },
  grossPrice: { name: name!, grossPrice: price!, ...unitAndTax },
  priceUnit: { ...plain, priceUnit: 'kg|100 g' },
  from: { ...plain, tierPrice: '18.00|36.00', from: '3|4' },
  tierPrice: { ...plain, from: '3|4', tierPrice: '18.00|36.00' },
  discount: { ...plain, discount: '5|10' },
  priceAlone: { ...plain, priceAlone: '30.00|50.00' },
  deposit: { ...plain, deposit: '0.15|0.25' },
  caseDeposit: { ...withCase, caseDeposit: '1.50|3.00' },
  currency: { ...plain, currency: 'EUR|EUR' },
  available: { ...plain, available: '30|x' },
  unavailable: { ...plain, unavailable: 'no|yes' },
  limit: { ...withCase, limit: '24|36' },
};

const knownHeadings = uniqBy(readListHeadings('prices'), ({ meaning }) => meaning);
const headings = [
  ...knownHeadings.map(({ text }) => text.trim()),
  ...['Price (USD)', 'Price (cents)', 'Price in $', 'Price %', 'Price per kg', 'Price (100 g)', 'Price from 12', '10+'],
  ...['Price incl. VAT', 'Net price', 'Case price', 'RRP per case', 'VAT (€)', 'VAT %', 'VAT code', 'VAT amount'],
  ...['Discount (€)', 'Discount value', 'Weight (g)', 'Weight (oz)', 'Stock (cases)', 'Max (kg)', 'Status', 'Total'],
];

/** Headings that say something about the cells of a column with such a meaning, such as their unit or currency. */
const tellingHeadings: [meaning: RegExp, heading: RegExp][] = [
  [/^price$|Price$|^priceAlone$/, /price|RRP|10\+/i],
  [/deposit/i, /USD|cents|\$|case/i],
  [/^(from|priceUnit)$/, /per kg|100 g|from|10\+/],
  [/^tax$/, /VAT|%/],
  [/^discount$/, /Discount|%/],
  [/^(weight|content|unit)$/, /Weight|kg/],
  [/available$|^limit$/, /Stock|Max|Status/],
];

/**
 * The long run tries all headings. In CI, a meaning gets its own heading, those that tell about its cells, and every
 * sixth of the others. The meanings take turns, so each heading is tried on several of them.
 */
function chooseHeadings(meaning: (typeof meanings)[number]): string[] {
  const isTelling = (heading: string) =>
    tellingHeadings.some(([ofMeaning, ofHeading]) => ofMeaning.test(meaning) && ofHeading.test(heading));
  const turn = meanings.indexOf(meaning);
  return headings.filter(
    (heading, index) =>
      isLongRun || knownHeadings[index]?.meaning === meaning || isTelling(heading) || (turn + index) % 6 === 0,
  );
}

function writeList(columns: Columns, meaning: string, heading: string) {
  const headingRow = Object.keys(columns).map((columnMeaning, index) =>
    columnMeaning === meaning ? heading : `Zz${columnName(index)}`,
  );
  const rows = [0, 1].map((row) => Object.values(columns).map((cells) => cells.split('|')[row]));
  return [headingRow, ...rows].map((cells) => cells.join(';'));
}

/** Gives the first option to each open question. A key for a rate of tax stands for itself. */
async function answerOpenQuestions(list: string[], options: Options, answers: Answers) {
  const page = await readOnPage(list, { ...options, answers });
  const [open] = page.open.filter(({ code }) => !(code in answers));
  if (!open) return { ...page, answers };
  const answer = open.options[0] ?? open.code.replace(/.*:/, '');
  return answerOpenQuestions(list, options, { ...answers, [open.code]: answer });
}

/** Finds answers that give the wanted articles, by changing at most one answer of those that the page shows. */
async function findAnswers(list: string[], options: Options, start: Answers, wanted: ListedArticle[]) {
  const first = await answerOpenQuestions(list, options, start);
  if (isEqual(first.articles, wanted)) return first.answers;
  for (const { code, options: possibleAnswers } of first.questions)
    for (const answer of possibleAnswers) {
      const changed = await answerOpenQuestions(list, options, { ...first.answers, [code]: answer });
      if (isEqual(changed.articles, wanted)) return changed.answers;
    }
  return undefined;
}

it.each(meanings)('A column that was chosen as "%s" can be read so under any heading', async (meaning) => {
  const columns = Object.keys(lists[meaning]).map((chosen, index) => ({ column: columnName(index), meaning: chosen }));
  const start = { HEADING_ROW: '1', 'TAX_INCLUDED:NO': 'NO' };
  const neutral = await answerOpenQuestions(writeList(lists[meaning], meaning, 'Zzz'), { columns }, start);
  expect(neutral.articles).not.toEqual([]);

  const vetoes = [];
  for (const heading of chooseHeadings(meaning)) {
    const list = writeList(lists[meaning], meaning, heading);
    const answers = await findAnswers(list, { columns }, start, neutral.articles);
    if (answers) await importOnPage(list, { columns, answers });
    else vetoes.push(heading);
  }
  expect(vetoes).toEqual([]);
});

it('A shop price can be for the same amount as the price, although its heading names the case', async () => {
  const list = ['Name;Unit;Price per 100 g;RRP per case', 'Honey;500 g;2;3'];
  const columns = [{ column: 'D', meaning: 'priceAlone' }];
  const answers = { 'SHOP_PRICE_PER:STATED': 'SAME' };
  expect(await importOnPage(list, { taxRate: '0', columns, answers })).toMatchObject([{ priceAlone: '15' }]);
});
