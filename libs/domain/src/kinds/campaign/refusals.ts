import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about campaigns: the sentence, and the field to correct or another remedy. */
export const campaignRefusals = {
  LINE_TWICE: ['Two lines have the same name. Give each line a name of its own.', 'lines'],
  LINE_SPENT_ON: [
    'Money was spent on “{line}” already. Keep this line, and don’t change what members would pay alone.',
    'lines',
  ],
  COSTS_PENDING: ['A cost waits for approval. Ask another person to approve it, or void it first.', 'ASK_SOMEBODY'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(campaignRefusals);
