// The values for a command's `replacesWaiting`. They say which waiting commands a new proposal replaces. Only commands
// of the same type, sender and stream are compared. Their personal texts are encrypted, and can't be compared.
import { isEqual, omit, pick } from 'es-toolkit';
import type { JsonObject } from '@jointly/kernel';

/** For a command that sets something of which its stream has only one, such as the deadline of a sale. */
export const withAnyInput = (): boolean => true;

/** For a command that sets something on the thing that these fields name. */
export const withSame =
  (...fields: string[]) =>
  (waiting: JsonObject, input: JsonObject): boolean =>
    isEqual(pick(waiting, fields), pick(input, fields));

/** For a command that can't be meant twice with the same figures. Other evidence is then only a better copy. */
export const withSameFigures = (waiting: JsonObject, input: JsonObject): boolean =>
  isEqual(omit(waiting, ['evidence']), omit(input, ['evidence']));

/** The default. The new command may add evidence that the waiting one lacks. */
export const withSameInput = (waiting: JsonObject, input: JsonObject): boolean =>
  'evidence' in waiting ? isEqual(waiting, input) : withSameFigures(waiting, input);

/** For a command that either corrects the record in `corrects`, or adds a record that these fields identify. */
export const withSameRecord =
  (...fields: string[]) =>
  (waiting: JsonObject, input: JsonObject): boolean =>
    waiting['corrects'] === input['corrects'] &&
    (input['corrects'] !== undefined || withSame(...fields)(waiting, input));
