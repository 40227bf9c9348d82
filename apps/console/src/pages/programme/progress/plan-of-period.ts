// Chooses the version of a cluster's plan by which a period is judged.
import { findQuarter } from '../../../parts/programme/report-links';
import { lastMomentBefore } from '../../../texts/moments';
import type { Visit } from '../../../visit';

interface Version {
  readonly adoptedAt: string;
  readonly startsAt: string;
}

export const findAdoptedPlan = <Plan extends Version>(plans: readonly Plan[], end: string | null) =>
  plans.findLast(({ adoptedAt }) => !end || adoptedAt < end);

/**
 * A report is due in the quarter after its period, so revisions count until that quarter ends. A plan that was entered
 * even later counts if no other had begun.
 */
export function findRevisedPlan<Plan extends Version>(visit: Visit, plans: readonly Plan[], end: string | null) {
  if (!end) return plans.at(-1);
  const { now } = visit.format;
  const nextQuarter = findQuarter(visit, end < now ? lastMomentBefore(end) : now, -1);
  const begun = plans.filter(({ startsAt }) => Date.parse(startsAt) < Date.parse(end));
  return findAdoptedPlan(begun, nextQuarter.end) ?? begun.at(-1) ?? findAdoptedPlan(plans, end);
}
