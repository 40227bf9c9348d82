import type { StageProgress } from '../../parts/joint-actions/progress';
import type { Visit } from '../../visit';

/** The position of each phase among the four stages that people see; 4 is after all of them, and -1 is none. */
const stages = { PLANNED: 0, FUNDING: 1, UNDERWAY: 2, SETTLING: 3, CLOSED: 4, CANCELLED: -1 } as const;

interface Staged {
  readonly phase: keyof typeof stages;
  readonly dueAt?: string | null | undefined;
}

/** The stages of a campaign, its current one, and the days left in it. */
export const campaignProgress = ({ phase, dueAt }: Staged, { t, format }: Visit): StageProgress => ({
  stages: Object.values(t.labels('campaign.stages', ['planning', 'funding', 'running', 'settling'])),
  current: stages[phase],
  timeLeft: phase === 'FUNDING' && dueAt ? t('common.daysLeft', { days: format.daysLeft(dueAt) }) : undefined,
});
