import { readList, type ListChoices } from '@jointly/tables';
import { bank } from './kind';
import { bankMeanings } from './table/meanings';

const books = { currency: 'EUR', decimals: 2 };

type Said = Readonly<Record<string, string>>;

const toAnswers = (said: Said) => Object.entries(said).map(([question, answer]) => ({ question, answer }));

/** Reads a list as a page does. If nothing is open, the API must get the same from the page's columns and answers. */
async function read(lines: readonly string[], said: Said = {}, choices: ListChoices = {}, earlier?: Said) {
  const list = { content: lines.join('\n'), known: { ...books, isPreview: true } };
  const { layout = '' } = await readList(bank, list);
  const remembered = earlier ? [{ layout, columns: choices.columns ?? [], answers: toAnswers(earlier) }] : [];
  const page = await readList(bank, { ...list, remembered, choices: { ...choices, answers: toAnswers(said) } });
  const asked = Object.fromEntries(page.questions.map(({ code, answer }) => [code, answer ?? 'open']));
  if (!Object.values(asked).includes('open')) {
    const columns = page.columns.map(({ column, meaning }) => ({ column, meaning: meaning ?? 'none' }));
    const sent = { ...choices, columns, answers: toAnswers({ ...said, ...asked }) };
    const api = await readList(bank, { ...list, known: { ...books, isUnattended: true }, choices: sent });
    expect(api.questions.filter(({ answer }) => !answer)).toEqual([]);
    expect(api.rows.map(({ value }) => value)).toEqual(page.rows.map(({ value }) => value));
  }
  const results = page.rows.map(({ amount, remarks }) => [amount ?? '?', ...remarks.map(({ code }) => code)].join(' '));
  return { ...page, asked, results };
}

const listOf = (headings: string, ...rows: string[]) => [
  `Date,Text,${headings}`,
  ...rows.map((row, index) => `2026-03-${13 + index},${row}`),
];

describe('The direction that a person chooses for a row', () => {
  it.each([
    ['Amount', 'Elm,-5', 'Oak,-7'],
    ['Amount,Dr/Cr', 'Elm,5,DR', 'Oak,7,DR'],
    ['Debit,Credit', 'Elm,5,', 'Oak,7,'],
    ['Amount', 'Closing balance,5', 'Oak,-7'],
    ['Amount,Status', 'Elm,-5,Pending', 'Oak,-7,Booked'],
  ])('outweighs the columns %s with %s', async (headings, ...rows) => {
    expect((await read(listOf(headings, ...rows), { 'ROW_IS:2': 'IN' })).results).toEqual(['5', '-7']);
  });

  it('leaves the question about the other plain amounts open, and their sum unknown', async () => {
    const { asked, rows } = await read(listOf('Amount', 'Elm,5', 'Oak,7'), { 'ROW_IS:2': 'OUT' });
    expect(asked).toEqual({ PLAIN_AMOUNTS: 'open' });
    expect(rows).toMatchObject([
      { amount: -5, asked: [] },
      { amount: undefined, asked: ['PLAIN_AMOUNTS'] },
    ]);
  });

  it('is in doubt if it contradicts the balance, and leaves the other rows alone', async () => {
    const list = listOf('Amount,Balance', 'Opening balance,,50', 'Elm,5,55', 'Oak,5,60', 'Van,9,50', 'Ash,3,47');
    const { results } = await read(list, { 'ROW_IS:3': 'OUT', 'ROW_IS:5': 'OUT' });
    expect(results).toEqual(['0 NO_PAYMENT', '-5 BALANCE', '5', '-9 BALANCE', '-3']);
  });
});

it('Groups of rows give the directions that nothing else shows', async () => {
  const list = listOf('Amount,Flag', 'Elm,5,1', 'Oak,7,0', 'Ash,9,1', 'Closing balance,7,1');
  const choices = { columns: [{ column: 'D', meaning: 'none' }] };
  expect((await read(list, {}, choices)).asked).toMatchObject({ GROUP_BY: 'open' });
  const { asked, results } = await read(list, { GROUP_BY: 'D', 'GROUP:D:1': 'IN', 'GROUP:D:0': 'OUT' }, choices);
  expect(results).toEqual(['5', '-7', '9', '7 MAY_BE_TOTAL']);
  expect(asked).not.toHaveProperty('PLAIN_AMOUNTS');
});

it('A row whose sign contradicts the remembered direction of its group is in doubt', async () => {
  const list = listOf('Amount,Flag', 'Elm,5,aa', 'Returned,-5,aa', 'Shop,-7,bb', 'Refund,2,bb');
  const earlier = { GROUP_BY: 'D', 'GROUP:D:aa': 'IN', 'GROUP:D:bb': 'OUT' };
  const { results } = await read(list, {}, { columns: [{ column: 'D', meaning: 'none' }] }, earlier);
  expect(results).toEqual(['5', '5 DIRECTION', '-7', '-2 DIRECTION']);
});

it.each([
  ['-5', {}],
  ['5', { 'ROW_IS:4': 'OUT' }],
])('A row of %s that was typed twice, with its balance, is in doubt', async (amount, said) => {
  const list = listOf('Amount,Balance', 'Opening balance,,50', `Fee,${amount},45`, `Fee,${amount},45`, 'Elm,9,54');
  expect((await read(list, said)).results).toEqual(['0 NO_PAYMENT', '-5', '-5 BALANCE', '9']);
});

it('A new text in the remembered column of the groups is asked about', async () => {
  const earlier = { GROUP_BY: 'D', 'GROUP:D:aa': 'LEAVE_OUT' };
  const choices = { columns: [{ column: 'D', meaning: 'none' }] };
  const { asked } = await read(listOf('Amount,Flag', 'Elm,-5,aa', 'Oak,-7,cc'), {}, choices, earlier);
  expect(asked).toEqual({ GROUP_BY: 'D', 'GROUP:D:aa': 'LEAVE_OUT', 'GROUP:D:cc': 'open' });
});

