import type { ListChoices } from '../choices';
import type { ListKind } from './kind';
import { readList } from './read-list';

const debts: ListKind<'name' | 'balance' | 'paid' | 'currency', string, null> = {
  name: 'opening',
  file: '',
  meanings: ['name', 'balance', 'paid', 'currency'],
  constants: ['currency'],
  needs: [['name'], ['balance']],
  rowReader: () => (line) =>
    debts.meanings
      .map((meaning) => line.text(meaning))
      .filter(Boolean)
      .join(' '),
};

const reading = (content: string, choices: ListChoices = {}) => readList(debts, { content, known: null, choices });

const read = async (...list: Parameters<typeof reading>) => {
  const { rows, questions, notes } = await reading(...list);
  return [
    ...rows.map(({ value, status }) => value ?? status),
    ...questions.map(({ code, options }) => `${code} ${options.join('')}`),
    ...notes.map(({ code, values }) => `${code} ${values['text']}`),
  ];
};

describe('Two columns of an imported list whose headings have the same meaning', () => {
  const list = 'Name;Opening balance;Closing balance\nAda;300;45';

  it.each([list, 'Name;Balance 2025;Balance 2026\nAda;300;45', 'Name;Balance;Outstanding\nAda;300;45'])(
    'raise the question which one to use, and the rows wait for the answer: %j',
    async (some) => expect(await read(some)).toEqual(['WAITING', 'COLUMN:balance BC']),
  );

  it.each<ListChoices>([
    { answers: [{ question: 'COLUMN:balance', answer: 'C' }] },
    { columns: [{ column: 'C', meaning: 'balance' }] },
  ])('are read from the chosen column alone, after the choice %j', async (choices) =>
    expect(await read(list, choices)).toEqual(['Ada 45', 'UNUSED_COLUMNS Opening balance']),
  );

  it('raise the question which one to use even while a required column is missing', async () => {
    const { faults, questions } = await reading('Nani;Opening balance;Closing balance\nAda;300;45');
    expect([...faults, ...questions].map(({ code }) => code)).toEqual(['NO_COLUMN', 'COLUMN:balance']);
  });

  it('raise no question if one is empty, or both have the same values', async () => {
    expect(await read('Name;Balance;Outstanding\nAda;;45')).toEqual(['Ada 45']);
    expect(await read('Name;Balance;Outstanding\nAda;45;45')).toEqual(['Ada 45', 'UNUSED_COLUMNS Outstanding']);
  });
});

describe('A column heading in an imported list', () => {
  it.each(['Paid', 'Paid in EUR', 'Paid 2026 (€)'])(
    'decides the meaning of its column if all its words are known, as in "%s"',
    async (heading) => expect(await read(`Name;Balance;${heading}\nAda;45;5`)).toEqual(['Ada 45 5']),
  );

  it('leaves its column unused if only one of its words is known, as in "Times paid late"', async () =>
    expect(await read('Name;Balance;Times paid late\nAda;45;5')).toEqual(['Ada 45', 'UNUSED_COLUMNS Times paid late']));

  it('is matched by its one known word, as in "Final balance", if a required field has no other column', async () =>
    expect(await read('Name;Final balance\nAda;45')).toEqual(['Ada 45']));
});

describe('A value that the importing person gives for all rows', () => {
  const answers = [{ question: 'ALL:currency', answer: 'EUR' }];

  it('fills a field for which the list has no column', async () =>
    expect(await read('Name;Balance\nAda;45', { answers })).toEqual(['Ada 45 EUR']));

  it('is ignored if the list has a column for that field', async () =>
    expect(await read('Name;Balance;Currency\nAda;45;USD', { answers })).toEqual(['Ada 45 USD']));
});

describe('The unused columns of an imported list', () => {
  it('are named in a note if they have values, even if they have no heading or the person left them out', async () => {
    const list = 'Name;;Balance;Paid;Note;Empty\nAda;x;45;5;late;';
    const columns = [{ column: 'D', meaning: 'none' }];
    expect(await read(list, { columns })).toEqual(['Ada 45', 'UNUSED_COLUMNS B, Paid, Note']);
  });

  it('are named by their letter if they have no heading, even while the rows wait for an answer', async () =>
    expect(await read('Name;;Opening balance;Closing balance\nAda;x;300;45')).toContain('UNUSED_COLUMNS B'));
});

describe('The columns that the preview of a very wide list shows', () => {
  it('include a used column far to the right, and example cells for a column that is filled only far below', async () => {
    const gap = ';x'.repeat(170);
    const rows = Array.from({ length: 300 }, () => 'Ada;');
    const { columns } = await reading(
      [`Name;Note${gap};Balance`, ...[...rows, 'Bo;late'].map((row) => `${row}${gap};5`)].join('\n'),
    );
    expect(columns).toHaveLength(150);
    expect([columns[1], columns.at(-1)]).toMatchObject([{ examples: ['late'] }, { column: 'FQ', meaning: 'balance' }]);
  });
});

describe('A second table with other headings in an imported list', () => {
  it('is skipped with the note OTHER_TABLE, and raises no question, if two of its columns have the same meaning', async () => {
    const { rows, notes, questions } = await reading('Name;Balance\nAda;5\nName;Open;Arrears\nBo;6;7');
    expect([rows.length, notes.map(({ code }) => code), questions]).toEqual([1, ['OTHER_TABLE'], []]);
  });
});

describe('The preview’s grouping of an imported list’s rows', () => {
  it('puts rows together that differ only in names and digits, and sets apart amounts with a minus sign or "CR"', async () => {
    const { rows } = await reading('Name;Balance\nAda;45.00\nBo Mill;1,200.50\nCy;-3.00\nDi;4.00 CR\nEd;7.10 CR');
    const shapes = rows.map(({ shape }) => shape);
    expect(shapes.map((shape) => shapes.indexOf(shape))).toEqual([0, 0, 2, 3, 3]);
  });
});
