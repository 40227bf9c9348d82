import type { Paper, PaperUse } from '../observed';
import type { Rule } from './rule';

/**
 * Whether one paper can't be meant for both uses. An offer can serve as the bill of its purchase, and last year's bill
 * or offer can be this year's baseline.
 */
function areInConflict(use: PaperUse, otherUse: PaperUse): boolean {
  // The parts of one invoice for several rounds share their paper.
  if (use.wholeId && use.wholeId === otherUse.wholeId) return false;
  if (use.as === otherUse.as) return use.as !== 'BASELINE' && use.thing !== otherUse.thing;
  return use.actionId === otherUse.actionId && [use.as, otherUse.as].includes('BASELINE');
}

export const conflictingUses = ({ uses }: Paper): PaperUse[] =>
  uses.filter((use) => uses.some((otherUse) => areInConflict(use, otherUse)));

export const paperReused: Rule = ({ paper: papers = [] }) =>
  papers.flatMap((paper) => {
    const steps = conflictingUses(paper);
    return steps.length > 0 ? [{ key: paper.sha256, steps, count: steps.length }] : [];
  });
