import { read } from '../past-actions/reading.fixture';
import { sumUpOmitted } from './omitted';

const question = 'MISMATCH:TOTAL_ROW';
const amounts = 'Member;Amount|@Alder;10.00|@Cedar;25.00';
const quantities = 'Price per kg;Alder kg;Cedar kg|@2.00;3;4|@5.00;10;20';

/** A bar ends a row. "@" begins an action, and "+" is a further row of one shared action. */
function readRows(list: string, answers: Record<string, string> = {}, choices: Parameters<typeof read>[2] = {}) {
  let count = 0;
  const rows = list.replaceAll(/[@+]/g, (sign) =>
    sign === '@' ? `2025-10-1${++count};Lot ${count};` : '2025-10-10;Oats;',
  );
  return read(
    `Date;Title;${rows.replaceAll('|', '\n')}`,
    { KIND: 'PURCHASE', 'KIND:PURCHASE': 'PURCHASE', 'KIND:MACHINE': 'MACHINE', ...answers },
    choices,
  );
}

/** Reads a list as the preview does, and lists how many totals fit, the open questions and the wrong rows. */
async function check(list: string, answers: Record<string, string> = {}, choices: Parameters<typeof read>[2] = {}) {
  const { checks, open, wrong } = await readRows(list, answers, { isPreview: true, ...choices });
  return [checks.find(({ code }) => code === 'TOTAL_ROW')?.passed ?? 0, ...open, ...wrong];
}

