// Draws the icon for home screens and notifications. Phones need PNG files, and the icon is only four rectangles.
import { crc32, deflateSync } from 'node:zlib';

/** The colour of the menu, and of the icon's background. */
export const brandColour = '#12312b';

/** The colours by their index in the palette: background, vessel and contents. */
const palette = Buffer.from(`${brandColour.slice(1)}fffffff7b733`, 'hex');

/**
 * Returns the index of the colour at a point, on the grid of 24 by 24 that the icon in `assets.ts` has too: a vessel that
 * is half full.
 */
function findColour(x: number, y: number): number {
  if (x < 2.5 || x >= 21.5 || y < 1.25 || y >= 22.75) return 0;
  if (x < 5.5 || x >= 18.5 || y >= 19.75) return 1;
  return y >= 10.25 ? 2 : 0;
}

function writeChunk(type: string, data: Buffer): Buffer {
  const content = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([toFourBytes(data.length), content, toFourBytes(crc32(content))]);
}

function toFourBytes(number: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(number);
  return bytes;
}

/**
 * Returns a square PNG. Phones cut an icon into a circle or another shape, so the drawing keeps to the middle.
 * @param isBadge for Android's status bar, which uses only the outline of a drawing on a transparent background
 */
export function drawIcon(size: number, isBadge = false): Buffer {
  const gridWidth = isBadge ? 24 : 46;
  const toGrid = (pixel: number): number => ((pixel + 0.5) / size - 0.5) * gridWidth + 12;
  // Each row begins with a zero, which says that it is not filtered.
  const rows = Buffer.alloc(size * (size + 1));
  for (let y = 0; y < size; y++)
    for (let x = 0; x < size; x++) rows[y * (size + 1) + x + 1] = findColour(toGrid(x), toGrid(y));
  const oneBytePerPixelWithPalette = Buffer.from([8, 3, 0, 0, 0]);
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    writeChunk('IHDR', Buffer.concat([toFourBytes(size), toFourBytes(size), oneBytePerPixelWithPalette])),
    writeChunk('PLTE', palette),
    ...(isBadge ? [writeChunk('tRNS', Buffer.from([0]))] : []),
    writeChunk('IDAT', deflateSync(rows)),
    writeChunk('IEND', Buffer.alloc(0)),
  ]);
}
