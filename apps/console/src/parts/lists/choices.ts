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
export async function understandList(
  { form = new FormData(), keptColumns }: Pick<MemberVisit, 'form' | 'keptColumns'>,
  meanings: readonly string[],
  columnsWith: (choices: Choices) => Promise<readonly ListColumn[]> | readonly ListColumn[],
): Promise<Understood> {
  const cells = readCorrections(form);
  const detectedColumns = await columnsWith({ columns: [], cells });
  const remembered = new URLSearchParams(keptColumns?.text);
  // Choices are remembered by the list's headings, so a list without headings has no key.
  const key = detectedColumns.some(({ heading }) => heading)
    ? hashHeadings([meanings, detectedColumns.map(({ heading }) => heading)])
    : undefined;
  const isAnswered = detectedColumns.some(({ column }) => form.has(`column.${column}`));
  const earlier = new URLSearchParams((key && remembered.get(key)) ?? '');
  // Only meanings that differ from the detected ones are choices. They come from this form, or else from an earlier
  // list.
  const columns = detectedColumns.flatMap(({ column, meaning: detected }) => {
    const meaning = (isAnswered ? readText(form, `column.${column}`) : earlier.get(column)) ?? detected;
    return meaning !== detected && [...meanings, 'none'].includes(meaning) ? [{ column, meaning }] : [];
  });
  if (isAnswered && key) keptColumns?.keep(withNewest(remembered, key, columns));
  const choices = { columns, cells };
  const isChosen = columns.length > 0;
  return {
    choices,
    columns: isChosen ? await columnsWith(choices) : detectedColumns,
    isRemembered: isChosen && !isAnswered,
  };
}

const hashHeadings = (headings: object): string =>
  createHash('sha256').update(JSON.stringify(headings)).digest('hex').slice(0, 10);

/**
 * Adds the choices for one list to the remembered ones, and forgets the oldest beyond 1,500 characters. They are
 * encoded once more for a cookie, and browsers drop one of more than 4 KB.
 */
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
