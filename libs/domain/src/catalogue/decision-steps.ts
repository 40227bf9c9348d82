import type { RecordedEvent } from '@jointly/kernel';
import { lookUp } from '../framework/proposals';
import { confirmedPaperCommandId } from '../parties/proposals';
import { allProposals } from './catalogue';

type DecisionStep = 'OPENS' | 'APPROVES' | 'CHECKS' | 'REJECTS' | 'ENDS';

/** The ways in which a proposal ends. Each has a table that tells, by event type, which proposals an event ends. */
const endings = [
  ['APPROVES', allProposals.approved],
  ['REJECTS', allProposals.rejected],
  ['ENDS', allProposals.lapsed],
] as const;

/** Most events have another type, and need not be looked up in each table. */
const typesWithSteps = new Set<string>([
  ...endings.flatMap(([, table]) => Object.keys(table)),
  ...allProposals.byTwoPeople.flatMap(([openingType, checkingType]) => [openingType, checkingType]),
  ...Object.keys(allProposals.opened),
]);

/** Lists what the event does to proposals that need a second person: which it opens, checks, approves or ends. */
export function listDecisionSteps(event: RecordedEvent): { readonly id: string; readonly as: DecisionStep }[] {
  const paperCommandId = confirmedPaperCommandId(event);
  if (paperCommandId === undefined && !typesWithSteps.has(event.type)) return [];
  const steps: { id: string; as: DecisionStep }[] = [];
  const add = (id: string | undefined, step: DecisionStep): void => {
    if (id !== undefined) steps.push({ id, as: step });
  };
  for (const [step, table] of endings) {
    const endedProposals = lookUp(table, event);
    if (!endedProposals) continue;
    // An ending is the id of a proposal, or `{ partly: id }` if more people still have to approve.
    if (typeof endedProposals === 'string') add(endedProposals, step);
    else for (const ending of [endedProposals].flat()) add(typeof ending === 'string' ? ending : ending.partly, step);
  }
  // Some steps need no approval, but a second person checks them later. Both events name the thing in `idField`.
  for (const [openingType, checkingType, idField] of allProposals.byTwoPeople) {
    if (event.type === openingType) add(event.data[idField] as string | undefined, 'OPENS');
    else if (event.type === checkingType) add(event.data[idField] as string | undefined, 'CHECKS');
  }
  add(paperCommandId, 'APPROVES');
  add(lookUp(allProposals.opened, event)?.id, 'OPENS');
  return steps;
}
