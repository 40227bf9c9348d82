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

  it.each(['Pay to 1234 5678 9012', '14/11/2025', 2025])('are known beside one cell with %s', (cell) => {
    const rows = [
      ['Name', 'Village', 'Phone', cell],
      ['Mill', 'Hills', '77', ''],
    ];
    expect(tableIn(rows).columns).toEqual({ name: [0], village: [1], phone: [2] });
  });

  it('begin a table also with a long number, so that later headings begin another', () => {
    const rows = [
      ['Name', 'Village', 'Phone', 'Account 12345678'],
      ['Mill', 'Hills', '77'],
      ['Name', 'Sex'],
      ['Ada', 'f'],
    ];
    expect(tableFinder('members')('', rows).map(({ heading }) => heading.row)).toEqual([1, 3]);
  });

  it('are matched cell by cell in the row that the person chose', () => {
    const rows = [
      ['Name', '14/11/2025', '15/11/2025'],
      ['Mill', '1', '2'],
    ];
    expect(tableFinder('members')('', rows, 1)[0]?.columns).toEqual({ name: [0] });
  });

  it.each([
    ['has its figure where the next row has one', ['0911223344', '']],
    ['has a second figure', ['0911223344', '12.50']],
  ])('are not seen in an entry that has their words and %s', (_, figures) => {
    const rows = [
      ['Business', 'Village', 'Contact', ...figures],
      ['Mill', 'Hills', 'Ada', '0911223355', ''],
    ];
    expect(tableIn(rows).heading.row).toBe(0);
  });

  it('tell the language of the list', () => {
    expect(tableIn([['Vorname', 'Nachname', 'Phone']]).language).toBe('de');
  });
});
