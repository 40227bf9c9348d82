import { readList, type ListChoices } from '@jointly/tables';
import { bank, withFeeRows } from './kind';
import type { Books } from './list';

export interface Answers extends ListChoices {
  readonly dayOrder?: string;
  readonly decimalMark?: '.' | ',';
}

export function readStatement(content: Uint8Array | string, known: Books, given: Answers = {}) {
  const { dayOrder, decimalMark, answers: others = [], ...choices } = given;
  const answers = [
    ...(dayOrder ? [{ question: 'DAY_ORDER', answer: dayOrder }] : []),
    ...(decimalMark ? [{ question: 'DECIMAL_MARK', answer: decimalMark === '.' ? 'DOT' : 'COMMA' }] : []),
    ...others,
  ];
  return readList(bank, { content, known, choices: { ...choices, answers } });
}

/** The payments of a list and all that is said about it. @throws the first question that stops the reading */
export async function readBankList(text: string, books: Books, answers: Answers = {}) {
  const { rows, questions, faults, notes, columns, summary } = await readStatement(text, books, answers);
  const [open] = [
    ...faults,
    ...questions.filter(({ answer, code }) => !answer && !/^(?:EXTRA_CELL|STATUS:)/.test(code)),
  ];
  if (open) throw Object.assign(new Error(open.code), { question: open.code, example: open.values['text'] });
  const remarks = rows.flatMap(({ place, status, remarks: all }) =>
    all.map(({ code }) => ({ row: Number(place), status, reason: code })),
  );
  return {
    ...summary,
    columns,
    notes: notes.map(({ code }) => code),
    rows: withFeeRows(rows).flatMap(({ value }) => value ?? []),
    unread: remarks.filter(({ status, reason }) => status !== 'TAKEN' && reason !== 'NO_PAYMENT'),
    doubts: remarks.filter(({ status }) => status === 'TAKEN'),
  };
}
