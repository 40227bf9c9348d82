import { findTable } from './headings';

const headings = {
  name: ['name', 'raison sociale', 'empresa'],
  owner: ['owner', 'responsable'],
  phone: ['phone', 'téléphone', 'teléfono'],
};

describe('The headings of a list', () => {
  it('are found below a title, in any language and spelling', () => {
    const rows = [['Membres 2026'], [''], ['N°', 'RAISON  SOCIALE', 'Telephone'], [1, 'Élan', '77'], ['', '', '']];
    expect(findTable(rows, headings)).toMatchObject({
      heading: { row: 3 },
      columns: { name: [1], phone: [2] },
      lines: [{ row: 4, cells: [1, 'Élan', '77'] }],
    });
  });

  it('match longer headings by the longest known name, and prefer an exact match', () => {
    const rows = [['Name of owner', 'Village name', 'Name', 'Phone 1', 'Phone 2']];
    expect(findTable(rows, headings)?.columns).toEqual({ owner: [0], name: [2, 1], phone: [3, 4] });
  });

  it('need at least two known names, since one word may be part of a title', () => {
    expect(findTable([['Name'], ['Élan']], headings)).toBeUndefined();
  });

  it('may be repeated on every page, and rows with totals are set apart', () => {
    const heading = ['Name', 'Phone'];
    const rows = [heading, ['Total Repairs', 'Ada'], heading, ['Grand total', '2'], ['Somme', 2], ['Summit', '3']];
    const table = findTable(rows, headings)!;
    expect(table.lines.map(({ row }) => row)).toEqual([2, 6]);
    expect(table.totals.map(({ row }) => row)).toEqual([4, 5]);
  });
});
