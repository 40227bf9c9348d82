import { rowsOfText } from './text';

describe.each([',', ';', '\t'])('Unescaped quotes inside quoted cells that are separated by %j', (separator) => {
  const line = (cells: readonly string[]) => cells.map((cell) => `"${cell}"`).join(separator);
  const names = [
    'Inn "Three Oaks"',
    '"Oaks" Inn',
    `Inn "Oaks"${separator} Ltd`,
    '12" pipe',
    'pipe 12"',
    '2" x 4" beam',
  ];

  it.each(names)('are kept in the cell %s, while the enclosing quotes of all cells are removed', (name) => {
    const rows = [
      ['Day', 'Name', 'Amount'],
      ['5', name, '62.50'],
      ['6', 'Two\nlines', '3'],
      ['7', 'Hall', name],
    ];
    expect(rowsOfText(rows.map(line).join('\n'))).toEqual(rows);
  });

  it('are read correctly beside cells without quotes', () => {
    const text = ['Day|Name|Amount', '5|"12" pipe"|4', '6|"Old" Works|"5"'].join('\n').replaceAll('|', separator);
    expect(rowsOfText(text).slice(1)).toEqual([
      ['5', '12" pipe', '4'],
      ['6', '"Old" Works', '5'],
    ]);
  });

  it('are read correctly if each whole line is enclosed in quotes', () => {
    const rows = [
      ['Name', 'Amount'],
      ['Ada, Ltd', '5'],
    ];
    expect(rowsOfText(rows.map((cells) => `"${line(cells).replaceAll('"', '""')}"`).join('\n'))).toEqual(rows);
  });
});
