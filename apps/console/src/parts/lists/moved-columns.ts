// Carries the person's columns over to the table that another sheet or heading row gives. See said.ts.
import { isEqual, omitBy } from 'es-toolkit';
import type { ListColumn } from '@jointly/tables';
import { changedLayout, changesIn, isMove, layoutIn, readField, saidOf, type Said } from './said';

/** The heading of each column that has one, by the name that its choice has. */
export const headingsIn = (columns: readonly ListColumn[]): Said =>
  Object.fromEntries(columns.flatMap(({ column, heading }) => (heading ? [[`column.${column}`, heading]] : [])));

/** Adds the meanings that a layout gives to its headings. */
function withChosen(earlier: Said, headings: Said, layout: Said): Said {
  const chosen = Object.entries(headings).flatMap(([name, heading]) => (layout[name] ? [[heading, layout[name]]] : []));
  return omitBy({ ...earlier, ...Object.fromEntries(chosen) }, (meaning) => meaning === 'none') as Said;
}

/** The meanings that were chosen before the form was sent, and in it, by heading. */
function chosenInForm(form: FormData, several: readonly string[]): Said {
  const fields = saidOf(changesIn(form), 'field.');
  const layout = fields.length > 0 ? changedLayout(form, fields, several) : {};
  return withChosen(readField(form, 'meanings'), readField(form, 'headings'), layout);
}

/** All chosen meanings, by heading. Those of earlier tables stay, since a move may be taken back. */
export const byHeadings = (
  form: FormData,
  columns: readonly ListColumn[],
  said: Said,
  several: readonly string[] = [],
) => withChosen(chosenInForm(form, several), headingsIn(columns), said);

/** After a move, the chosen meanings of equal headings and the values for all rows are proposed for the new table. */
export function proposedAfterMove(
  form: FormData,
  columns: readonly ListColumn[],
  several: readonly string[] = [],
): Said {
  const changes = changesIn(form);
  if (!isMove(changes)) return {};
  const earlier = readField(form, 'said');
  const chosen = new Map(Object.entries(chosenInForm(form, several)));
  const taken = new Set(columns.map(({ heading }) => chosen.get(heading)));
  const proposed = columns.map((column) => ({
    ...column,
    meaning: chosen.get(column.heading) ?? (taken.has(column.meaning) ? 'none' : column.meaning),
  }));
  const constants = saidOf({ ...earlier, ...changes }, 'answer.ALL:')
    .filter(([meaning]) => !proposed.some((one) => one.meaning === meaning))
    .map(([meaning, value]) => [`answer.ALL:${meaning}`, value] as const);
  return {
    ...Object.fromEntries(constants),
    ...(!isEqual(proposed, columns) && { ...layoutIn(proposed), unconfirmed: 'true' }),
  };
}
