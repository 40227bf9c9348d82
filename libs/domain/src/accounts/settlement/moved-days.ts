// The day of a trade can be corrected after its billing. The correcting event then says which postings follow it.
// For example, goods arrived on 17 December, and were entered and billed with 5 January. The corrected delivery names
// that billing as a "source", and each account moves the items of that source back to December.
import { Type, type Static } from '@sinclair/typebox';
import { uniqBy } from 'es-toolkit';
import { latest, optional, type Instant, type RecordedEvent } from '@jointly/kernel';
import type { Consequence } from '../../framework/process-manager';
import { objectSchema } from '../../framework/schemas';
import { dayMovesSchema } from '../events/redating';
import { actionSchema, partySchema, type Action, type Party } from '../events/schemas';

const movedDaysSchema = objectSchema({ action: actionSchema, parties: Type.Array(partySchema), moves: dayMovesSchema });
export type MovedDays = Static<typeof movedDaysSchema>;

export const movedDaysField = {
  movedDays: optional(movedDaysSchema, 'The earlier postings that move to a corrected day.'),
};

/** A day before and after a correction. Postings of releases up to 0.6 have no day, and stay where they are. */
export interface DayChange {
  readonly from: Instant | undefined;
  readonly to: Instant | undefined;
}

/** Some sources, and the parties on whose accounts they posted. */
export interface PossibleMove extends DayChange {
  readonly sourceIds: readonly string[];
  readonly parties: readonly Party[];
}

/** Builds the field `movedDays`, which is absent if no day changes. */
export function moveDays(action: Action, candidates: readonly PossibleMove[]): { movedDays?: MovedDays } {
  const changes = candidates.flatMap(({ from, to, ...items }) =>
    from && to && from !== to ? { ...items, from, to } : [],
  );
  const moves = changes.flatMap(({ sourceIds, parties: [first, ...others], from, to }) => {
    const partyField = first && others.length === 0 && { partyId: first.id };
    return sourceIds.map((sourceId) => ({ sourceId, ...partyField, from, to }));
  });
  const parties = changes.flatMap((change) => change.parties);
  return moves.length > 0 ? { movedDays: { action, parties: uniqBy(parties, ({ id }) => id), moves } } : {};
}

/**
 * Recalculates a day that was the last of several times. A bill for deliveries of 3 and 9 May is dated 9 May. If the
 * second delivery is corrected to 1 May, the bill moves to 3 May.
 */
export function followLast(day: Instant | undefined, times: readonly DayChange[]): DayChange {
  if (!day || !times.some(({ from }) => from === day)) return { from: day, to: day };
  const correctedTimes = times.flatMap(({ from, to }) => (from && from <= day ? (to ?? from) : []));
  return { from: day, to: correctedTimes.reduce(latest) };
}

/** Gives a part of a joint action's state its moved day, so that later corrections count on that day too. */
export function withMovedDay<Part extends { readonly tradedAt?: Instant }>(
  part: Part,
  id: string,
  movedDays: MovedDays | undefined,
): Part {
  const move = movedDays?.moves.find(({ from, sourceId }) => from === part.tradedAt && id.startsWith(sourceId));
  return move ? { ...part, tradedAt: move.to } : part;
}

/** Builds a command for each account that an event's `movedDays` names. */
export function listRedatingCommands({ association, data }: RecordedEvent): Consequence[] {
  const { movedDays } = data as { readonly movedDays?: MovedDays };
  if (!movedDays) return [];
  const { action, parties, moves } = movedDays;
  return parties.map((party) => {
    const ownMoves = moves.filter(({ partyId = party.id }) => partyId === party.id);
    return { type: 'RedateItems', association, data: { party, action, moves: ownMoves } };
  });
}
