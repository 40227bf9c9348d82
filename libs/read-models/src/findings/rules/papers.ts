import type { Paper, PaperUse } from '../observed';
import type { Rule } from './rule';

/**
 * Whether one paper can't be meant for both uses. An offer can serve as the bill of its purchase, and last year's bill or offer can be this year's baseline.
 */
function conflict(one: PaperUse, other: PaperUse): boolean {
  if (one.wholeId && one.wholeId === other.wholeId) return false;
  if (one.as === other.as) return one.as !== 'BASELINE' && one.thing !== other.thing;
  return one.actionId === other.actionId && [one.as, other.as].includes('BASELINE');
}

export const conflictingUses = ({ uses }: Paper): PaperUse[] =>
  uses.filter((use) => uses.some((other) => conflict(use, other)));

export const paperReused: Rule = ({ paper: papers = [] }) =>
  papers.flatMap((paper) => {
    const steps = conflictingUses(paper);
    return steps.length > 0 ? [{ key: paper.sha256, steps, count: steps.length }] : [];
  });
