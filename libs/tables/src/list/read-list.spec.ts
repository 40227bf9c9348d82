import type { ListChoices } from '../choices';
import { editedRows } from './edited-rows';
import { figureReader } from './figures';
import type { ListKind } from './kind';
import type { Remembered } from './reading';
import { readList } from './read-list';

const debts: ListKind<'name' | 'amount', string, null> = {
  name: 'opening',
  file: '',
  meanings: ['name', 'amount'],
  needs: [['name'], ['amount']],
  rowReader(table) {
    const figure = figureReader(table.cells('amount'), 2, undefined, table.report);
    return (line) => {
      if (line.isTotal) throw line.skip('TOTAL');
      const amount = figure(line.cell('amount'));
      if (!amount) throw line.refuse('NO_AMOUNT', 'amount');
      return `${line.text('name')} ${amount.value}`;
    };
  },
};

const reading = (content: string, choices: ListChoices = {}, remembered: Remembered[] = []) =>
  readList(debts, { content, known: null, choices, remembered });

const read = async (...list: Parameters<typeof reading>) =>
  (await reading(...list)).rows.map(({ place, status, value, remarks }) =>
    [place, value ?? status, ...remarks.map(({ code, values }) => `${code} ${values['column']}`.trim())].join(' '),
  );

describe('Reading an imported list of any kind', () => {
  it('gives each row a status, and reports the title above the table', async () => {
    const list = 'Debts in dollars\nName;Amount\nAda;5\nBo;many\n\nTotal;5';
    expect(await read(list)).toEqual(['3 Ada 5', '4 WRONG NO_AMOUNT B', '6 SKIPPED TOTAL']);
    expect((await reading(list)).notes).toEqual([{ code: 'TITLE', values: { text: 'Debts in dollars' } }]);
  });

  it('reports rows with figures above the table in a note of their own, even after a very long title', async () => {
    const { notes } = await reading(`${'Our terms. '.repeat(30)}\nOld debts;Sum\nCy;7.50\nName;Amount\nAda;5`);
    expect(notes).toEqual([
      { code: 'TITLE', values: { text: expect.stringMatching(/^Our terms.*…$/) } },
      { code: 'ROWS_ABOVE', values: { count: 1, text: '3: Cy · 7.50' } },
    ]);
  });

  it.each(['#DIV/0!', '#N/A', '#NAME?', '#WERT!', '#¡VALOR!', '#NV', 'Err:502'])(
    'refuses a row with %s',
    async (cell) => expect(await read(`Name;Amount\n${cell};5`)).toEqual(['2 WRONG FAILED_FORMULA A']),
  );

  it.each([
    ['as it was written', 'Name,Amount\nAda,1,280.06\nBo,2.00\nCy,3.00'],
    ['after a spreadsheet saved it', 'Name,Amount,\nAda,1,280.06\nBo,2.00,\nCy,3.00,'],
  ])('asks about a row that has more cells than there are headings, in the file %s', async (_, list) => {
    expect(await read(list)).toEqual(['2 WAITING EXTRA_CELL C', '3 Bo 2', '4 Cy 3']);
    const answers = [{ question: 'EXTRA_CELL', answer: 'IGNORE' }];
    expect(await read(list, { answers })).toContain('2 Ada 1 UNUSED_CELL C');
  });

  it('applies the columns that a person chose, the cells they corrected and the rows they left out', async () => {
    const list = 'Name;Amount;Agreed\nAda;5;3\nBo;6;?\nCy;7;?';
    const choices = {
      columns: [{ column: 'C', meaning: 'amount' }],
      cells: [{ cell: 'C3', text: '4' }],
      leftOut: ['4'],
    };
    expect(await read(list, choices)).toEqual(['2 Ada 3', '3 Bo 4', '4 LEFT_OUT']);
    const { rows, columns } = await reading(list, choices);
    expect(rows.map(({ original }) => original)).toEqual([undefined, ['Bo', '6', '?'], undefined]);
    expect(columns.map(({ meaning }) => meaning)).toEqual(['name', 'none', 'amount']);
  });

  it('shows the approver a correction that empties a row, or changes a title or a heading', async () => {
    const cells = Object.entries({ A1: '', B2: 'Note', C2: 'Amount', A4: '', B4: '' });
    const list = 'In dollars\nName;Amount;Note\nAda;5;50\nBo;6;';
    const { rows } = await reading(list, { cells: cells.map(([cell, text]) => ({ cell, text })) });
    expect(editedRows(rows)).toEqual([
      { row: '1', inFile: 'In dollars', corrected: '–' },
      { row: '2', inFile: 'Name · Amount · Note', corrected: 'Name · Note · Amount' },
      { row: '4', inFile: 'Bo · 6', corrected: '–' },
    ]);
  });

  it('shows the approver only the name and the changed cell of a wide row that was corrected', async () => {
    const list = 'Name;Amount;A;B;C;D;E\nAda Mill;5;0;0;0;0;0';
    const { rows } = await reading(list, { cells: [{ cell: 'B2', text: '4' }] });
    expect(editedRows(rows)).toEqual([{ row: '2', inFile: 'Ada Mill · Amount: 5', corrected: 'Ada Mill · Amount: 4' }]);
  });

  it('skips total rows, and keeps names that only begin like a total, such as "Total Repairs"', async () => {
    const list = 'Name;Amount;Day\nGrand total;2\nSomme;2\nSummit;3\nTotal Repairs;4;2026-01-19';
    expect(await read(list)).toEqual(['2 SKIPPED TOTAL', '3 SKIPPED TOTAL', '4 Summit 3', '5 Total Repairs 4']);
  });

  it('names a missing column, even if the table stands below a letterhead', async () => {
    const { faults, columns } = await reading('Mill Ltd;Main Street;\nWho;What;Much\nAda;Oil;5\nBo;Oil;6');
    expect(faults).toEqual([{ code: 'NO_COLUMN', values: { meaning: 'name' } }]);
    expect(columns.map(({ heading }) => heading)).toEqual(['Who', 'What', 'Much']);
  });

  it('reads each table in the file, and names a table that it cannot use', async () => {
    const list = 'Name;Amount 1;Due\nAda;5;\nSuppliers\nAmount;Name\n6;Bo\nName;Invoice\nCy;A';
    expect(await read(list)).toEqual(['2 Ada 5', '5 Bo 6']);
    expect((await reading(list)).notes).toMatchObject([{ code: 'OTHER_TABLE', values: { row: 6 } }]);
  });

  it('reuses the choices made for an earlier list with the same headings, unless the cells contradict them', async () => {
    const { layout, questions } = await reading('Name;Amount;Agreed\nAda;1.250;1.250');
    expect(questions).toMatchObject([{ code: 'DECIMAL_MARK', answer: undefined }]);
    const columns = [{ column: 'C', meaning: 'amount' }];
    const answers = [{ question: 'DECIMAL_MARK', answer: 'COMMA' }];
    const earlier = [{ layout: layout!, columns, answers }];
    expect(await read('Name;Amount;Agreed\nAda;1;2.500', {}, earlier)).toEqual(['2 Ada 2500']);
    expect(await read('Name;Amount;Agreed\nAda;1;2.500\nBo;1;2.75', {}, earlier)).toEqual(['2 Ada 2.5', '3 Bo 2.75']);
    expect(await read('Name;Amount;Other\nAda;1;2', {}, earlier)).toEqual(['2 Ada 1']);
    // The same headings one column further right: the remembered letters would name other columns.
    expect((await reading(';Name;Amount;Agreed\n;Ada;1;2', {}, earlier)).remembered).toBeUndefined();
  });
});
