import type { StageProgress } from '../../parts/joint-actions/progress';
import type { Visit } from '../../visit';

/**
 * Maps each phase to the index of the stage that people see. There are four stages, with the indexes 0 to 3. So 4 means
 * that all stages are done, and -1 means that no stage is marked.
 */
const stages = { PLANNED: 0, FUNDING: 1, UNDERWAY: 2, SETTLING: 3, CLOSED: 4, CANCELLED: -1 } as const;

/** The stages of a campaign, and its current one. */
export const campaignProgress = (phase: keyof typeof stages, { t }: Visit): StageProgress => ({
  stages: Object.values(t.labels('campaign.stages', ['planning', 'funding', 'running', 'settling'])),
  current: stages[phase],
});

export const isOver = ({ phase }: { readonly phase: keyof typeof stages }): boolean =>
  phase === 'SETTLING' || phase === 'CLOSED' || phase === 'CANCELLED';
