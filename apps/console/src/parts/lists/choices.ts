// Reads from a form what a person says about a list, and remembers their columns for lists with the same headings.
import { createHash } from 'node:crypto';
import { cellPattern, type ColumnChoice, type ListColumn } from '@jointly/tables';
import { readText } from '../../forms/form-text';
import type { MemberVisit } from '../../visit';

export interface Choices {
  readonly columns: ColumnChoice[];
  readonly cells: { readonly cell: string; readonly text: string }[];
}

/** A list's columns, as they are taken with these choices. */
export interface Understood {
  readonly choices: Choices;
  readonly columns: readonly ListColumn[];
  /** Whether the choices of columns are those from an earlier list. */
  readonly isRemembered: boolean;
}

/**
 * @param meanings what a column of this kind of list can be taken for
 * @param columnsWith finds out what the columns are taken for with some choices
 */
export async function understood(
  { form = new FormData(), keptColumns }: Pick<MemberVisit, 'form' | 'keptColumns'>,
  meanings: readonly string[],
  columnsWith: (choices: Choices) => Promise<readonly ListColumn[]> | readonly ListColumn[],
): Promise<Understood> {
  const cells = readCorrections(form);
  const found = await columnsWith({ columns: [], cells });
  const kept = new URLSearchParams(keptColumns?.text);
  const key = found.some(({ heading }) => heading)
    ? hashHeadings([meanings, found.map(({ heading }) => heading)])
    : undefined;
  const isAnswered = found.some(({ column }) => form.has(`column.${column}`));
  const earlier = new URLSearchParams((key && kept.get(key)) ?? '');
  const columns = found.flatMap(({ column, meaning: own }) => {
    const meaning = (isAnswered ? readText(form, `column.${column}`) : earlier.get(column)) ?? own;
    return meaning !== own && [...meanings, 'none'].includes(meaning) ? [{ column, meaning }] : [];
  });
  if (isAnswered && key) keptColumns?.keep(withNewest(kept, key, columns));
  const choices = { columns, cells };
  const isChosen = columns.length > 0;
  return { choices, columns: isChosen ? await columnsWith(choices) : found, isRemembered: isChosen && !isAnswered };
}

const hashHeadings = (headings: object): string =>
  createHash('sha256').update(JSON.stringify(headings)).digest('hex').slice(0, 10);

/** Browsers drop a cookie of more than 4 KB, and it is encoded once more. So the oldest choices are forgotten. */
function withNewest(kept: URLSearchParams, key: string, columns: readonly ColumnChoice[]): string {
  kept.delete(key);
  if (columns.length > 0) kept.append(key, columns.map(({ column, meaning }) => `${column}=${meaning}`).join('&'));
  while (kept.toString().length > 1_500) kept.delete([...kept.keys()][0]!);
  return kept.toString();
}

/** A field `cell.C6` corrects that cell, unless it still has the text of `was.C6`. Any other cell is named in `other.cell`. */
function readCorrections(form: FormData): Choices['cells'] {
  const names = [...form.keys()].flatMap((name) => /^cell\.(.*)$/.exec(name)?.[1] ?? []);
  const changed = names.filter((cell) => form.get(`cell.${cell}`) !== form.get(`was.${cell}`));
  const texts = new Map(changed.map((cell) => [cell, readText(form, `cell.${cell}`)]));
  texts.set(readText(form, 'other.cell').trim().toUpperCase(), readText(form, 'other.text'));
  return [...texts]
    .filter(([cell]) => new RegExp(cellPattern).test(cell))
    .slice(0, 500)
    .map(([cell, text]) => ({ cell, text: text.slice(0, 500) }));
}

/** The choices as hidden fields, for another form that may lead back to the preview. */
export const toFields = ({ choices, columns }: Understood): Record<string, string> =>
  Object.fromEntries([
    ...columns.map(({ column, meaning }) => [`column.${column}`, meaning] as const),
    ...choices.cells.map(({ cell, text }) => [`cell.${cell}`, text] as const),
  ]);
