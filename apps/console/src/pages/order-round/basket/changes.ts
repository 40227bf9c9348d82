// A basket can be open on two screens. Each form therefore carries the saved lines with which it began, its "first
// lines". Only what differs from them is the person's change, and is applied to the basket as it is saved now.
import { Decimal } from 'decimal.js';
import { uniq } from 'es-toolkit';
import { parsedField } from '../../../forms/form-text';
import type { Formatter } from '../../../texts/formatter';
import { readLine, type Draft, type DraftLine } from './draft';

/** A draft, with the saved lines from which the person began. */
export interface EditedBasket {
  readonly draft: Draft;
  readonly first: Draft;
}

/** A changed line. `first` is undefined if the line was added, and `typed` if it was removed. */
export interface Change {
  readonly code: string;
  readonly first: DraftLine | undefined;
  readonly typed: DraftLine | undefined;
}

/** Whether two lines have the same quantities, so that "2.50" equals "2.5". An unreadable line equals no other line. */
function isSameLine(typed: DraftLine | undefined, saved: DraftLine | undefined, format: Formatter): boolean {
  if (!typed || !saved) return typed === saved;
  const typedLine = readLine(typed, format);
  const savedLine = readLine(saved, format);
  const isUnreadable = 'code' in typedLine || 'code' in savedLine;
  if (isUnreadable) return false;
  return new Decimal(typedLine.quantity).eq(savedLine.quantity) && new Decimal(typedLine.most).eq(savedLine.most);
}

export const findChanges = ({ draft, first }: EditedBasket, format: Formatter): Change[] =>
  uniq([...first.keys(), ...draft.keys()])
    .map((code) => ({ code, first: first.get(code), typed: draft.get(code) }))
    .filter((change) => !isSameLine(change.typed, change.first, format));

function setLine(lines: Map<string, DraftLine>, code: string, line: DraftLine | undefined): void {
  if (line) lines.set(code, line);
  else lines.delete(code);
}

/**
 * Applies a person's changes to the saved basket. A change clashes if somebody else has saved another quantity for its
 * article. Such a line keeps its first value, so that the clash is found again when the basket is saved.
 */
export function applyChanges(saved: Draft, changes: readonly Change[], format: Formatter) {
  const differsFromSaved = (code: string, line: DraftLine | undefined) => !isSameLine(line, saved.get(code), format);
  const clashes = changes.filter(
    ({ code, first, typed }) => differsFromSaved(code, first) && differsFromSaved(code, typed),
  );
  const draft = new Map(saved);
  const first = new Map(saved);
  for (const change of changes) setLine(draft, change.code, change.typed);
  for (const clash of clashes) setLine(first, clash.code, clash.first);
  return { draft, first, clashes };
}

/** Writes the value of the hidden field `firstLines`. */
export const writeFirstLines = (lines: Draft): string =>
  JSON.stringify([...lines].map(([code, { quantity, most }]) => [code, quantity, most]));

/** Returns undefined for a form without first lines, such as a program's. The JSON may have any shape. */
export function readFirstLines(form: FormData): Draft | undefined {
  if (!form.has('firstLines')) return undefined;
  const lines = new Map<string, DraftLine>();
  for (const entry of Object.values(parsedField(form.get('firstLines')))) {
    const texts = Object.values(Object(entry) as object).filter((value) => typeof value === 'string');
    const [code = '', quantity = '', most = ''] = texts;
    lines.set(code, { quantity, most });
  }
  return lines;
}
