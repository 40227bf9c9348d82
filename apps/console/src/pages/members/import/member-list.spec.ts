import { readList, type ListChoices } from '@jointly/tables';
import { members } from './member-list';

const reading = (lines: string[], choices: ListChoices = {}) =>
  readList(members, { content: lines.join('\n'), known: 'ET', choices });
const membersIn = async (...list: Parameters<typeof reading>) =>
  (await reading(...list)).rows.flatMap(({ value }) => value ?? []);

/** Each member as the list has it: name, who speaks for it, telephone numbers, village. */
const read = async (...lines: string[]): Promise<string[]> =>
  (await membersIn(lines)).map(({ name, person, phones, village }) =>
    [name, person, ...phones, village].filter(Boolean).join(', '),
  );

describe('An imported list of members', () => {
  it('joins a column of first names and a column of family names into full names', async () => {
    expect(await read('Prénom;Nom;Village', 'Awa;NDIAYE;Thiès')).toEqual(['Awa NDIAYE, Awa NDIAYE, Thiès']);
    expect(await read('First name;Father name;Village', 'Sara;Alemu;Ambo')).toEqual(['Sara Alemu, Sara Alemu, Ambo']);
  });

  it('may have telephone numbers under the heading "Contact Person Phone"', async () => {
    const list = ['Group Name,Contact Person Name,Contact Person Phone', 'Ambo Mill,Joyce,0911223344'];
    expect(await read(...list)).toEqual(['Ambo Mill, Joyce, +251911223344']);
  });

  it.each(['Person', 'Contact', 'Owner', 'Responsable', 'Personne', 'Persona', 'Nom de la personne'])(
    'may name the person who acts for a member in a column called "%s"',
    async (heading) => {
      expect(await read(`Enterprise;${heading};Phone`, 'Ambo Mill;Joyce;0911223344')).toEqual([
        'Ambo Mill, Joyce, +251911223344',
      ]);
    },
  );

  it('may have e-mail addresses under the heading "Person email"', async () => {
    const list = ['Enterprise;Person;Person email', 'Ambo Mill;Joyce;joyce@ambo.example'];
    expect(await membersIn(list)).toMatchObject([{ person: 'Joyce', email: 'joyce@ambo.example' }]);
  });

  it('is returned with the meaning that was detected for each column', async () => {
    const lines = ['N°;Enterprise;Tipo de persona;Phone;Age;;Empty', '1;Ambo Mill;Natural;0911223344;45;x;'];
    expect(await reading(lines)).toMatchObject({
      rows: [{ value: { name: 'Ambo Mill', phones: ['+251911223344'] } }],
      columns: ['none', 'enterprise', 'none', 'phone', 'none', 'none', 'none'].map((meaning) => ({ meaning })),
    });
  });

  it('keeps namesakes that differ, and leaves out a repeated row and one without a name', async () => {
    const list = ['Name;Village', 'Sara;Ambo', 'Sara;Holeta', 'SARA;Ambo', '---'];
    expect(await read(...list)).toEqual(['Sara, Ambo', 'Sara, Holeta']);
  });

  it('keeps relatives who share a name, a village and a phone', async () => {
    const list = ['Name;Village;Phone;Born', 'Sara;Ambo;0911223344;1960', 'Sara;Ambo;0911223344;1985'];
    expect((await membersIn(list)).map(({ yearOfBirth }) => yearOfBirth)).toEqual(['1960', '1985']);
  });

  it('gets a remark for each cell whose value is invalid and is not stored', async () => {
    const { rows } = await reading(['Name;Phone;Email;Sex;Born', 'Sara;0911 22;sara@;both;long ago']);
    expect(rows[0]!.value).toEqual({ name: 'Sara', phones: [] });
    expect(rows[0]!.remarks.map(({ values }) => values['column'])).toEqual(['B', 'C', 'D', 'E']);
  });

  it('may have several tables, each with its own order of columns', async () => {
    const men = ['Men;;', 'Name;Phone;Village', 'Abebe;0911223344;Ambo'];
    const women = ['Women;;', 'Name;Village;Phone', 'Sara;Holeta;0922334455'];
    expect(await read(...men, ...women)).toEqual(['Abebe, +251911223344, Ambo', 'Sara, +251922334455, Holeta']);
  });

  it('gives no members if none of its headings is known', async () => {
    expect(await read('Xa;Xb', 'Village Mill;0911223344', 'Town Press;0922334455')).toEqual([]);
  });

  it('is read with the column meanings and cell corrections that the user gave, with or without headings', async () => {
    const columns = [
      { column: 'A', meaning: 'enterprise' },
      { column: 'B', meaning: 'phone' },
    ];
    for (const headings of ['Xa;Tels.', '']) {
      const list = [headings, 'Ambo Mill;0911223344', 'Town Press;0922'];
      expect(await membersIn(list, { columns, cells: [{ cell: 'B3', text: '0922334455' }] })).toEqual([
        { name: 'Ambo Mill', phones: ['+251911223344'] },
        { name: 'Town Press', phones: ['+251922334455'] },
      ]);
    }
  });

  describe('The column for sex in a list of members', () => {
    const sexes = async (...cells: string[]) => {
      const list = ['Name;Sex', ...cells.map((cell, index) => `Mill ${index};${cell}`)];
      return (await membersIn(list)).map(({ sex }) => sex);
    };

    it.each([
      ['FEMALE', ['F', 'female', 'Femme', 'Féminin', 'Mujer', 'Mulher', 'W', 'ሴት', 'FEMENINO']],
      ['FEMALE', ['Madame', 'Mme', 'Mlle', 'MISS', 'Ms.', 'Mrs', 'Sra.', 'Señora', 'W/ro', 'ወ/ሮ']],
      ['MALE', ['M', 'male', 'Homme', 'Masculin', 'Hombre', 'HOMEM', 'Varón', 'ወንድ']],
      ['MALE', ['M.', 'Mr', 'Monsieur', 'Sr.', 'Ato', 'አቶ']],
    ])('is read %s: %j', async (sex, cells) => {
      for (const cell of cells) expect([cell, ...(await sexes(cell))]).toEqual([cell, sex]);
    });

    it('reads "M" as female (Spanish "mujer") if other rows have "H" ("hombre")', async () => {
      expect(await sexes('M', 'H')).toEqual(['FEMALE', 'MALE']);
      expect(await sexes('M', 'F')).toEqual(['MALE', 'FEMALE']);
      expect(await sexes('M', 'F', 'H')).toEqual([undefined, 'FEMALE', 'MALE']);
    });

    it('gives no value for an unknown word', async () => {
      expect(await sexes('Mixed', 'Members', 'Firm', 'M/F', 'Handicraft')).toEqual(Array(5).fill(undefined));
    });
  });
});
