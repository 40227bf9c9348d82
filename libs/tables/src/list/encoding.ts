// A text file that is not in Unicode does not say which encoding it has. The encoding is guessed, and the person can
// choose another one by answering the question `ENCODING`.
import type { Rows } from '../cell';
import { findChosenEncoding } from '../choices';
import { decodeAs, encodings, guessEncoding, type EncodingName } from '../decoded';
import { limits } from '../sheets';
import { rowsOfText } from '../text';
import { isWorkbook } from '../workbook';
import type { Encoding, ListToRead, Question } from './reading';
import { Report } from './report';
import { rowsByLayout } from './source';

/** How a kind of list rearranges its rows before it looks for the headings. */
type Reshape = (rows: Rows) => Rows;

/** So many bytes are searched for samples, and for headings. */
const bytesSearched = 20_000;

const longestSample = 40;

/**
 * Returns the guessed encoding, the chosen one, and a sample of the file in each encoding that is offered. Returns
 * undefined for a list that leaves no choice, such as a workbook, a Unicode file or pasted text.
 */
export function describeEncoding(list: ListToRead<unknown>, reshape: Reshape): Encoding | undefined {
  const { content, choices = {} } = list;
  if (typeof content === 'string' || content.length > limits.bytes || isWorkbook(content)) return undefined;
  const guessed = guessEncoding(content);
  if (!guessed) return undefined;
  const chosen = findChosenEncoding(choices) ?? recallEncoding(content, list, reshape);
  const options = encodings.map((name) => ({ name, sample: extractSample(content, name) }));
  return { chosen, guessed, options };
}

/** The open question, if the person named an encoding that is not offered. */
export function askAgainForEncoding({ choices = {} }: ListToRead<unknown>): Question[] {
  const report = new Report(choices.answers);
  const text = report.answerTo('ENCODING');
  if (text && !findChosenEncoding(choices)) report.askAgain('ENCODING', encodings, { text });
  return report.questions;
}

/**
 * Returns the encoding that was chosen for the latest earlier list with the same headings. To compare the headings, the
 * file is decoded with the encoding of each earlier list.
 */
function recallEncoding(bytes: Uint8Array, { remembered = [] }: ListToRead<unknown>, reshape: Reshape) {
  const start = bytes.subarray(0, bytesSearched);
  for (const earlier of remembered) {
    const encoding = findChosenEncoding(earlier);
    if (!encoding) continue;
    const rows = rowsOfText(decodeAs(start, encoding));
    const hasHeadings = (table: Rows) => rowsByLayout({ name: '', rows: table }).has(earlier.layout);
    if (hasHeadings(rows) || hasHeadings(reshape(rows))) return encoding;
  }
  return undefined;
}

/**
 * Returns a few words of the file in this encoding. It takes words with letters outside ASCII, since only these differ
 * between encodings. Each word adds a letter that the sample does not have yet.
 */
function extractSample(bytes: Uint8Array, encoding: EncodingName): string {
  const firstOther = bytes.findIndex((byte) => byte > 0x7f);
  const start = Math.max(0, firstOther - 20);
  const words = decodeAs(bytes.subarray(start, start + bytesSearched), encoding).split(/[\s;,|"]+/);
  let sample = '';
  for (const word of words) {
    const letters = word.match(/\P{ASCII}/gu) ?? [];
    if (letters.some((letter) => !sample.includes(letter))) sample += ` ${word}`;
    if (sample.length > longestSample) break;
  }
  return sample.trim().slice(0, longestSample);
}