describe('Each text in the column of directions', () => {
  const columns = [{ column: 'D', meaning: 'side' }];
  const unknown = listOf('Amount,Suund', 'Elm,5,sisse', 'Oak,7,pois', 'Ash,9,tasu');

  it('has a question, whose answer a known word proposes', async () => {
    const { asked, rows } = await read(listOf('Amount,Dr/Cr', 'Elm,5,CR', 'Oak,7,DR'));
    expect(asked).toEqual({ 'DIRECTION:CR': 'IN', 'DIRECTION:DR': 'OUT' });
    expect(rows.map((row) => row.asked)).toEqual([['DIRECTION:CR'], ['DIRECTION:DR']]);
  });

  it('can be overruled, even against the signs', async () => {
    const list = listOf('Amount,Dr/Cr', 'Elm,5,CR', 'Oak,-7,DR');
    expect((await read(list, { 'DIRECTION:CR': 'OUT', 'DIRECTION:DR': 'IN' })).results).toEqual(['-5', '7']);
  });

  it('is asked about at once if it is unknown', async () => {
    expect(Object.values((await read(unknown, {}, { columns })).asked)).toEqual(['open', 'open', 'open']);
    const said = { 'DIRECTION:sisse': 'IN', 'DIRECTION:pois': 'OUT', 'DIRECTION:tasu': 'EITHER' };
    expect((await read(unknown, said, { columns })).results).toEqual(['5', '-7', '? NO_DIRECTION']);
  });

  it('keeps the meaning that an earlier release remembered', async () => {
    const earlier = { MONEY_IN: 'sisse', MONEY_OUT: 'pois', 'MONEY_OUT_TOO:tasu': 'OPPOSITE' };
    expect((await read(unknown, {}, { columns }, earlier)).results).toEqual(['5', '-7', '9']);
  });

  it('is read to its end if it begins like another', async () => {
    const rows = ['received', 'sent'].map((verb) => `Elm,5,A transfer between two wallets was ${verb}`);
    expect((await read(listOf('Amount,Type', ...rows), {}, { columns })).results).toEqual(['5', '-5']);
  });

  it('needs no question if its rows have a chosen direction', async () => {
    const said = { 'ROW_IS:2': 'IN', 'ROW_IS:3': 'OUT', 'ROW_IS:4': 'OUT' };
    expect(await read(unknown, said, { columns })).toMatchObject({ questions: [], results: ['5', '-7', '-9'] });
  });

  it('has a question only if it is known, among many words in a signed list', async () => {
    const rows = ['5,Deposit', '-1,Card', '-2,Fee', '3,Giro', '-4,Cheque'].map((row) => `Elm,${row}`);
    const { asked } = await read(listOf('Amount,Type', ...rows), {}, { columns });
    expect(asked).toEqual({ 'DIRECTION:Deposit': 'IN', PLAIN_AMOUNTS: 'IN' });
  });
});

it('A known status only proposes whether its rows are booked', async () => {
  const list = listOf('Amount,Status', 'Elm,-5,Pending', 'Oak,-7,Booked');
  expect((await read(list)).asked).toEqual({ 'STATUS:Pending': 'NOT_BOOKED', 'STATUS:Booked': 'BOOKED' });
  const { results } = await read(list, { 'STATUS:Pending': 'BOOKED', 'STATUS:Booked': 'NOT_BOOKED' });
  expect(results).toEqual(['-5', '-7 NOT_COMPLETED']);
});

it('A day that is typed for all rows fills only the empty cells of payments', async () => {
  const list = [...listOf('Amount', 'Elm,-5'), ',Oak,-7', ',for March,', 'soon,Ash,-9', ',Total,-21'];
  const { rows } = await read(list, { 'ALL:day': '2026-03-01' });
  const results = rows.map(({ value, remarks }) => (value ? `${value.day} ${value.text}` : remarks[0]?.code));
  expect(results).toEqual(['2026-03-13 Elm', '2026-03-01 Oak for March', 'NO_DAY', 'NO_PAYMENT']);
});

describe('The chosen columns of a bank statement count, whatever their headings say', () => {
  const headings = 'Date,Text,Amount,Credit,Debit,Dr/Cr,Fee,Net,Balance,Currency,Status,Reference,Refund'.split(',');
  const common = { day: '2026-03-14', text: 'Elm', fee: '1.00', balance: '50.00', currency: 'EUR', status: 'Booked' };
  const layouts: Said[] = [
    { ...common, reference: 'R7', refund: '2.00', amount: '9.00', side: 'DR', net: '-10.00' },
    { ...common, reference: 'R7', refund: '2.00', in: '', out: '9.00' },
  ];

  it.each([...headings.keys()])('with the headings moved by %i', async (shift) => {
    for (const cells of layouts) {
      const meanings = bankMeanings.map((_, index) => bankMeanings[(index + shift) % bankMeanings.length]!);
      const columns = meanings.map((meaning, index) => ({
        column: String.fromCodePoint(65 + index),
        meaning: meaning in cells ? meaning : 'none',
      }));
      const list = [headings.join(), meanings.map((meaning) => cells[meaning] ?? '').join()];
      const { rows } = await read(list, { FEES: 'BESIDE_AMOUNT' }, { columns });
      const payment = { day: '2026-03-14', text: 'Elm', amount: '9', direction: 'OUT', reference: 'R7' };
      const value = { ...payment, fee: { amount: '1' }, closing: { amount: '50' } };
      expect(rows).toMatchObject([{ value, remarks: [{ code: 'REFUND' }] }]);
    }
  });
});
