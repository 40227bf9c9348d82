// The ways in which Windows and spreadsheets save a sheet.
import { columnName } from '../choices';
import { workbook } from '../workbook.fixture';
import type { Dice } from './dice';
import type { Value } from './known-list';
import type { SheetRow } from './sheet';
import { dayNumberOf, type Spelling } from './spelling';

interface SavedFile {
  readonly bytes: Uint8Array;
  /** The content, for the message of a failure. */
  readonly text: string;
}

export function save(rows: readonly SheetRow[], spelling: Spelling, dice: Dice): SavedFile {
  const isWorkbook = dice.has('saved as .xlsx');
  const text = isWorkbook ? toXml(rows) : toText(rows, spelling, dice);
  return { text, bytes: isWorkbook ? workbook([text]) : encode(text, dice) };
}

function toXml(rows: readonly SheetRow[]): string {
  const toCell = (value: Value, name: string): string => {
    if (typeof value === 'string')
      return `<c r="${name}" t="inlineStr"><is><t>${value.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</t></is></c>`;
    return 'day' in value
      ? `<c r="${name}" s="1"><v>${dayNumberOf(value.day)}</v></c>`
      : `<c r="${name}"><v>${value.figure}</v></c>`;
  };
  const toRow = ({ cells }: SheetRow, row: number) =>
    cells.map((value, column) => (value === '' ? '' : toCell(value, `${columnName(column)}${row}`))).join('');
  return rows.map((row, index) => `<row r="${index + 1}">${toRow(row, index + 1)}</row>`).join('\n');
}

function toText(rows: readonly SheetRow[], { spell }: Spelling, dice: Dice): string {
  const separator = dice.pick([';', ',', '\t']);
  const quotesAll = dice.has('all cells in quotes');
  const padding = dice.has('blanks behind cells') ? ' ' : '';
  // A spreadsheet gives all rows the same number of cells.
  const width = dice.has('separators up to the last column') ? Math.max(...rows.map(({ cells }) => cells.length)) : 0;
  const unquotedRow = dice.hasUnclear('a row without its quotes') ? dice.pick(rows.filter(({ gives }) => gives)) : null;
  const lines = rows.map((row) => {
    const cells = Array.from({ length: Math.max(width, row.cells.length) }, (_, at) => spell(row.cells[at] ?? ''));
    const needsQuotes = (cell: string) => quotesAll || cell.includes(separator) || /["\n]/.test(cell);
    const quote = (cell: string) =>
      row !== unquotedRow && needsQuotes(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
    return cells.map((cell) => quote(cell + padding)).join(separator);
  });
  const declaration = dice.has('a first line that names the separator') ? [`sep=${separator}`] : [];
  const lineEnd = dice.pick(['\n', '\r\n', '\r']);
  return [...declaration, ...lines].join(lineEnd) + dice.pick(['', lineEnd]);
}

/** The characters that windows-1252 has in other places than Latin-1, as far as lists use them. */
const windowsCodes: Readonly<Record<string, string>> = { '€': '\x80', '’': '\x92', '–': '\x96' };

function encode(text: string, dice: Dice): Uint8Array {
  const windows = text.replace(/[€’–]/g, (sign) => windowsCodes[sign]!);
  const encodings = {
    'UTF-8': Buffer.from(text),
    'UTF-8 with a mark': Buffer.from(`\uFEFF${text}`),
    'UTF-16': Buffer.from(`\uFEFF${text}`, 'utf16le'),
    'UTF-16 big-endian': Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
    ...(!/[\u0100-\uffff]/.test(windows) && { 'windows-1252': Buffer.from(windows, 'latin1') }),
  };
  const [name, bytes] = dice.pick(Object.entries(encodings));
  dice.traits.push(name);
  return bytes;
}
