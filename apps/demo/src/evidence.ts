// The invented papers of the demonstration, as small PDFs that people can open.
import { evidenceOf } from '@jointly/papers';

/** Papers that were written but not sent to the server yet, by their SHA-256. */
const unsent = new Map<string, Buffer>();

/** Evidence for a mutation: a page with a title and these lines. `Actor` uploads it before the mutation. */
export function paper(title: string, ...lines: readonly string[]) {
  const bytes = pdfOf(title, [...lines, '', 'This paper was invented for the demonstration of Jointly.']);
  const evidence = evidenceOf(bytes);
  unsent.set(evidence.sha256, bytes);
  return evidence;
}

/** The files of the papers in an input that were not sent yet. Each is returned once. */
export const takePapersOf = (input: object): Buffer[] =>
  [...JSON.stringify(input).matchAll(/"sha256":"(\w+)"/g)].flatMap(([, sha256]) => {
    const bytes = unsent.get(sha256!);
    unsent.delete(sha256!);
    return bytes ? [bytes] : [];
  });

const pdfText = (text: string): string => `(${text.replaceAll('’', "'").replace(/[\\()]/g, '\\$&')})`;

/** One A4 page in Helvetica, which has room for 55 lines. */
function pdfOf(title: string, lines: readonly string[]): Buffer {
  const text = `BT /F 16 Tf 56 780 Td ${pdfText(title)} Tj /F 10 Tf 13 TL T* ${lines.map((line) => `${pdfText(line)} '`).join(' ')} ET`;
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>',
    `<< /Length ${text.length} >>\nstream\n${text}\nendstream`,
    '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>',
  ];
  let file = '%PDF-1.4\n';
  let places = '0000000000 65535 f \n';
  for (const [index, object] of objects.entries()) {
    places += `${String(file.length).padStart(10, '0')} 00000 n \n`;
    file += `${index + 1} 0 obj\n${object}\nendobj\n`;
  }
  const size = objects.length + 1;
  const trailer = `trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${file.length}\n%%EOF\n`;
  return Buffer.from(`${file}xref\n0 ${size}\n${places}${trailer}`, 'latin1');
}
