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
const characterSetAt = 12;

interface Container {
  read(bytes: Uint8Array, options: { type: 'buffer' }): unknown;
  find(container: unknown, path: string): { content: Uint8Array } | null;
}

/** That of the first font which is not Western. Undefined if there is none. */
export function codePageOfFonts(bytes: Uint8Array): number | undefined {
  const container = CFB as Container;
  const file = container.read(Buffer.from(bytes), { type: 'buffer' });
  const records = Buffer.from((container.find(file, '/Workbook') ?? container.find(file, '/Book'))?.content ?? []);
  // A record begins with its type and its length, of two bytes each.
  for (let at = 0; at + 4 <= records.length; at += 4 + records.readUInt16LE(at + 2)) {
    const type = records.readUInt16LE(at);
    const codePage = type === fontRecord && codePages[records[at + 4 + characterSetAt] ?? 0];
    if (codePage) return codePage;
    if (type === endRecord) break;
  }
  return undefined;
}
