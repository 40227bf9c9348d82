import type { Instant } from '@jointly/kernel';
import { noteObligation, type ObligationFact, type Obligations } from './obligations';
import { mergeStates, actionKey } from '../scope';

/** A fact about an obligation, with the association's time when it was recorded. */
export type DatedObligationFact = ObligationFact & { readonly recordedAt: Instant };

/**
 * The obligations of one enterprise as they were known at each moment.
 * @param facts its facts, in the order of their recording
 * @param moments in order
 */
export function* obligationsAt(
  facts: readonly DatedObligationFact[],
  moments: Iterable<Instant>,
): Generator<Obligations> {
  // Kept by joint action, or by part of one, so that a fact copies only a few obligations.
  const byAction = new Map<string, Obligations>();
  let next = 0;
  for (const moment of moments) {
    for (let fact = facts[next]; fact && fact.recordedAt <= moment; fact = facts[++next])
      byAction.set(actionKey(fact.action), noteObligation(byAction.get(actionKey(fact.action)) ?? {}, fact));
    yield mergeStates(byAction.values());
  }
}
