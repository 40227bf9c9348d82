import { rowsOfText } from './text';

describe.each([',', ';', '\t'])('Quotes within quotes, between cells separated by %j', (separator) => {
  const line = (cells: readonly string[]) => cells.map((cell) => `"${cell}"`).join(separator);
  const names = [
    'Inn "Three Oaks"',
    '"Oaks" Inn',
    `Inn "Oaks"${separator} Ltd`,
    '12" pipe',
    'pipe 12"',
    '2" x 4" beam',
  ];

  it.each(names)('stay in %s, and the other cells lose theirs', (name) => {
    const rows = [
      ['Day', 'Name', 'Amount'],
      ['5', name, '62.50'],
      ['6', 'Two\nlines', '3'],
      ['7', 'Hall', name],
    ];
    expect(rowsOfText(rows.map(line).join('\n'))).toEqual(rows);
  });

  it('are read beside cells without quotes', () => {
    const text = ['Day|Name|Amount', '5|"12" pipe"|4', '6|"Old" Works|"5"'].join('\n').replaceAll('|', separator);
    expect(rowsOfText(text).slice(1)).toEqual([
      ['5', '12" pipe', '4'],
      ['6', '"Old" Works', '5'],
    ]);
  });

  it('are read where each whole line stands in quotes', () => {
    const rows = [
      ['Name', 'Amount'],
      ['Ada, Ltd', '5'],
    ];
    expect(rowsOfText(rows.map((cells) => `"${line(cells).replaceAll('"', '""')}"`).join('\n'))).toEqual(rows);
  });
});
