// A list to import is sent as `text` or as `file`. Its preview and its import have the same limit.
import { Type } from '@sinclair/typebox';
import { MaxLength } from 'class-validator';
import { optional } from '@jointly/kernel';

const maxLength = 10_000_000;
const must = 'have 10 million characters at most';

export const MaxListLength = (): PropertyDecorator => MaxLength(maxLength, { message: `must ${must}` });

export const listContentFields = (fileDescription: string) => ({
  text: optional(Type.String({ maxLength, must }), 'Pasted cells, or the text of a .csv file.'),
  file: optional(Type.String({ maxLength, must: 'be a file of 7 MB at most, as Base64' }), fileDescription),
});
