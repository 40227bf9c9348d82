// Joins the photos of a paper with several pages into one PDF. The photos are copied as they are, and never decoded.
import { paperTypeOf, UnsupportedPaper } from './papers';

export const maxPhotos = 30;

/** The width of a page in points, that of A4. */
const pageWidth = 595;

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
  if (files.length === 1) return files[0]!;
  if (files.length > maxPhotos) throw new UnsupportedPaper(`Attach at most ${maxPhotos} photos, or one PDF.`);
  return pdfOf(files.map(photoIn));
}

function photoIn(bytes: Buffer, place: number): Photo {
  const segments = paperTypeOf(bytes) === 'image/jpeg' ? segmentsOf(bytes) : [];
  // C0 to C2 begin a picture in the three codings that PDF can show. E1 has the Exif data.
  const frame = segments.find(({ marker, data }) => marker >= 0xc0 && marker <= 0xc2 && data.length >= 6)?.data;
  const height = frame?.readUInt16BE(1);
  const width = frame?.readUInt16BE(3);
  const colours = frame && colourSpaces[frame[5]!];
  if (!height || !width || !colours)
    throw new UnsupportedPaper(`File ${place + 1} is not a JPEG photo. Attach several JPEG photos, or one file alone.`);
  const exif = segments.find(({ marker, data }) => marker === 0xe1 && data.toString('latin1', 0, 4) === 'Exif');
  return { bytes, width, height, colours, turn: turns[exif ? orientationIn(exif.data.subarray(6)) : 1] ?? 0 };
}

/** The segments of a JPEG before its picture, which begins at the marker DA. */
function segmentsOf(bytes: Buffer) {
  const segments: { readonly marker: number; readonly data: Buffer }[] = [];
  for (let at = 2; at + 4 <= bytes.length && bytes[at] === 0xff && bytes[at + 1] !== 0xda && segments.length < 500;) {
    const end = at + 2 + bytes.readUInt16BE(at + 2);
    segments.push({ marker: bytes[at + 1]!, data: bytes.subarray(at + 4, end) });
    at = end;
  }
  return segments;
}

/** A phone stores a photo as its sensor saw it, and notes in the tag 0112 how it was held. */
function orientationIn(tiff: Buffer): number {
  const isLittleEndian = tiff[0] === 0x49;
  const read = (at: number, size: number): number =>
    at + size > tiff.length ? 0 : isLittleEndian ? tiff.readUIntLE(at, size) : tiff.readUIntBE(at, size);
  const directory = read(4, 4);
  const entries = Array.from({ length: read(directory, 2) }, (_, index) => directory + 2 + index * 12);
  const entry = entries.find((at) => read(at, 2) === 0x0112);
  return entry ? read(entry + 8, 2) : 1;
}

const stream = (entries: string, data: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`<<${entries}/Length ${data.length}>>\nstream\n`), data, Buffer.from('\nendstream')]);

/** The page, its content and its photo. They are the objects from the number `first` on. */
function objectsOfPage({ bytes, width, height, colours, turn }: Photo, first: number): Buffer[] {
  const pageHeight = Math.ceil((pageWidth * height) / width);
  const page = `/Type/Page/Parent 2 0 R/MediaBox[0 0 ${pageWidth} ${pageHeight}]/Rotate ${turn}`;
  const photo = `/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/${colours}/BitsPerComponent 8`;
  return [
    Buffer.from(`<<${page}/Contents ${first + 1} 0 R/Resources<</XObject<</Photo ${first + 2} 0 R>>>>>>`),
    stream('', Buffer.from(`${pageWidth} 0 0 ${pageHeight} 0 0 cm /Photo Do`)),
    stream(`/Type/XObject${photo}/Filter/DCTDecode`, bytes),
  ];
}

function pdfOf(photos: readonly Photo[]): Buffer {
  const numberOfPage = (index: number): number => 3 + index * 3;
  const pages = photos.map((_, index) => `${numberOfPage(index)} 0 R`).join(' ');
  const objects = [
    Buffer.from('<</Type/Catalog/Pages 2 0 R>>'),
    Buffer.from(`<</Type/Pages/Kids[${pages}]/Count ${photos.length}>>`),
    ...photos.flatMap((photo, index) => objectsOfPage(photo, numberOfPage(index))),
  ].map((object, index) => Buffer.concat([Buffer.from(`${index + 1} 0 obj\n`), object, Buffer.from('\nendobj\n')]));
  const head = Buffer.from('%PDF-1.4\n');
  let offset = head.length;
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const { length } of objects) {
    table += `${String(offset).padStart(10, '0')} 00000 n \n`;
    offset += length;
  }
  const trailer = `trailer\n<</Size ${objects.length + 1}/Root 1 0 R>>\nstartxref\n${offset}\n%%EOF\n`;
  return Buffer.concat([head, ...objects, Buffer.from(table + trailer)]);
}
