import type { Instant } from '@jointly/kernel';
import { noteObligation, type ObligationFact, type Obligations } from './obligations';
import { mergeStates, pieceOf } from '../scope';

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
  // A fact copies only the obligations of its own part of a joint action.
  const pieces = new Map<string, Obligations>();
  let next = 0;
  for (const moment of moments) {
    for (let fact = facts[next]; fact && fact.recordedAt <= moment; fact = facts[++next])
      pieces.set(pieceOf(fact.action), noteObligation(pieces.get(pieceOf(fact.action)) ?? {}, fact));
    yield mergeStates(pieces.values());
  }
}
