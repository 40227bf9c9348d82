import type { Instant } from '@jointly/kernel';
import { noteObligation, type ObligationFact, type Obligations } from './obligations';
import { mergeStates, actionKey } from '../scope';

/** A fact about an obligation, with the association's time when it was recorded. */
export type DatedObligationFact = ObligationFact & { readonly recordedAt: Instant };

/**
 * Yields the obligations of one enterprise as they were known at each moment.
 * @param facts its facts, in the order of their recording
 * @param moments the moments to look at, the earliest first
 */
export function* obligationsAt(
  facts: readonly DatedObligationFact[],
  moments: Iterable<Instant>,
): Generator<Obligations> {
  // The obligations are kept by joint action, or by part of one, so that a fact copies only a few obligations.
  const byAction = new Map<string, Obligations>();
  let nextIndex = 0;
  for (const moment of moments) {
    let fact = facts[nextIndex];
    while (fact && fact.recordedAt <= moment) {
      const key = actionKey(fact.action);
      byAction.set(key, noteObligation(byAction.get(key) ?? {}, fact));
      nextIndex++;
      fact = facts[nextIndex];
    }
    yield mergeStates(byAction.values());
  }
}
