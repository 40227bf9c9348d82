import { UnsupportedPaper } from './papers';
import { joinedPaper, maxPhotos } from './photos';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');

/** The head of a JPEG of 400 × 300 in colour. */
const photo = (exif = '') => hex(`ffd8 ${exif} ffc0 0011 08 012c 0190 03 011100 021100 031100 ffda 0002 ffd9`);

const heldUpright = {
  'big-endian': 'ffe1 001e 457869660000 4d4d002a 00000008 0001 0112 0003 00000001 00060000',
  'little-endian': 'ffe1 001e 457869660000 49492a00 08000000 0100 1201 0300 01000000 06000000',
};

describe('A document that is uploaded as several photos', () => {
  it('becomes one PDF with a page for each photo and a valid cross-reference table', () => {
    const pdf = joinedPaper([photo(), photo(), photo()]).toString('latin1');
    expect(pdf.match(/\/MediaBox\[0 0 595 447\]/g)).toHaveLength(3);
    expect(pdf.split(photo().toString('latin1'))).toHaveLength(4);
    const table = pdf.slice(Number(/startxref\n(\d+)/.exec(pdf)![1]));
    const found = table.match(/\d{10}(?= 00000 n)/g)!.map((offset) => /^\d+(?= 0 obj)/.exec(pdf.slice(+offset))?.[0]);
    expect(found).toEqual(Array.from({ length: 11 }, (_, index) => `${index + 1}`));
  });

  it.each(Object.entries(heldUpright))('rotates a photo by its EXIF orientation: %s', (_order, exif) => {
    const pdf = joinedPaper([photo(exif), photo()]).toString('latin1');
    expect(pdf.match(/Rotate \d+/g)).toEqual(['Rotate 90', 'Rotate 0']);
  });

  it('is refused with the number of the file that is no JPEG or is cut off', () => {
    const cutOff = Array.from({ length: 12 }, (_, length) => photo().subarray(0, length));
    for (const other of [Buffer.from('%PDF-1.7'), ...cutOff])
      expect(() => joinedPaper([photo(), other])).toThrow('File 2 is not a JPEG photo.');
  });

  it('is refused if it has more than maxPhotos photos', () => {
    expect(() => joinedPaper(Array.from({ length: maxPhotos + 1 }, () => photo()))).toThrow(UnsupportedPaper);
  });
});

it('joinedPaper returns a single photo unchanged, and makes no PDF', () => {
  expect(joinedPaper([photo()])).toEqual(photo());
});
