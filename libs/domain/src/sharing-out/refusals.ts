import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../framework/refusals';

/**
 * Refusals about sharing a surplus. After the sentence, an entry can name the input field that it is about, or what the
 * person can do.
 */
export const sharingOutRefusals = {
  NOTHING_TO_SHARE_OF: ['This joint action does not exist, or can’t have a surplus. Check the id.', 'actionId'],
  TOO_MUCH_PUT_ASIDE: ['Together, the reserves would get more than the whole surplus. Lower one of them.', 'reserves'],
  NO_SURPLUS: [
    'There is nothing to share yet: {received} came in, {spent} was spent, and {carried} was left from before. Bills count once they are paid.',
    'WAIT',
  ],
  // {by} is the sharing method, and {first} a sentence that says what has to happen first.
  NOBODY_TO_SHARE: ['Nobody has a part of this surplus yet. {first}', 'WAIT'],
  TOO_MANY_PARTS: 'This would have {parts} parts, and {most} is the maximum. Share it by ownership shares, or keep it.',
  SURPLUS_PENDING: [
    'A distribution waits for a decision. Ask another person to approve or reject it first.',
    'ASK_SOMEBODY',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(sharingOutRefusals);
