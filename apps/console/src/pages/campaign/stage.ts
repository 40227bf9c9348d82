import type { StageProgress } from '../../parts/joint-actions/progress';
import type { Visit } from '../../visit';

/** The position of each phase among the four stages that people see; 4 is after all of them, and -1 is none. */
const stages = { PLANNED: 0, FUNDING: 1, UNDERWAY: 2, SETTLING: 3, CLOSED: 4, CANCELLED: -1 } as const;

/** The stages of a campaign, and its current one. */
export const campaignProgress = (phase: keyof typeof stages, { t }: Visit): StageProgress => ({
  stages: Object.values(t.labels('campaign.stages', ['planning', 'funding', 'running', 'settling'])),
  current: stages[phase],
});

export const isOver = ({ phase }: { readonly phase: keyof typeof stages }): boolean =>
  phase === 'SETTLING' || phase === 'CLOSED' || phase === 'CANCELLED';
