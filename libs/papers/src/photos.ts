// Joins the photos of a paper with several pages into one PDF. The photos are copied as they are, and never decoded.
import { readJpegHeader } from './jpeg-header';
import { detectPaperType } from './paper-types';
import { UnsupportedPaper } from './papers';

export const maxPhotos = 30;

/** The width of a page in points, that of A4. */
const pageWidth = 595;

/** The PDF's colour space, by the number of colour components in a JPEG. */
const colourSpaces: Readonly<Record<number, string>> = { 1: 'DeviceGray', 3: 'DeviceRGB' };

/** By how many degrees a photo is turned for viewing, by its Exif orientation. */
const turns: Readonly<Record<number, number>> = { 3: 180, 6: 90, 8: 270 };

interface Photo {
  readonly bytes: Buffer;
  readonly width: number;
  readonly height: number;
  readonly colours: string;
  readonly turn: number;
}

/**
 * One file as it is, or several photos as one PDF with a page for each. The same photos give the same bytes.
 * @throws UnsupportedPaper
 */
export function joinedPaper(files: readonly Buffer[]): Buffer {
  const [firstFile] = files;
  if (firstFile && files.length === 1) return firstFile;
  if (files.length > maxPhotos) throw new UnsupportedPaper(`Attach at most ${maxPhotos} photos, or one PDF.`);
  return buildPdf(files.map(readPhoto));
}

function readPhoto(bytes: Buffer, index: number): Photo {
  const header = detectPaperType(bytes) === 'image/jpeg' ? readJpegHeader(bytes) : undefined;
  const colours = header && colourSpaces[header.components];
  if (!header?.height || !header.width || !colours)
    throw new UnsupportedPaper(`File ${index + 1} is not a JPEG photo. Attach several JPEG photos, or one file alone.`);
  return { bytes, width: header.width, height: header.height, colours, turn: turns[header.orientation] ?? 0 };
}

const stream = (entries: string, data: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`<<${entries}/Length ${data.length}>>\nstream\n`), data, Buffer.from('\nendstream')]);

/** Builds the three PDF objects of a page: the page, its content and its photo. They have consecutive numbers. */
function buildPageObjects({ bytes, width, height, colours, turn }: Photo, pageObjectNumber: number): Buffer[] {
  const pageHeight = Math.ceil((pageWidth * height) / width);
  const page = `/Type/Page/Parent 2 0 R/MediaBox[0 0 ${pageWidth} ${pageHeight}]/Rotate ${turn}`;
  const photo = `/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/${colours}/BitsPerComponent 8`;
  return [
    Buffer.from(
      `<<${page}/Contents ${pageObjectNumber + 1} 0 R/Resources<</XObject<</Photo ${pageObjectNumber + 2} 0 R>>>>>>`,
    ),
    stream('', Buffer.from(`${pageWidth} 0 0 ${pageHeight} 0 0 cm /Photo Do`)),
    stream(`/Type/XObject${photo}/Filter/DCTDecode`, bytes),
  ];
}

function buildPdf(photos: readonly Photo[]): Buffer {
  // The objects 1 and 2 are the catalogue and the list of pages. Three objects follow for each page.
  const objectNumberOfPage = (index: number): number => 3 + index * 3;
  const pages = photos.map((_, index) => `${objectNumberOfPage(index)} 0 R`).join(' ');
  const objects = [
    Buffer.from('<</Type/Catalog/Pages 2 0 R>>'),
    Buffer.from(`<</Type/Pages/Kids[${pages}]/Count ${photos.length}>>`),
    ...photos.flatMap((photo, index) => buildPageObjects(photo, objectNumberOfPage(index))),
  ].map((object, index) => Buffer.concat([Buffer.from(`${index + 1} 0 obj\n`), object, Buffer.from('\nendobj\n')]));
  const head = Buffer.from('%PDF-1.4\n');
  let offset = head.length;
  // A PDF ends with a table that gives the byte offset of each object.
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const { length } of objects) {
    table += `${String(offset).padStart(10, '0')} 00000 n \n`;
    offset += length;
  }
  const trailer = `trailer\n<</Size ${objects.length + 1}/Root 1 0 R>>\nstartxref\n${offset}\n%%EOF\n`;
  return Buffer.concat([head, ...objects, Buffer.from(table + trailer)]);
}
