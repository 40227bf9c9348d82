import type { StageProgress } from '../../pictures/stage-bar';
import type { Visit } from '../../visit';

/** The position of each phase among the four stages that people see; 4 is after all of them, and -1 marks none. */
const stages = {
  OPEN: 0,
  CONTRACTED: 1,
  COLLECTING: 1,
  DELIVERED: 2,
  PAID: 3,
  PAID_OUT: 3,
  CLOSED: 4,
  CANCELLED: -1,
} as const;

interface Staged {
  readonly phase: keyof typeof stages;
  readonly dueAt: string | null;
}

/** The stages of a sale, its current one, and the days left in it. */
export const saleProgress = ({ phase, dueAt }: Staged, { t, format }: Visit): StageProgress => ({
  stages: Object.values(t.labels('sale.stages', ['promises', 'delivery', 'selling', 'payout'])),
  current: stages[phase],
  timeLeft: dueAt ? t('common.daysLeft', { days: format.daysLeft(dueAt) }) : undefined,
});
