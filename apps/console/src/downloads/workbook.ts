// Writes an Excel workbook with one sheet, piece by piece. It is written by hand, because the libraries for this
// either lack formats, or buffer all that the browser has not downloaded yet.
// A workbook is a ZIP archive of XML files, which are called parts.
import { constants, crc32, deflateRawSync } from 'node:zlib';
import { Zip, type AsyncFlateStreamHandler, type ZipInputFile } from 'fflate';
import { days, getOrAdd } from '@jointly/kernel';
import type { Batches, SheetCell, SheetRow } from './sheet';

const schemas = 'http://schemas.openxmlformats.org';
const mainSchema = `xmlns="${schemas}/spreadsheetml/2006/main"`;
const declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>';

function writeRelationships(targets: Readonly<Record<string, string>>): string {
  const lines = Object.entries(targets).map(
    ([type, target]) =>
      `<Relationship Id="${type}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`,
  );
  return `<Relationships xmlns="${schemas}/package/2006/relationships">${lines.join('')}</Relationships>`;
}

const contentType = (path: string, type: string): string =>
  `<Override PartName="/${path}" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`;

const fixedParts = {
  '[Content_Types].xml': [
    `<Types xmlns="${schemas}/package/2006/content-types">`,
    '<Default Extension="xml" ContentType="application/xml"/>',
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>',
    contentType('xl/workbook.xml', 'sheet.main'),
    contentType('xl/styles.xml', 'styles'),
    contentType('xl/worksheets/sheet1.xml', 'worksheet'),
    '</Types>',
  ].join(''),
  '_rels/.rels': writeRelationships({ officeDocument: 'xl/workbook.xml' }),
  'xl/_rels/workbook.xml.rels': writeRelationships({ worksheet: 'worksheets/sheet1.xml', styles: 'styles.xml' }),
  'xl/workbook.xml': [
    `<workbook ${mainSchema} xmlns:r="${schemas}/officeDocument/2006/relationships">`,
    '<bookViews><workbookView/></bookViews><sheets><sheet name="Sheet1" sheetId="1" r:id="worksheet"/></sheets>',
    '</workbook>',
  ].join(''),
};

/**
 * Collects the styles of the cells. A cell refers to its style by a number. 0 is plain and 1 is bold. Each number
 * format gets the next free number when it is first used.
 */
class Styles {
  static readonly bold = 1;
  private static readonly firstFreeNumber = 2;
  private readonly ofFormat = new Map<string, number>();

  numberFor(format: string): number {
    return getOrAdd(this.ofFormat, format, () => Styles.firstFreeNumber + this.ofFormat.size);
  }

