import type { Refusal } from '@jointly/kernel';
import { isPlainText } from '../../../suggestion/plain-text';
import { refusal } from '../../../suggestion/refusals';
import type { SplitInput } from './entry';

/**
 * Refuses links and hidden characters in the texts of an expense that a member splits, since other members read them
 * under the association's name. `payTo` may be a payment link, but an officer then reads it first.
 */
export function splitTextsRefusal(split: SplitInput): Refusal | undefined {
  const field = (['title', 'partyName'] as const).find((name) => !isPlainText(split[name] ?? ''));
  return field && refusal('NOT_PLAIN_TEXT', { field });
}
