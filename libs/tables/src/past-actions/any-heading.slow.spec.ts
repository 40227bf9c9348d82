// No heading can veto the meaning that the person chooses for its column.
import { isEqual, omit } from 'es-toolkit';
import { columnName, type ColumnChoice } from '../choices';
import { meanings } from './meanings';
import { read } from './reading.fixture';

/** Each list has the meanings of its columns in its first row. Together they have all meanings. */
const lists = [
  [
    'date;kind;title;party;reference;member;memberNumber;unit;quantity;price;priceAlone;costs;taxRate;currency;year',
    '14 Nov;Sale;Rice;North Mill;A-7;Elm;M-7;kg;3;2.50;3.10;1.20;7;EUR;2025',
    '15 Nov;Purchase;Tea;Farm;A-8;Elm;M-8;kg;1;4.50;5.10;2.20;19;EUR;2025',
  ],
  ['date;title;member;amount;alone;tax;grant;total', '2025-11-14;Rice;Alder;30;40;2.13;1;32.13'],
  ['date;title;member;amount;saved;payer', '2025-11-14;Rice;Alder;30;4;Cedar'],
  ['date;title;member;start;end;moreQuantity;lessQuantity;price;discount', '2025-11-14;Van;Alder;100;160;1;2;0.50;10'],
  ['date;title;amount;payer;sharedBy;splitAmounts;currency;converted', '2025-11-14;Van;9;Alder;Alder, Cedar;6|3;EUR;9'],
  [
    'date;title;amount;payer;sharedBy;payerWeight',
    '2025-11-14;Van;9;Alder;Alder, Cedar;2',
    '2025-11-15;Tea;6;Cedar;Alder, Cedar;1',
  ],
  ['date;title;amount;outlay;share', '2025-11-14;Van;9;9;9'],
  ['date;title;amount;share', '2025-11-14;Van;1;1'],
].map(([head = '', ...rows]) => ({ chosen: head.split(';'), rows }));

const misleadingHeadings = [
  ...['Date', 'Month', 'Type', 'Description', 'Buyer', 'Invoice', 'Name', 'Member no', 'Unit', 'Price', 'Paid'],
  ...['Total', 'Freight', 'VAT', 'VAT rate', 'Saving', 'Notes', 'Deleted', 'Paid by', 'Shared with', 'Start', 'ID'],
  ...['Damson', 'Paid by Cedar', 'Share of Cedar', '%', 'Freight %', 'kg', 'Hours', 'Price per kg', 'Amount USD'],
];

type Answers = Record<string, string>;
const usualAnswers = { KIND: 'PURCHASE', TAX_IN_AMOUNTS: 'NO', 'ALL:price': '' };

/** Returns the actions, after some answers to at most this many questions, if they pass the test. */
async function findActions(
  readWith: (answers: Answers) => ReturnType<typeof read>,
  isWanted: (actions: object[]) => boolean,
  answers: Answers = usualAnswers,
  questionsLeft = 3,
): Promise<object[] | undefined> {
  const { actions, open, wrong, questions } = await readWith(answers);
  // A heading may add the unit that a neutral one lacks.
  const figures = actions.map((action) => omit(action, ['unit']));
  if (open.length + wrong.length === 0 && figures.length > 0 && isWanted(figures)) return figures;
  const unanswered = questions.filter(({ code }) => !(code in answers));
  const question =
    unanswered.find(({ answer }) => !answer) ?? unanswered.findLast(({ code }) => !code.startsWith('KIND_OF'));
  if (!question || questionsLeft === 0) return undefined;
  for (const option of question.options.length > 0 ? question.options : ['1']) {
    const found = await findActions(readWith, isWanted, { ...answers, [question.code]: option }, questionsLeft - 1);
    if (found) return found;
  }
  return undefined;
}

describe('A column that the person chose', () => {
  it('is tried with every meaning', () => {
    expect(new Set(lists.flatMap(({ chosen }) => chosen))).toEqual(new Set(meanings));
  });

  it.each(lists)('is read alike below any heading: $chosen', async ({ chosen, rows }) => {
    const columns = chosen.map((meaning, index) => ({ column: columnName(index), meaning }));
    const neutral = chosen.map((meaning, index) =>
      /^(share|outlay)$/.test(meaning) ? 'Alder' : `Zq${columnName(index)}`,
    );
    const readBelow = (headings: string[]) => (answers: Answers) =>
      read([headings.join(';'), ...rows].join('\n'), { HEADING_ROW: '1', ...answers }, { columns, isPreview: true });
    const expected = await findActions(readBelow(neutral), () => true);
    expect(expected).toBeDefined();
    const vetoes: string[] = [];
    for (const [index, meaning] of chosen.entries())
      for (const heading of misleadingHeadings) {
        // A member's own column belongs to the member that its heading names.
        if (neutral[index] === 'Alder' && /Damson|Cedar/.test(heading)) continue;
        const found = await findActions(readBelow(neutral.with(index, heading)), (actions) =>
          isEqual(actions, expected),
        );
        if (!found) vetoes.push(`${meaning} below ${heading}`);
      }
    expect(vetoes).toEqual([]);
  });
});

describe('The columns that a preview reports', () => {
  it.each([
    ['Member;Amount;Points', 'Alder;9;4', { 'UNUSED_FIGURES:E': 'IGNORE' }, 'none'],
    ['Member;Amount;Extra', 'Alder;9;4', { 'UNUSED_FIGURES:E': 'costs' }, 'costs'],
    ['Amount;Alder;Stock', '9;9;4 kg', { 'MEMBER_COLUMN:E stock': 'IGNORE' }, 'none'],
    ['Price;Alder kg;Stock', '9;9;4 kg', { 'MEMBER_COLUMN:E stock': 'IGNORE' }, 'none'],
    ['Cost;Alder;Cedar;Guest', '9;6;-3;-3', { 'MEMBER_COLUMN:F guest': 'IGNORE' }, 'none'],
    ['Amount;Paid by', '9;Alder', { SHARED_BY: 'PAYER' }, 'member'],
    ['Amount;Paid by;Name', '9;Alder;Alder, Cedar', {}, 'sharedBy'],
    ['Member;Price', 'Alder;9', {}, 'amount'],
    ['Member;Amount;VAT 7 %', 'Alder;9;7', {}, 'taxRate'],
  ])('change nothing if they are all chosen: %s', async (headings, cells, given, lastMeaning) => {
    const text = `Date;Item;${headings}\n2025-11-14;Rice;${cells}`;
    const readWith = (isPreview: boolean, columns?: readonly ColumnChoice[]) =>
      read(text, { ...usualAnswers, ...given }, { isPreview, columns });
    const { actions, columns } = await readWith(true);
    expect([actions.length, columns.at(-1)?.meaning]).toEqual([1, lastMeaning]);
    expect(await readWith(true, columns)).toMatchObject({ actions, columns, open: [] });
    for (const sent of [columns, undefined]) expect(await readWith(false, sent)).toMatchObject({ actions, open: [] });
  });
});
