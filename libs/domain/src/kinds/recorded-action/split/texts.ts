import type { Refusal } from '@jointly/kernel';
import { isPlainText } from '../../../suggestion/plain-text';
import { refusal } from '../../../suggestion/refusals';
import type { SplitInput } from './entry';

/** Others read these texts under the association's name, like a suggestion. `payTo` may be a payment link. */
export function splitTextsRefusal(split: SplitInput): Refusal | undefined {
  const field = (['title', 'partyName'] as const).find((name) => !isPlainText(split[name] ?? ''));
  return field && refusal('NOT_PLAIN_TEXT', { field });
}
