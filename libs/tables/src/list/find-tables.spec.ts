import type { Rows } from '../cell';
import { tableFinder } from './find-tables';

const tableIn = (rows: Rows) => tableFinder('members')('', rows)[0]!;

describe('The headings of a list', () => {
  it('are found below a title, in any language and spelling', () => {
    const rows = [['Membres 2026'], [''], ['N°', 'RAISON  SOCIALE', 'Telephone'], [1, 'Élan', '77'], ['', '', '']];
    expect(tableIn(rows)).toMatchObject({
      title: 'Membres 2026',
      heading: { row: 3 },
      columns: { enterprise: [1], phone: [2] },
      lines: [{ row: 4, cells: [1, 'Élan', '77'] }],
    });
  });

  it('are matched to fields by the longest known name that they contain', () => {
    const rows = [['Name of the responsible person', 'Short name', 'Name', 'Phone 1', 'Phone 2']];
    expect(tableIn(rows).columns).toEqual({ person: [0], name: [2], phone: [3, 4] });
    expect(tableIn(rows).proposed).toEqual({ name: [1] });
  });

  it('are recognised only if a row has at least two known names, since one word may be part of a title', () => {
    expect(tableIn([['Name'], ['Élan']]).heading.row).toBe(0);
  });

  it('are recognised when they are repeated on every page', () => {
    const heading = ['Name', 'Phone'];
    expect(tableIn([heading, ['Mill', 'Ada'], heading, ['Summit', '3']]).lines.map(({ row }) => row)).toEqual([2, 4]);
  });

  it('tell the language of the list', () => {
    expect(tableIn([['Vorname', 'Nachname', 'Phone']]).language).toBe('de');
  });
});
