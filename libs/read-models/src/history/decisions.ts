// Finds the papers and the decisions in an event of any type, from its data and the declared proposals.
import { allProposals, confirmedPaperCommandId, lookUp, joinInput } from '@jointly/domain';
import { isSealed, type JsonValue, type RecordedEvent, type SealedField, type JsonObject } from '@jointly/kernel';
import type { DecisionStep } from './documents';

interface Paper {
  readonly uri: SealedField;
  readonly sha256: string;
}

/** The papers that the data of an event cites, at any depth. */
export function findCitedPapers(data: JsonValue | undefined): Paper[] {
  const papers: Paper[] = [];
  const search = (value: JsonValue | undefined): void => {
    if (typeof value !== 'object' || value === null || isSealed(value)) return;
    if ('personalValues' in value) search(joinInput(value['said'] as JsonObject, value));
    else if ('sha256' in value && 'uri' in value) papers.push(value as unknown as Paper);
    else Object.values(value).forEach(search);
  };
  search(data);
  // The input of a waiting command has only the hash of a paper. The address is sealed beside that input.
  return papers.filter(({ uri }) => uri !== null);
}

/** The ways in which a proposal ends. Each has a table that tells, by event type, which proposals an event ends. */
const endings = [
  ['APPROVES', allProposals.approved],
  ['REJECTS', allProposals.rejected],
  ['ENDS', allProposals.lapsed],
] as const;

/** Lists what the event does to proposals that need a second person: which it opens, checks, approves or ends. */
export function listDecisionSteps(event: RecordedEvent): { readonly id: string; readonly as: DecisionStep }[] {
  const steps: { id: string; as: DecisionStep }[] = [];
  const add = (id: string | undefined, step: DecisionStep): void => {
    if (id !== undefined) steps.push({ id, as: step });
  };
  for (const [step, table] of endings) {
    const endedProposals = lookUp(table, event);
    if (!endedProposals) continue;
    // An ending is the id of a proposal, or `{ partly: id }` if more people still have to approve.
    for (const ending of [endedProposals].flat()) add(typeof ending === 'string' ? ending : ending.partly, step);
  }
  // Some steps need no approval, but a second person checks them later. Both events name the thing in `idField`.
  for (const [openingType, checkingType, idField] of allProposals.byTwoPeople) {
    if (event.type === openingType) add(event.data[idField] as string | undefined, 'OPENS');
    else if (event.type === checkingType) add(event.data[idField] as string | undefined, 'CHECKS');
  }
  add(confirmedPaperCommandId(event), 'APPROVES');
  add(lookUp(allProposals.opened, event)?.id, 'OPENS');
  return steps;
}
