// Recognises the type of a paper, which is an uploaded document such as a receipt, by its content. The offline verifier
// does so in a browser too, so this file imports nothing.

/** The first bytes of a file of each accepted type. They decide its type, whatever the sender says. */
const signatures: Readonly<Record<string, RegExp>> = {
  'application/pdf': /^%PDF-/,
  'image/jpeg': /^\xff\xd8\xff/,
  'image/png': /^\x89PNG/,
  'image/webp': /^RIFF[^]{4}WEBP/,
  'image/heic': /^[^]{4}ftyp(heic|mif1)/,
};

export const paperTypes = Object.keys(signatures);

export function detectPaperType(bytes: Buffer): string | undefined {
  const start = bytes.toString('latin1', 0, 16);
  for (const [type, signature] of Object.entries(signatures)) if (signature.test(start)) return type;
  return undefined;
}

/** The ending under which a stored workbook is downloaded; undefined for other papers. */
export function detectWorkbookEnding(bytes: Buffer): string | undefined {
  const start = bytes.toString('latin1', 0, 100);
  const isZip = start.startsWith('PK\x03\x04');
  if (isZip) return bytes.includes('xl/workbook.xml') ? 'xlsx' : 'ods';
  const isOldOfficeFile = start.startsWith('\xd0\xcf\x11\xe0');
  return isOldOfficeFile ? 'xls' : undefined;
}

/** The ending of a paper's file name, such as "pdf". Any content of an unknown type counts as text. */
export const choosePaperEnding = (bytes: Buffer): string =>
  detectPaperType(bytes)?.split('/')[1] ?? detectWorkbookEnding(bytes) ?? 'txt';
