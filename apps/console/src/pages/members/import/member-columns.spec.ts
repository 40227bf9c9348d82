import { isEqual } from 'es-toolkit';
import { columnName, readList, type ColumnChoice } from '@jointly/tables';
import { meanings } from './member-columns';
import { members } from './member-list';

/** The open questions and faults, or else the first member with the columns that are named as not used. */
async function read(lines: readonly string[], answers: Readonly<Record<string, string>> = {}) {
  const choices = { answers: Object.entries(answers).map(([question, answer]) => ({ question, answer })) };
  const list = await readList(members, { content: lines.join('\n'), known: 'ET', choices });
  const open = [...list.faults, ...list.questions.filter(({ answer }) => !answer)];
  if (open.length > 0) return open.map(({ code, values }) => `${code} ${values['text'] ?? ''}`.trim()).join();
  const unused = list.notes.find(({ code }) => code === 'UNUSED_COLUMNS')?.values['text'];
  return `${Object.values(list.rows[0]?.value ?? {})
    .flat()
    .join()}; unused: ${unused ?? ''}`;
}

const withRows = (headings: string, row: (number: number) => string) => [headings, ...[1, 2, 3, 4].map(row)];

describe('The columns of a list of members', () => {
  it.each([
    ['Region name;Dairy name;Phone', 'COLUMN:enterprise Region name, Dairy name'],
    ['Region name;Dairy;Phone', 'COLUMN:enterprise Region name, Dairy'],
    ['Business;Trade name;Phone', 'COLUMN:enterprise Business, Trade name'],
  ])('must be assigned by the user if the headings are %s', async (headings, asked) => {
    const list = withRows(headings, (number) => `Hills ${number};Elm ${number};091122334${number}`);
    expect(await read(list)).toBe(asked);
    expect(await read(list, { 'COLUMN:enterprise': 'B' })).toBe(
      `Elm 1,+251911223341; unused: ${headings.split(';')[0]}`,
    );
  });

  it('are not read as member names if headed "Region name", so a list with no other names is refused', async () => {
    const list = withRows('Region name;Phone', (number) => `North;091122334${number}`);
    expect(await read(list)).toBe('NO_COLUMN');
  });

  it.each([
    ['Name;Business type', (number: number) => `Elm ${number};Dairy`, 'Elm 1; unused: Business type'],
    [
      'Name;Registration date',
      (number: number) => `Elm ${number};2020-01-0${number}`,
      'Elm 1; unused: Registration date',
    ],
    ['Name;Web address', (number: number) => `Elm ${number};www.elm${number}.example`, 'Elm 1; unused: Web address'],
    ['Business;Owner;Ring', (number: number) => `Elm ${number};Ada;091122334${number}`, 'Elm 1,Ada; unused: Ring'],
    ['Name;TIN;Member no', (number: number) => `Elm ${number};77${number};${number}`, 'Elm 1,771,1; unused: '],
  ])('are listed as unread if nothing is stored from them: %s', async (headings, row, result) => {
    expect(await read(withRows(headings, row))).toBe(result);
  });

  it('must be assigned by the user if two of them could hold the contact person', async () => {
    expect(await read(['Business;Name;Manager', 'Elm;Ada;Bea'])).toBe('COLUMN:person Name, Manager');
  });
});

it.each(['N/A', 'n.a.', 'NA', 'none', 'Néant', 'no aplica', 'k. A.', 'n.v.t.', '?'])(
  'A member has no person, village or number "%s"',
  async (text) => {
    const list = ['Business;Contact person;Village;TIN;Member no', `Elm${`;${text}`.repeat(4)}`];
    expect(await read(list)).toBe('Elm; unused: ');
  },
);

it('A member number is refused for a second name, and tells namesakes apart', async () => {
  const { rows } = await readList(members, { content: 'Member no;Name\n7;Elm\n8;Elm\n007;Oak\n07;Elm', known: 'ET' });
  expect(rows.map(({ status }) => status)).toEqual(['TAKEN', 'TAKEN', 'WRONG', 'SKIPPED']);
});

it.each([
  ['Member ID', '23456789'],
  ['Member number', '0911 22 33 45'],
  ['Member code', 'ada@example.org'],
  ['N° de socio (DNI)', '12345678Z'],
  ['Tessera', 'RSSMRA80A01H501U'],
  ['Sponsor member no', '12'],
])('"%s" with %s is stored as the member number only if the person says so', async (heading, number) => {
  const list = [`Name;${heading}`, `Elm;${number}`];
  expect(await read(list)).toBe(`OWN_NUMBERS ${number}`);
  expect(await read(list, { OWN_NUMBERS: 'NO' })).toBe('Elm; unused: ');
  expect(await read(list, { OWN_NUMBERS: 'YES' })).toBe(`Elm,${number}; unused: `);
});

it.each(['ID', 'No.', 'N°', 'ID number'])('A column "%s" has no member numbers', async (heading) => {
  expect(await read([`${heading};Name`, '1;Elm', '2;Oak'])).toBe(`Elm; unused: ${heading}`);
});

it.each(['new', '0'])('Among member numbers, "%s" is none', async (text) => {
  expect(await read(['Name;Member no', `Elm;${text}`, 'Oak;7', 'Yew;8'])).toBe('Elm; unused: ');
});

describe('A column that the person chose', () => {
  const cells = {
    enterprise: 'Elm Dairy',
    name: 'Ada Hill',
    givenName: 'Bea',
    surname: 'Stone',
    person: 'Cora Lake',
    phone: '0911223344',
    email: 'ada@example.org',
    village: 'Hills',
    registrationNumber: 'R-77',
    memberNumber: '12',
    sex: 'female',
    yearOfBirth: '1980',
  };
  const headings = [
    'Business',
    'Name',
    'First name',
    'Surname',
    'Owner',
    'Contact',
    'Phone',
    'E-mail',
    'Village',
  ].concat(['Registration date', 'Member number', 'Old member number', 'Sex', 'Year of birth', 'Elm Dairy', '%', 'kg']);

  async function readMembers(rows: readonly (readonly string[])[], columns?: readonly ColumnChoice[]) {
    const answers = Object.entries({ HEADING_ROW: '1', OWN_NUMBERS: 'YES' }).map(([question, answer]) => ({
      question,
      answer,
    }));
    const content = rows.map((row) => row.join(';')).join('\n');
    const list = await readList(members, { content, known: 'ET', choices: { columns, answers } });
    return { values: list.rows.map(({ value }) => value), columns: list.columns };
  }

  it.each(meanings)('is read as %s below any heading, and so is the layout that is reported', async (meaning) => {
    const isName = ['enterprise', 'name'].includes(meaning);
    const first = isName ? ['Village', cells.village] : ['Business', cells.enterprise];
    const toRows = (heading: string) => [
      [first[0]!, heading],
      [first[1]!, cells[meaning]],
    ];
    const choice = [{ column: columnName(1), meaning }];
    const { values } = await readMembers(toRows('Zq'), choice);
    expect(JSON.stringify(values)).toContain(cells[meaning].slice(1).replace('emale', 'EMALE'));
    const vetoes: string[] = [];
    for (const heading of headings) {
      const chosen = await readMembers(toRows(heading), choice);
      const again = await readMembers(toRows(heading), chosen.columns);
      if (!isEqual(chosen.values, values) || !isEqual(again, chosen)) vetoes.push(heading);
    }
    expect(vetoes).toEqual([]);
  });
});
