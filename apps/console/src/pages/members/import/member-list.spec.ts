import { readTable } from '@jointly/tables';
import { readMembers } from './member-list';

/** Each member as the list has it: name, who speaks for it, telephone numbers, village. */
const read = async (...lines: string[]): Promise<string[]> => {
  const list = readMembers((await readTable(lines.join('\n'))).rows, 'ET');
  return list.members.map(({ name, person, phones, village }) =>
    [name, person, ...phones, village].filter(Boolean).join(', '),
  );
};

describe('An imported list of members', () => {
  it('may have family names in a column called only "Name"', async () => {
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
    const { rows } = await readTable('Enterprise;Person;Person email\nAmbo Mill;Joyce;joyce@ambo.example');
    expect(readMembers(rows, 'ET').members).toMatchObject([{ person: 'Joyce', email: 'joyce@ambo.example' }]);
  });

  it('is returned with the meaning that was detected for each column', async () => {
    const lines = ['N°;Enterprise;Tipo de persona;Phone;Age;;Empty', '1;Ambo Mill;Natural;0911223344;45;x;'];
    const { rows } = await readTable(lines.join('\n'));
    expect(readMembers(rows, 'ET')).toMatchObject({
      members: [{ name: 'Ambo Mill', phones: ['+251911223344'] }],
      columns: ['none', 'enterprise', 'none', 'phone', 'none', 'none', 'none'].map((meaning) => ({ meaning })),
    });
  });

  it('keeps namesakes that differ, and leaves out a repeated row and one without a name', async () => {
    const list = ['Name;Village', 'Sara;Ambo', 'Sara;Holeta', 'SARA;Ambo', '---'];
    expect(await read(...list)).toEqual(['Sara, Ambo', 'Sara, Holeta']);
  });

  it('may have several tables, each with its own order of columns', async () => {
    const men = ['Men;;', 'Name;Phone;Village', 'Abebe;0911223344;Ambo'];
    const women = ['Women;;', 'Name;Village;Phone', 'Sara;Holeta;0922334455'];
    expect(await read(...men, ...women)).toEqual(['Abebe, +251911223344, Ambo', 'Sara, +251922334455, Holeta']);
  });

  it('gives no members if none of its headings is known', async () => {
    expect(await read('Xa;Xb', 'Village Mill;0911223344', 'Town Press;0922334455')).toEqual([]);
  });

  it('is read with the columns and the cells that a person chose, with or without headings', async () => {
    const columns = [
      { column: 'A', meaning: 'enterprise' },
      { column: 'B', meaning: 'phone' },
    ];
    for (const headings of ['Xa;Tels.', '']) {
      const { rows } = await readTable(`${headings}\nAmbo Mill;0911223344\nTown Press;0922`);
      expect(readMembers(rows, 'ET', { columns, cells: [{ cell: 'B3', text: '0922334455' }] }).members).toEqual([
        { row: 2, name: 'Ambo Mill', phones: ['+251911223344'] },
        { row: 3, name: 'Town Press', phones: ['+251922334455'] },
      ]);
    }
  });

  describe('The column for sex in a list of members', () => {
    const sexes = async (...cells: string[]) => {
      const { rows } = await readTable(['Name;Sex', ...cells.map((cell, index) => `Mill ${index};${cell}`)].join('\n'));
      return readMembers(rows, 'ET').members.map(({ sex }) => sex);
    };

    it.each([
      ['FEMALE', ['F', 'female', 'Femme', 'Féminin', 'Mujer', 'Mulher', 'W', 'ሴት', 'FEMENINO']],
      ['FEMALE', ['Madame', 'Mme', 'Mlle', 'MISS', 'Ms.', 'Mrs', 'Sra.', 'Señora', 'W/ro', 'ወ/ሮ']],
      ['MALE', ['M', 'male', 'Homme', 'Masculin', 'Hombre', 'HOMEM', 'Varón', 'ወንድ']],
      ['MALE', ['M.', 'Mr', 'Monsieur', 'Sr.', 'Ato', 'አቶ']],
    ])('is read %s: %j', async (sex, cells) => {
      for (const cell of cells) expect([cell, ...(await sexes(cell))]).toEqual([cell, sex]);
    });

    it('reads "M" as a woman if men are marked "H"', async () => {
      expect(await sexes('M', 'H')).toEqual(['FEMALE', 'MALE']);
      expect(await sexes('M', 'F')).toEqual(['MALE', 'FEMALE']);
      expect(await sexes('M', 'F', 'H')).toEqual([undefined, 'FEMALE', 'MALE']);
    });

    it('gives no value for an unknown word', async () => {
      expect(await sexes('Mixed', 'Members', 'Firm', 'M/F', 'Handicraft')).toEqual(Array(5).fill(undefined));
    });
  });
});
