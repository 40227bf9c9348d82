import type { Paper, PaperUse } from '../observed';
import type { Rule } from './rule';

/**
 * Whether it is suspicious that one paper, such as a PDF, is the evidence in both uses. That is so for two different
 * bills, for the offers of two suppliers, and for a baseline with a bill or an offer of the same purchase. It is normal
 * that an offer serves as the bill of its purchase, and that last year's bill or offer is this year's baseline.
 */
function areInConflict(use: PaperUse, otherUse: PaperUse): boolean {
  // The parts of one invoice for several rounds share their paper.
  if (use.wholeId && use.wholeId === otherUse.wholeId) return false;
  if (use.as === otherUse.as) return use.as !== 'BASELINE' && use.thing !== otherUse.thing;
  return use.actionId === otherUse.actionId && [use.as, otherUse.as].includes('BASELINE');
}

export const conflictingUses = ({ uses }: Paper): PaperUse[] =>
  uses.filter((use) => uses.some((otherUse) => areInConflict(use, otherUse)));

/** Makes a finding for each paper that has conflicting uses. */
export const paperReused: Rule = ({ paper: papers = [] }) =>
  papers.flatMap((paper) => {
    const steps = conflictingUses(paper);
    return steps.length > 0 ? [{ key: paper.sha256, steps, count: steps.length }] : [];
  });