  write(): string {
    // Excel's own formats have the numbers below 164.
    const formats = [...this.ofFormat.keys()].map((code, index) => ({ code, id: 164 + index }));
    const list = (tag: string, entries: string[]) =>
      entries.length > 0 ? `<${tag} count="${entries.length}">${entries.join('')}</${tag}>` : '';
    const codes = formats.map(({ id, code }) => `<numFmt numFmtId="${id}" formatCode="${code}"/>`);
    const font = '<sz val="11"/><name val="Calibri"/><family val="2"/>';
    const fills = ['none', 'gray125'].map((pattern) => `<fill><patternFill patternType="${pattern}"/></fill>`);
    const styles = formats.map(({ id }) => `<xf numFmtId="${id}" applyNumberFormat="1"/>`);
    return [
      `<styleSheet ${mainSchema}>`,
      list('numFmts', codes),
      list('fonts', [`<font>${font}</font>`, `<font><b/>${font}</font>`]),
      list('fills', fills),
      list('borders', ['<border><left/><right/><top/><bottom/><diagonal/></border>']),
      list('cellStyleXfs', ['<xf/>']),
      list('cellXfs', ['<xf/>', '<xf fontId="1" applyFont="1"/>', ...styles]),
      list('cellStyles', ['<cellStyle name="Normal" xfId="0" builtinId="0"/>']),
      '</styleSheet>',
    ].join('');
  }
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

const mayNeedEscapes = /[&<>\uFFFE\uFFFF\p{Cc}]/u;

/** Escapes text for XML. It leaves out the control characters, except tabs and line breaks, as XML forbids most. */
const escapeText = (text: string): string =>
  mayNeedEscapes.test(text)
    ? text.replace(/[&<>\uFFFE\uFFFF]|[^\P{Cc}\t\n\r]/gu, (character) => entities[character] ?? '')
    : text;

const textCell = (reference: string, text: string, style = 0): string =>
  `<c r="${reference}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${escapeText(text)}</t></is></c>`;

const numberCell = (reference: string, value: number, style = 0): string =>
  `<c r="${reference}" s="${style}"><v>${value}</v></c>`;

/** Excel stores a date as a count of days. This is its count for 1 January 1970. */
const dayOfEpoch = 25_569;

function writeCell(reference: string, cell: SheetCell, styles: Styles): string {
  if (typeof cell === 'number') return numberCell(reference, cell);
  if (!cell) return '';
  if (typeof cell === 'string') return textCell(reference, cell);
  if ('day' in cell) {
    // A workbook has no time zones, so a local time is written as if it were UTC.
    const hasTime = cell.day.includes('T');
    const milliseconds = Date.parse(hasTime ? `${cell.day}Z` : cell.day);
    const dayCount = milliseconds / days(1) + dayOfEpoch;
    const dateFormat = hasTime ? 'yyyy-mm-dd hh:mm' : 'yyyy-mm-dd';
    return numberCell(reference, dayCount, styles.numberFor(dateFormat));
  }
  // The format has a zero for each decimal: "85.50" gets "#,##0.00".
  const [, decimals] = cell.amount.split('.');
  const amountFormat = decimals ? `#,##0.${'0'.repeat(decimals.length)}` : '#,##0';
  return numberCell(reference, Number(cell.amount), styles.numberFor(amountFormat));
}

/** Returns the letters of a column: "A" for 0, and "AA" for 26. */
function nameColumn(index: number): string {
  const lastLetter = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'.charAt(index % 26);
  return index < 26 ? lastLetter : nameColumn(Math.floor(index / 26) - 1) + lastLetter;
}

/** Yields the sheet's XML without its closing tags, which `writeWorkbook` adds. */
async function* writeSheet(head: readonly string[], batches: Batches<SheetRow>, styles: Styles) {
  yield [
    `${declaration}<worksheet ${mainSchema}><sheetViews><sheetView tabSelected="1" workbookViewId="0">`,
    '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>',
    `<cols><col min="1" max="${head.length}" width="20" customWidth="1"/></cols><sheetData>`,
    `<row r="1">${head.map((title, column) => textCell(`${nameColumn(column)}1`, title, Styles.bold)).join('')}</row>`,
  ].join('');
  let rowNumber = 1;
  const writeRow = (row: SheetRow): string => {
    rowNumber++;
    const cells = row.map((cell, column) => writeCell(`${nameColumn(column)}${rowNumber}`, cell, styles));
    return `<row r="${rowNumber}">${cells.join('')}</row>`;
  };
  for await (const rows of batches) yield rows.map(writeRow).join('');
}

/** A file in a ZIP archive. Node's zlib compresses it and computes its checksum, which is faster than fflate. */
class DeflatedPart implements ZipInputFile {
  /** 8 is the ZIP format's number for DEFLATE. */
  readonly compression = 8;
  size = 0;
  crc = 0;
  /** The archive sets this when the part is added. */
  ondata?: AsyncFlateStreamHandler;

  constructor(readonly filename: string) {}

  push(piece: Uint8Array, isLast = false): void {
    this.size += piece.length;
    // An empty buffer would reset the checksum in some versions of Node.js.
    if (piece.length > 0) this.crc = crc32(piece, this.crc);
    const finishFlush = isLast ? constants.Z_FINISH : constants.Z_SYNC_FLUSH;
    this.ondata?.(null, deflateRawSync(piece, { level: 3, finishFlush }), isLast);
  }
}

/** Yields the bytes of the workbook as its rows arrive. The row of headings is bold, and stays in view. */
export async function* writeWorkbook(head: readonly string[], batches: Batches<SheetRow>): AsyncGenerator<Uint8Array> {
  const pendingBytes: Uint8Array[] = [];
  const archive = new Zip((error, bytes) => {
    if (error) throw error;
    pendingBytes.push(bytes);
  });
  const beginPart = (path: string) => {
    const part = new DeflatedPart(path);
    archive.add(part);
    return part;
  };
  const isLastPiece = true;
  const addPart = (path: string, xml: string) => beginPart(path).push(Buffer.from(declaration + xml), isLastPiece);
  const takePendingBytes = () => Buffer.concat(pendingBytes.splice(0));
  for (const [path, xml] of Object.entries(fixedParts)) addPart(path, xml);
  const styles = new Styles();
  const sheet = beginPart('xl/worksheets/sheet1.xml');
  for await (const xml of writeSheet(head, batches, styles)) {
    sheet.push(Buffer.from(xml));
    yield takePendingBytes();
  }
  sheet.push(Buffer.from('</sheetData></worksheet>'), isLastPiece);
  // The styles come last, because the number formats are known only after all cells are written.
  addPart('xl/styles.xml', styles.write());
  archive.end();
  yield Buffer.concat(pendingBytes);
}
