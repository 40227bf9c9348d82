import type { Paper, PaperUse } from '../observed';
import type { Rule } from './rule';

/**
 * Whether it is suspicious that one paper, such as a PDF, is the evidence in both uses. That is so for two different
 * bills, for the offers of two suppliers, and for a baseline with a bill or an offer of the same purchase. It is normal
 * that an offer serves as the bill of its purchase, and that last year's bill or offer is this year's baseline.
 */
function areInConflict(use: PaperUse, otherUse: PaperUse): boolean {
  // An invoice for several order rounds is recorded once for each round, always with the same `wholeId`.
  const areOfOneInvoice = Boolean(use.wholeId) && use.wholeId === otherUse.wholeId;
  if (areOfOneInvoice) return false;

  // `as` is the paper's role: a bill, an offer or a baseline. `thing` names what it proves, such as which bill.
  const haveSameRole = use.as === otherUse.as;
  const isEitherBaseline = use.as === 'BASELINE' || otherUse.as === 'BASELINE';
  if (haveSameRole) return !isEitherBaseline && use.thing !== otherUse.thing;
  return isEitherBaseline && use.actionId === otherUse.actionId;
}

export const conflictingUses = ({ uses }: Paper): PaperUse[] =>
  uses.filter((use) => uses.some((otherUse) => areInConflict(use, otherUse)));

/** Makes a finding for each paper that has conflicting uses. */
export const paperReused: Rule = ({ paper: papers = [] }) =>
  papers.flatMap((paper) => {
    const steps = conflictingUses(paper);
    return steps.length > 0 ? [{ key: paper.sha256, steps, count: steps.length }] : [];
  });