describe('A row of totals', () => {
  it.each([
    ['a grand total', `${amounts}|Total;;;#`, '35.00', 1],
    ['a total with a currency', `${amounts}|TOTAL:;;;€ #`, '35.00', 1],
    ['a month’s total', `${amounts}|Total October;;;#`, '35.00', 1],
    ['subtotals', `${amounts}|Subtotal;;;35|@Alder;7|Subtotal;;;7|Grand total;;;#`, '42', 3],
    ['a running total', `${amounts}|Total;;;35|@Alder;7|Total;;;#`, '42', 2],
    ['a total above its rows', 'Member;Amount|Total;;;#|@Alder;10|@Cedar;25', '35', 1],
    ['repeated headings', `${amounts}||Date;Title;Member;Amount|@Alder;7|Total;;;#`, '42', 1],
    ['rounded cells', 'Member;Amount|@Alder;3.33|@Alder;3.33|@Alder;3.33|Total;;;#', '10.00', 1],
    ['a rounded total', 'Member;Amount|@Alder;3.30|@Alder;7.10|Total;;;#', '10', 1],
    ['hours', 'Member;Hours;Amount|@Alder;1h30;3|@Alder;0h45;2|Total;;;#;5', '2h15', 1],
    ['members’ quantities', `${quantities}|Total;;3.50;13;#`, '24', 1],
    ['money below quantities', `${quantities}|Total;;;56.00;#`, '108.00', 1],
  ])('confirms or contradicts a list with %s', async (_, list, total, count) => {
    expect(await check(list.replace('#', total))).toEqual([count]);
    expect(await check(list.replace('#', `1${total}`))).toEqual([count - 1, question]);
  });

  it.each(['Total due', 'Total paid', 'Total per person', 'Total incl. VAT', 'Total Alder'])(
    'may differ as "%s"',
    async (label) => {
      expect(await check(`${amounts}|${label};;;17.50`)).toEqual([0]);
    },
  );

  it('may include another kind of total above it', async () => {
    expect(await check(`${amounts}|Subtotal;;;35|Total VAT;;;7|Total;;;42`)).toEqual([1]);
  });

  it.each([
    ['Opening balance;;;100', 135, []],
    ['Opening balance: -100', 65, []],
    ['Opening balance;;;100', 145, [question]],
    ['Freight;;;100', 135, [question]],
  ])('may include only a balance above the headings: %s, total %d', async (above, total, open) => {
    const text = `${above}\nDate;Title;Member;Amount\n2025-10-14;Oats;Alder;35\nTotal;;;${total}`;
    expect(await read(text, { KIND: 'PURCHASE' }, { isPreview: true })).toMatchObject({ open });
  });

  it('may stand for the last rows only, if it is one of several', async () => {
    expect(await check(`${amounts}|@Alder;7|Total;;;32|Total;;;42`)).toEqual([1]);
  });

  it.each(['35', '10'])('may be %s if a row is left out', async (total) => {
    expect(await check(`${amounts}|Total;;;${total}`, {}, { leftOut: ['3'] })).toEqual([1]);
  });

  it('may count a corrected cell as the file has it', async () => {
    expect(await check(`${amounts}|Total;;;35`, {}, { cells: [{ cell: 'D2', text: '14' }] })).toEqual([0]);
  });

  it('waits until the other rows are readable', async () => {
    expect(await check(`${amounts}|@Alder;many|Total;;;99`)).toEqual([0, '4 NOT_A_FIGURE']);
  });

  it('shows whether a repeated amount is the action’s', async () => {
    const list = 'Member;Quantity (kg);Amount|+Alder;1;30|+Cedar;2;30|Total;;;3;30';
    expect(await check(list, { 'REPEATED:amount': 'ACTION' })).toEqual([1]);
    expect(await check(list, { 'REPEATED:amount': 'MEMBER' })).toEqual([0, question]);
  });

  it.each([`${amounts}|Total;;;10`, 'Member;Amount|@Alder;1.500|@Cedar;2.500|@Cedar;30|Total;;;4.000'])(
    'gives a program a note in place of the question if it is out of date: %s',
    async (list) => {
      const { open, wrong, notes, checks } = await readRows(list);
      expect([...open, ...wrong]).toEqual([]);
      expect(notes.map(({ code }) => code)).toContain(question);
      expect(checks).toEqual([{ code: 'TOTAL_ROW', passed: 0, failed: 1 }]);
    },
  );

  it('finds a misread decimal mark, and takes the right one', async () => {
    const list = 'Member;Amount|@Alder;1.500|@Alder;2.500|@Cedar;3|Total;;;7';
    expect(await readRows(list)).toMatchObject({ open: [question], notes: [{ code: 'DECIMAL_MARK' }] });
    expect(await check(list, { DECIMAL_MARK: 'DOT' })).toEqual([1]);
  });

  it('finds a subtotal that was read as an entry, and leaves several ways on', async () => {
    const list = `${amounts}|@Alder;35|Total;;;35`;
    const { questions } = await readRows(list, {}, { isPreview: true });
    expect(questions.at(-1)?.values).toMatchObject({ row: '5', text: '35', sum: '70' });
    expect(await check(list, { [question]: 'IGNORE' })).toEqual([0]);
    expect(await check(list, { [question]: 'CORRECT' })).toEqual([0, '5 MISMATCH']);
    expect(await check(list, {}, { leftOut: ['4'] })).toEqual([1]);
    expect(await check(list, {}, { leftOut: ['5'] })).toEqual([0]);
  });
});

describe('The rows that are not imported', () => {
  it.each([
    [`${amounts}|@Alder;many|Total;;;35`, 2, 10, 1],
    [`${amounts}|@Alder;5 USD`, 2, 10, 1],
    [`${amounts}|@Alder;o.50|@Cedar;5%`, 3, 10, 2],
    ['Member;Quantity (kg);Price per kg|@Alder;3;2.50|@Cedar;20;o.50', 2, 7.5, 1],
    [`${amounts}|;;-;0.00|0;0;;€ -|March;;;`, 1, 10, 0],
    [quantities, 1, 14, 0],
    ['Member;Quantity (kg);Price per kg|@Alder;3;2.50', 1, 7.5, 0],
    ['Alder EUR;Cedar EUR|@3;4', 1, 7, 0],
  ])('are counted and added up in %s', async (list, count, positive, unreadableCount) => {
    const { rows } = await readRows(list, {}, { leftOut: ['2'] });
    expect(sumUpOmitted(rows)).toEqual({ count, positive, negative: 0, unreadableCount });
  });
});
