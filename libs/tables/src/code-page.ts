// Finds the code page of an .xls file of Excel 95 or older that names none. Its fonts still name their character set.
import { CFB } from '@e965/xlsx';

/** The code pages of Windows, by the numbers of their character sets. */
const codePages: Readonly<Partial<Record<number, number>>> = {
  128: 932,
  129: 949,
  134: 936,
  136: 950,
  161: 1253,
  162: 1254,
  163: 1258,
  177: 1255,
  178: 1256,
  186: 1257,
  204: 1251,
  222: 874,
  238: 1250,
};

const fontRecord = 0x31;
const endRecord = 0x0a;
const headerLength = 4;
const characterSetOffset = 12;

interface Container {
  read(bytes: Uint8Array, options: { type: 'buffer' }): unknown;
  find(container: unknown, path: string): { content: Uint8Array } | null;
}

/** Returns the code page of the first font that is not Western, or undefined if there is none. */
export function codePageOfFonts(bytes: Uint8Array): number | undefined {
  const container = CFB as Container;
  const file = container.read(Buffer.from(bytes), { type: 'buffer' });
  const records = Buffer.from((container.find(file, '/Workbook') ?? container.find(file, '/Book'))?.content ?? []);
  // A record begins with its type and its length, of two bytes each.
  let offset = 0;
  while (offset + headerLength <= records.length) {
    const type = records.readUInt16LE(offset);
    const codePage = type === fontRecord && codePages[records[offset + headerLength + characterSetOffset] ?? 0];
    if (codePage) return codePage;
    if (type === endRecord) break;
    offset += headerLength + records.readUInt16LE(offset + 2);
  }
  return undefined;
}
