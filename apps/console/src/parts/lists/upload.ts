// Takes a list from its form, and finds what keeps it from ever being imported, so that the upload refuses it.
import type { Reading } from '@jointly/tables';
import { readText } from '../../forms/form-text';

/** The list as the API takes it: a file as Base64, or pasted text. */
export async function readContent(form: FormData): Promise<{ file: string } | { text: string }> {
  const fileField = form.get('file') ?? form.get('list') ?? '';
  const file =
    typeof fileField === 'string' ? fileField : Buffer.from(await fileField.arrayBuffer()).toString('base64');
  // A page that an earlier release rendered sends the text as `cells` or `rows`.
  const text = readText(form, 'text') || readText(form, 'cells') || readText(form, 'rows');
  if (file) return { file };
  const isBlank = text.trim() === '';
  return { text: isBlank ? '' : text };
}

/** Finds a fault before the list is read. A browser sends a file without a name if none was chosen. */
export function findSizeFault(form: FormData, content: Buffer | string, mostBytes: number) {
  if (Buffer.byteLength(content) > mostBytes) return 'TOO_LARGE';
  if (content.length > 0) return undefined;
  const file = form.get('file');
  return typeof file !== 'string' && file?.name ? 'EMPTY' : 'MISSING';
}

/** Whether a list has nothing below its headings, and no answer could bring up a row. */
export function isEmpty({ rows, lineCount, source, hidden = [], questions, notes, faults }: Reading<unknown, unknown>) {
  if (!source) return [rows, questions, notes, faults].every(({ length }) => length === 0);
  if (hidden.length > 0) return false;
  // The heading of a single column may not be recognised, and then counts as a line.
  const isOneHeading = lineCount === 1 && source.rows.length === 1 && /^[\p{L} ]+$/u.test(source.rows[0]?.text ?? '');
  return lineCount === 0 || isOneHeading;
}

/** Counts the rows that may be imported, including those that still need an answer, a correction or a column. */
export function countRows({ rows, lineCount = 0 }: Reading<unknown, unknown>): number {
  if (rows.length === 0) return lineCount;
  return rows.filter(({ status }) => status !== 'SKIPPED' && status !== 'LEFT_OUT').length;
}
