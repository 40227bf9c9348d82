// Derives from each event the facts that count for a period's savings, participation and kept commitments. Only the
// streams that these facts follow from are folded.
import { duesKind, translateToStoredFacts, translateToResultFacts } from '@jointly/domain';
import { kindOfCategory, parseStreamId, type Fact, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import type { History } from '../history';
import { carriedCategories } from './opening';

type FactOfMember = Extract<Fact, { readonly enterprise: string }>;

/** An event, with what it says about savings, participation and kept commitments. */
export interface Counted {
  readonly event: RecordedEvent;
  /** The states of the event's stream before and after the event. They are absent if its facts need no state. */
  readonly before?: unknown;
  readonly after?: unknown;
  /** Memberships, and commitments that count. */
  readonly facts: readonly FactOfMember[];
  /** What the event says about the results of a joint action, such as who took part and what was saved. */
  readonly results: readonly ResultFact[];
}

/** Whether the fact is about a membership or a commitment. Other debts, such as dues, count for none of the figures. */
const isCounted = (fact: Fact): fact is FactOfMember =>
  fact.fact === 'membership' || fact.fact === 'duplicate' || ('obligation' in fact && fact.fact !== 'otherDebt');

/**
 * Returns the facts of an event, and adds the event to the history if the facts need the state of its stream.
 * The facts of disputes and consortia are derived from the event alone, with empty states. Their states would otherwise
 * have to be among an export's opening values, and would reveal statements and ballots from before the period.
 * @throws if the state of its stream is unknown, or the event is impossible in it
 */
export function countEvent(
  entry: Required<ParsedEntry>,
  history: History,
  timeZone: string,
  reliabilityVersion?: number,
): Counted {
  const event = history.upcast(entry.event);
  const { category } = parseStreamId(event.stream);
  const emptyState = {};
  if (category === 'dispute') {
    const facts = translateToStoredFacts(emptyState, event, emptyState, timeZone).filter(isCounted);
    return { event, facts, results: translateToResultFacts(emptyState, event, emptyState) };
  }
  if (kindOfCategory(category) === 'consortium')
    return { event, facts: [], results: translateToResultFacts(emptyState, event, emptyState) };
  const affectsFigures = category === 'enterprise' || carriedCategories.has(category);
  if (!affectsFigures) return { event, facts: [], results: [] };
  history.admit(entry);
  const { before, after } = history.add(event);
  const results = translateToResultFacts(before, event, after).filter(({ action }) => action.kind !== duesKind);
  return {
    event,
    before,
    after,
    facts: translateToStoredFacts(before, event, after, timeZone, reliabilityVersion).filter(isCounted),
    results,
  };
}

/** Whether the export shows the event's content, and not only its place. */
export const isShown = (entry: ParsedEntry): entry is Required<ParsedEntry> => entry.event !== undefined;
