import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../framework/refusals';

export const suggestionRefusals = {
  TOO_MANY_SUGGESTIONS: [
    'A member can make {most} suggestions in {days} days, including closed ones. You can ask again from {earliest}.',
    'WAIT',
  ],
  NOT_PLAIN_TEXT: [
    'Links and hidden characters are not allowed here. Type plain words, with a space after each full stop.',
    'text',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(suggestionRefusals);
