// Finds the papers and the decisions in an event of any type, from its data and the declared proposals.
import { allProposals, confirmedPaperCommandId, lookUp } from '@jointly/domain';
import { isSealed, type JsonValue, type RecordedEvent, type SealedField } from '@jointly/kernel';
import type { DecisionStep } from './documents';

interface Paper {
  readonly uri: SealedField;
  readonly sha256: string;
}

/** The papers that the data of an event cites, at any depth. */
export function papersIn(data: JsonValue | undefined): Paper[] {
  const found: Paper[] = [];
  const search = (value: JsonValue | undefined): void => {
    if (typeof value !== 'object' || value === null || isSealed(value)) return;
    if ('sha256' in value && 'uri' in value) found.push(value as unknown as Paper);
    else Object.values(value).forEach(search);
  };
  search(data);
  return found;
}

const endings = [
  ['APPROVES', allProposals.approved],
  ['REJECTS', allProposals.rejected],
  ['ENDS', allProposals.lapsed],
] as const;

/** What the event opens, approves or ends of the things that need a second person. */
export function decisionStepsOf(event: RecordedEvent): { readonly id: string; readonly as: DecisionStep }[] {
  const steps: { id: string; as: DecisionStep }[] = [];
  const add = (id: string | undefined, as: DecisionStep): unknown => id !== undefined && steps.push({ id, as });
  for (const [as, table] of endings) {
    const ended = lookUp(table, event);
    if (ended) for (const one of [ended].flat()) add(typeof one === 'string' ? one : one.partly, as);
  }
  for (const [first, second, field] of allProposals.byTwoPeople)
    if (event.type === first || event.type === second)
      add(event.data[field] as string | undefined, event.type === first ? 'OPENS' : 'CHECKS');
  add(confirmedPaperCommandId(event), 'APPROVES');
  add(lookUp(allProposals.opened, event)?.id, 'OPENS');
  return steps;
}
