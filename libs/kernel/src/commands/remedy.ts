import type { Static } from '@sinclair/typebox';
import type { Money } from '../values/money';
import type { Quantity } from '../values/quantity';
import { enumSchema } from '../field-schemas';

export const remedySchema = enumSchema('Remedy', 'What to do about a refusal.', {
  FIX_INPUT: 'Correct the field that `path` names.',
  REFRESH: 'Reload the data. It has changed, or another step has to come first.',
  WAIT: 'Try again later, when time has passed or somebody else has acted.',
  ASK_SOMEBODY: 'Ask somebody else to do it or to give you the right.',
});
export type Remedy = Static<typeof remedySchema>;

/** A figure that a refusal names beside its sentence. */
export type Figure = string | number | Money | Quantity;
