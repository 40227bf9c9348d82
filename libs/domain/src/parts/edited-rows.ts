import { Type } from '@sinclair/typebox';
import { described, named, optional, personal } from '@jointly/kernel';
import { listSchema, objectSchema, textSchema, personalText } from '../framework/schemas';

// A person who imports a list from a file can correct its rows or leave some out. These edits are recorded, so that the
// person who approves the import sees where it differs from the file.

export const editedRowsSchema = described(
  listSchema(
    named(
      'EditedRow',
      'A row of an imported list that somebody corrected or left out.',
      objectSchema({
        row: described(textSchema(70), 'Its number in the file, such as "6", or "Seed!6" in another sheet.'),
        inFile: described(textSchema(200), 'What the file says.'),
        corrected: optional(textSchema(200), 'What it was corrected to. Absent if the row was left out.'),
      }),
    ),
    500,
  ),
  'The rows of the file that were corrected or left out, 500 at most.',
);

/** The edited rows in an event. They may name people, so they are encrypted for the id in the field `subject`. */
export function editedRowsAbout(subject: string) {
  const text = personal(textSchema(200), subject);
  return Type.Array(objectSchema({ row: textSchema(70), inFile: text, corrected: optional(text) }));
}

export const listedAsSchema = described(
  personalText(textSchema(1_000)),
  'What the member’s row says in the file, if somebody corrected it. Whoever approves a change from this row sees it.',
);

/** A member's original row in an event. It is encrypted for the id in the field `subject`. */
export const listedAsAbout = (subject: string) =>
  optional(personal(textSchema(1_000), subject), 'What its row of a list of members says, if somebody corrected it.');

type EditedRow = { readonly row: string; readonly inFile: unknown; readonly corrected?: unknown };

/**
 * Prepares the edited rows for the approver. The fields of each row are listed in the order in which they are shown.
 */
export const editedRowsShown = (rows: readonly EditedRow[] = []) =>
  rows.map(({ row, inFile, corrected }) => ({ row, inFile, corrected, isLeftOut: corrected === undefined }));
