// Reads the size and the orientation of a JPEG photo, without decoding its picture.

interface JpegHeader {
  readonly width: number;
  readonly height: number;
  /** The number of colour components: 1 for grey, 3 for colour. */
  readonly components: number;
  /** How the camera was held, as Exif numbers it. */
  readonly orientation: number;
}

/** A JPEG is a row of segments. Each has the byte FF, a marker that says its kind, two bytes of length, and its data. */
interface Segment {
  readonly marker: number;
  readonly data: Buffer;
}

const pictureMarker = 0xda;
const exifMarker = 0xe1;
/** These begin a frame in one of the three codings that PDF can show. */
const frameMarkers = [0xc0, 0xc1, 0xc2];
const maxSegments = 500;

const orientationTag = 0x0112;
const upright = 1;

/** Returns undefined if the JPEG has no frame that PDF can show. */
export function readJpegHeader(bytes: Buffer): JpegHeader | undefined {
  const segments = readSegments(bytes);
  const frame = segments.find(({ marker, data }) => frameMarkers.includes(marker) && data.length >= 6);
  if (!frame) return undefined;
  const exif = segments.find(({ marker, data }) => marker === exifMarker && data.toString('latin1', 0, 4) === 'Exif');
  return {
    height: frame.data.readUInt16BE(1),
    width: frame.data.readUInt16BE(3),
    components: frame.data.readUInt8(5),
    // The tags follow the word "Exif" and two zero bytes.
    orientation: exif ? readOrientation(exif.data.subarray(6)) : upright,
  };
}

/** Reads the segments that come before the picture. */
function readSegments(bytes: Buffer): Segment[] {
  const segments: Segment[] = [];
  // The first two bytes only say that the file is a JPEG.
  let offset = 2;
  while (offset + 4 <= bytes.length && segments.length < maxSegments) {
    const marker = bytes.readUInt8(offset + 1);
    if (bytes[offset] !== 0xff || marker === pictureMarker) break;
    const end = offset + 2 + bytes.readUInt16BE(offset + 2);
    segments.push({ marker, data: bytes.subarray(offset + 4, end) });
    offset = end;
  }
  return segments;
}

/** A phone stores a photo as its sensor saw it, and notes in a tag how it was held. The tags have the form of TIFF. */
function readOrientation(tiff: Buffer): number {
  // The data begins with "II" for little-endian numbers, or with "MM".
  const isLittleEndian = tiff[0] === 'I'.charCodeAt(0);
  const readNumber = (offset: number, size: number): number => {
    if (offset + size > tiff.length) return 0;
    return isLittleEndian ? tiff.readUIntLE(offset, size) : tiff.readUIntBE(offset, size);
  };
  const directoryOffset = readNumber(4, 4);
  const entryCount = readNumber(directoryOffset, 2);
  for (let index = 0; index < entryCount; index++) {
    // An entry has 12 bytes. It begins with its tag, and has its value from the ninth byte on.
    const entryOffset = directoryOffset + 2 + index * 12;
    if (readNumber(entryOffset, 2) === orientationTag) return readNumber(entryOffset + 8, 2);
  }
  return upright;
}
