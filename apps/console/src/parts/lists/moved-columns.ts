// A move is the choice of another sheet or heading row in the preview of a list. It gives another table, whose columns
// may have other letters. So the meanings that the person chose are carried over by heading. A column's meaning is the
// field that it fills, such as "price".
// `Said` is a record of the preview's settings, such as `{ 'column.C': 'price', 'answer.ALL:tax': '19' }`. The prefix
// `answer.ALL:` marks a value that the person typed once for all rows.
import { isEqual, omitBy } from 'es-toolkit';
import type { ListColumn } from '@jointly/tables';
import {
  applyColumnChanges,
  readChangedListFields,
  isMove,
  listColumnChanges,
  toLayoutSettings,
  readField,
  listSettingsWithPrefix,
  type Said,
} from './said';

/** Returns the heading of each column that has one, such as `{ 'column.C': 'Price' }`. */
export function mapColumnsToHeadings(columns: readonly ListColumn[]): Said {
  const withHeading = columns.filter(({ heading }) => heading);
  return Object.fromEntries(withHeading.map(({ column, heading }) => [`column.${column}`, heading]));
}

/**
 * Adds a layout's meanings to the earlier meanings by heading. The headings `{ 'column.C': 'Cost' }` and the layout
 * `{ 'column.C': 'price' }` add `{ Cost: 'price' }`. A heading whose meaning is "none" is removed.
 */
function addMeanings(earlier: Said, headings: Said, layout: Said): Said {
  const meanings = new Map(Object.entries(earlier));
  for (const [name, heading] of Object.entries(headings)) {
    const meaning = layout[name];
    if (meaning) meanings.set(heading, meaning);
  }
  return omitBy(Object.fromEntries(meanings), (meaning) => meaning === 'none') as Said;
}

/** Reads the meanings that the person chose in this form and in the forms before it, by heading. */
function chosenInForm(form: FormData, meaningsWithSeveralColumns: readonly string[]): Said {
  const changes = listColumnChanges(readChangedListFields(form));
  const layout = changes.length > 0 ? applyColumnChanges(form, changes, meaningsWithSeveralColumns) : {};
  return addMeanings(readField(form, 'meanings'), readField(form, 'headings'), layout);
}

/** Returns all chosen meanings by heading. Those of earlier tables stay, since a move may be taken back. */
export const collectMeaningsByHeading = (
  form: FormData,
  columns: readonly ListColumn[],
  said: Said,
  meaningsWithSeveralColumns: readonly string[] = [],
) => addMeanings(chosenInForm(form, meaningsWithSeveralColumns), mapColumnsToHeadings(columns), said);

/**
 * Proposes settings for the new table after a move. A column gets the meaning that the person chose for its heading. A
 * value for all rows stays, unless a column of the new table has its meaning.
 */
export function proposeSettingsAfterMove(
  form: FormData,
  columns: readonly ListColumn[],
  meaningsWithSeveralColumns: readonly string[] = [],
): Said {
  const changes = readChangedListFields(form);
  if (!isMove(changes)) return {};
  const earlier = readField(form, 'said');
  const meaningByHeading = new Map(Object.entries(chosenInForm(form, meaningsWithSeveralColumns)));
  const takenMeanings = new Set(columns.map(({ heading }) => meaningByHeading.get(heading)));
  const proposedColumns = columns.map((column) => {
    // A column loses its guessed meaning if the person chose that meaning for another heading.
    const guessedMeaning = takenMeanings.has(column.meaning) ? 'none' : column.meaning;
    return { ...column, meaning: meaningByHeading.get(column.heading) ?? guessedMeaning };
  });
  const hasColumn = (meaning: string) => proposedColumns.some((column) => column.meaning === meaning);
  const valuesForAllRows = listSettingsWithPrefix({ ...earlier, ...changes }, 'answer.ALL:');
  const keptValuesForAllRows = valuesForAllRows
    .filter(([meaning]) => !hasColumn(meaning))
    .map(([meaning, value]) => [`answer.ALL:${meaning}`, value] as const);
  const changesColumns = !isEqual(proposedColumns, columns);
  return {
    ...Object.fromEntries(keptValuesForAllRows),
    ...(changesColumns && { ...toLayoutSettings(proposedColumns), unconfirmed: 'true' }),
  };
}
