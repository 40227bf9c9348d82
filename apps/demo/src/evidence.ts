// The invented papers of the demonstration, as small PDFs that people can open.
import { buildPaperReference } from '@jointly/papers';

/** Papers that were written but not sent to the server yet, by their SHA-256. */
const unsentPapers = new Map<string, Buffer>();

/**
 * Writes a PDF with a title and these lines, and returns the reference that a mutation takes as its `evidence`. The PDF
 * waits in `unsentPapers`. `Actor` uploads it before it sends a mutation that has the reference.
 */
export function paper(title: string, ...lines: readonly string[]) {
  const bytes = buildPdf(title, [...lines, '', 'This paper was invented for the demonstration of Jointly.']);
  const evidence = buildPaperReference(bytes);
  unsentPapers.set(evidence.sha256, bytes);
  return evidence;
}

/** Returns the unsent PDFs that a mutation's input refers to, and removes them from `unsentPapers`. */
export function takeUnsentPapers(input: object): Buffer[] {
  const files: Buffer[] = [];
  for (const [sha256] of JSON.stringify(input).matchAll(paperHashes)) {
    const bytes = unsentPapers.get(sha256);
    unsentPapers.delete(sha256);
    if (bytes) files.push(bytes);
  }
  return files;
}

/** Matches the value of each field `sha256` in JSON. */
const paperHashes = /(?<="sha256":")\w+(?=")/g;

/** Writes a text as a PDF string: in brackets, with a backslash before each bracket or backslash in it. */
const pdfText = (text: string): string => `(${text.replaceAll('’', "'").replace(/[\\()]/g, '\\$&')})`;

/** One A4 page in Helvetica, which has room for 55 lines. */
function buildPdf(title: string, lines: readonly string[]): Buffer {
  // These PDF operators show the title in 16 points at the top left, and the lines in 10 points below it.
  const heading = `/F 16 Tf 56 780 Td ${pdfText(title)} Tj`;
  const body = lines.map((line) => `${pdfText(line)} '`).join(' ');
  const text = `BT ${heading} /F 10 Tf 13 TL T* ${body} ET`;
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>',
    `<< /Length ${text.length} >>\nstream\n${text}\nendstream`,
    '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>',
  ];
  let file = '%PDF-1.4\n';
  // A PDF ends with a table that gives the byte offset of each object.
  let crossReferences = '0000000000 65535 f \n';
  for (const [index, object] of objects.entries()) {
    crossReferences += `${String(file.length).padStart(10, '0')} 00000 n \n`;
    file += `${index + 1} 0 obj\n${object}\nendobj\n`;
  }
  const size = objects.length + 1;
  const trailer = `trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${file.length}\n%%EOF\n`;
  return Buffer.from(`${file}xref\n0 ${size}\n${crossReferences}${trailer}`, 'latin1');
}
