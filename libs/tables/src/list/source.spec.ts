import { utils, write } from '@e965/xlsx';
import { strToU8 } from 'fflate';
import { workbook } from '../workbook.fixture';
import type { ListKind } from './kind';
import type { Remembered } from './reading';
import { readList } from './read-list';

const debts: ListKind<'name' | 'amount', string, null> = {
  name: 'opening',
  file: '',
  meanings: ['name', 'amount'],
  needs: [['name'], ['amount']],
  readsAllSheets: true,
  rowReader: () => (line) => `${line.text('name')} ${line.text('amount')}`,
};

function saved(sheets: Readonly<Record<string, string>>, hiddenRow?: number): Uint8Array {
  const book = utils.book_new();
  for (const [name, text] of Object.entries(sheets)) {
    const sheet = utils.aoa_to_sheet(text.split('\n').map((line) => line.split(';')));
    sheet['!rows'] = text.split('\n').map((_, index) => ({ hidden: index + 1 === hiddenRow }));
    utils.book_append_sheet(book, sheet, name);
  }
  return write(book, { bookType: 'xlsx', type: 'buffer' }) as Uint8Array;
}

const toAnswers = (said: Readonly<Record<string, string>>) =>
  Object.entries(said).map(([question, answer]) => ({ question, answer }));

const columns = [
  { column: 'A', meaning: 'name' },
  { column: 'B', meaning: 'amount' },
];

async function read(content: Uint8Array | string, said = {}, remembered?: Remembered[]) {
  const choices = { answers: toAnswers(said), ...(!remembered && { columns }) };
  const reading = await readList(debts, { content, known: null, choices, ...(remembered && { remembered }) });
  return {
    ...reading,
    values: reading.rows.map(({ place, value, remarks }) =>
      [place, value, ...remarks.map(({ code }) => code)].join(' '),
    ),
    unread: reading.notes.flatMap(({ code, values }) => (code === 'TITLE' ? [] : `${code} ${values['sheet']}`)),
  };
}

describe('A sheet of an imported workbook', () => {
  const file = saved({ Old: 'Name;Amount\nAda;1', New: 'Nani;Kiasi\nBo;2', More: 'Rest\nNani;Kiasi\nCy;3' });

  it('can be chosen by its name, and the sheets that are not read are reported', async () => {
    const { values, unread } = await read(file, { SHEET: 'New' });
    expect([values, unread]).toEqual([['2 Bo 2'], ['OTHER_SHEET Old', 'OTHER_SHEET More']]);
  });

  it('is read together with the other sheets if the person says so', async () => {
    const { values } = await read(file, { SHEET: 'New', OTHER_SHEETS: 'TAKE' });
    expect(values).toEqual(['Old!2 Ada 1', '2 Bo 2', 'More!3 Cy 3']);
  });

  it('can be chosen by its position, such as "#2", if its name is too long for an answer', async () => {
    const long = saved({ Old: 'Name;Amount\nAda;1', ['x'.repeat(31)]: 'Name;Amount\nBo;2' });
    expect((await read(long, { SHEET: '#2' })).values).toEqual(['2 Bo 2']);
  });

  it.each([
    [{ SHEET: 'Gone' }, 'SHEET', ['Old', 'New', 'More']],
    [{ HEADING_ROW: '9' }, 'HEADING_ROW', ['0', '1', '2']],
    [{ HEADING_ROW: 'top' }, 'HEADING_ROW', ['0', '1', '2']],
  ])('is not read after the invalid answer %j, and the question is asked again', async (said, code, options) => {
    expect(await read(file, said)).toMatchObject({ rows: [], questions: [{ code, options, answer: undefined }] });
  });
});

describe('The heading row of an imported list', () => {
  const list = 'Name of the club;Amount of dues\nNani;Kiasi\nBo;2';

  it('can be chosen by the person, who can also say that there is none', async () => {
    expect((await read(list)).values).toEqual(['2 Nani Kiasi', '3 Bo 2']);
    expect((await read(list, { HEADING_ROW: '2' })).values).toEqual(['3 Bo 2']);
    expect((await read('Ada;one\nBo;two', { HEADING_ROW: '0' })).values).toEqual(['1 Ada one', '2 Bo two']);
  });

  it('is not applied to a later table that has its own headings', async () => {
    const { values } = await read(`${list}\nAmount;Name\n3;Cy`, { HEADING_ROW: '2' });
    expect(values).toEqual(['3 Bo 2', '5 Cy 3']);
  });

  it('is remembered with its sheet, and is found in the next file even if it has moved to another row', async () => {
    const said = { SHEET: 'New', HEADING_ROW: '2' };
    const first = 'Name;Amount\nAda;1';
    const { layout = '' } = await read(saved({ Old: first, New: list }), said);
    const remembered = [{ layout, columns, answers: toAnswers(said) }];
    const next = await read(saved({ Old: first, New: `May\n${list}` }), {}, remembered);
    expect([next.values, next.source?.chosen]).toEqual([['4 Bo 2'], { sheet: 'New', row: '3' }]);
    const other = await read(saved({ Old: first, New: 'Name;Amount\nCy;3' }), {}, remembered);
    expect(other.values).toEqual(['2 Ada 1', 'New!2 Cy 3']);
  });
});

it('Hidden rows of a workbook are reported and left out, unless the person chooses to include them', async () => {
  const file = saved({ All: 'Name;Amount\nAda;1\nBo;2' }, 3);
  expect(await read(file)).toMatchObject({
    values: ['2 Ada 1'],
    unread: ['HIDDEN All'],
    questions: [{ code: 'HIDDEN_ROWS', answer: 'LEAVE_OUT' }],
  });
  expect(await read(file, { HIDDEN_ROWS: 'TAKE' })).toMatchObject({
    values: ['2 Ada 1', '3 Bo 2'],
    unread: [],
    hidden: [],
  });
});

it.each([
  ['<strike/>', 'FFFFFFFF', ' FADED'],
  ['<color rgb="FFA6A6A6"/>', 'FFFFFFFF', ' FADED'],
  ['<color theme="0" tint="-0.35"/>', 'FFFFFFFF', ' FADED'],
  ['', 'FFBFBFBF', ' FADED'],
  ['<strike val="0"/><color rgb="FF333333"/>', 'FFF2F2F2', ''],
  ['<color rgb="FFA60000"/>', 'FFFFFF00', ''],
])(
  'A row in the font "%s" on the fill %s gets the remark "%s", unless the whole column has that style',
  async (font, fill, remark) => {
    const fonts = `<fonts><font/><font>${font}</font></fonts>`;
    const fills = `<fills><fill/><fill><patternFill patternType="solid"><fgColor rgb="${fill}"/></patternFill></fill></fills>`;
    const formats = '<cellXfs><xf numFmtId="0"/><xf numFmtId="0" fontId="1" fillId="1"/></cellXfs>';
    const styles = `<styleSheet>${fonts}${fills}${formats}</styleSheet>`;
    const cell = (name: string, text: string, style: number) =>
      `<c r="${name}" s="${style}" t="inlineStr"><is><t>${text}</t></is></c>`;
    const row = (number: number, name: string, amount: string, style = 0) =>
      `<row r="${number}">${cell(`A${number}`, name, style)}${cell(`B${number}`, amount, 1)}</row>`;
    const rows = row(1, 'Name', 'Amount') + row(2, 'Ada', '1') + row(3, 'Bo', '2', 1);
    const { values } = await read(workbook([rows], { 'xl/styles.xml': strToU8(styles) }));
    expect(values).toEqual(['2 Ada 1', `3 Bo 2${remark}`]);
  },
);
