import { Type } from '@sinclair/typebox';
import { described, named, optional } from '@jointly/kernel';
import { objectSchema, textSchema } from '../framework/schemas';

/** Whoever approves an imported list sees where it differs from the file. */
export const editedRowsSchema = described(
  Type.Array(
    named(
      'EditedRow',
      'A row of an imported list that somebody corrected or left out.',
      objectSchema({
        row: described(textSchema(70), 'Its number in the file, such as "6", or "Seed!6" in another sheet.'),
        inFile: described(textSchema(200), 'What the file says.'),
        corrected: optional(textSchema(200), 'What it was corrected to. Absent if the row was left out.'),
      }),
    ),
    { maxItems: 500 },
  ),
  'The rows of the file that were corrected or left out, 500 at most.',
);
