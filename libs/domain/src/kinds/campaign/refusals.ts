import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about campaigns: the sentence, and the field to correct or another remedy. */
export const campaignRefusals = {
  LINE_TWICE: ['Two lines have the same name. Give each line a name of its own.', 'lines'],
  LINE_SPENT_ON: [
    'Money was spent on “{line}” already. Keep this line. Its price alone can change only as a correction, which is marked.',
    'lines',
  ],
  COSTS_PENDING: ['A cost waits for approval. Ask another person to approve it, or withdraw it first.', 'ASK_SOMEBODY'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(campaignRefusals);
