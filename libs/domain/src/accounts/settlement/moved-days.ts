// The day of a trade can be corrected after its billing. The correcting event then lists the postings that follow it.
import type { Static } from '@sinclair/typebox';
import { described, latest, optional, groupBy, type Instant, type RecordedEvent } from '@jointly/kernel';
import type { Consequence } from '../../framework/process-manager';
import { idSchema, instantSchema, listSchema, objectSchema } from '../../framework/schemas';
import { actionSchema, partySchema, type Action } from '../events/schemas';
import { creditor } from './postings';

const longestList = 10_000;

export const dayMoveFields = {
  sources: described(listSchema(idSchema, longestList), 'The ids of the items begin with these, or are made of them.'),
  from: instantSchema,
  to: instantSchema,
};

const dayMoveSchema = objectSchema({
  action: actionSchema,
  parties: listSchema(partySchema, longestList),
  ...dayMoveFields,
});
export type DayMove = Static<typeof dayMoveSchema>;

export const movedDaysField = {
  movedDays: optional(listSchema(dayMoveSchema, longestList), 'The earlier postings that move to a corrected day.'),
};

/** What an earlier release posted has no day, and stays where it is. */
export interface DayChange {
  readonly from: Instant | undefined;
  readonly to: Instant | undefined;
}

export type PossibleMove = Omit<DayMove, keyof DayChange> & DayChange;

/** Builds the field `movedDays`, which is absent if no day changes. */
export function moveDays(candidates: readonly PossibleMove[]): { movedDays?: DayMove[] } {
  const movedDays = candidates.flatMap(({ from, to, ...items }) =>
    from && to && from !== to ? { ...items, from, to } : [],
  );
  return movedDays.length > 0 ? { movedDays } : {};
}

/** Moves a cost before one of an earlier day replaces it. Otherwise its payment would be free only from the wrong day. */
export function moveReplacedCost(
  action: Action,
  itemIds: readonly string[],
  supplierId: string | undefined,
  { from, to }: DayChange,
) {
  const isEarlier = from && to && to < from;
  return moveDays(
    isEarlier ? [{ action, parties: [creditor(action, supplierId)], sources: [...itemIds], from, to }] : [],
  );
}

/** What was dated by the last of some times, such as those of deliveries, gets the last of their corrected times. */
export function followLast(day: Instant | undefined, times: readonly DayChange[]): DayChange {
  if (!day || !times.some(({ from }) => from === day)) return { from: day, to: day };
  const correctedTimes = times.flatMap(({ from, to }) => (from && from <= day ? (to ?? from) : []));
  return { from: day, to: correctedTimes.reduce(latest) };
}

/** Groups the ids of a joint action's parts by their days, and lets each day follow the corrected times. */
export function followByDay(
  parts: Iterable<readonly [string, { readonly tradedAt?: Instant }]>,
  times: readonly DayChange[],
) {
  const datedParts = [...parts].flatMap(([id, { tradedAt }]) => (tradedAt ? [{ id, tradedAt }] : []));
  return [...groupBy(datedParts, ({ tradedAt }) => tradedAt)].map(([day, partsOfDay]) => ({
    sources: partsOfDay.map(({ id }) => id).sort(),
    ...followLast(day, times),
  }));
}

/** Gives a part of a joint action's state its moved day, so that later corrections count on that day too. */
export function withMovedDay<Part extends { readonly tradedAt?: Instant }>(
  part: Part,
  id: string,
  moves: readonly DayMove[],
): Part {
  const move = moves.find(
    ({ from, sources }) => from === part.tradedAt && sources.some((source) => id.startsWith(source)),
  );
  return move ? { ...part, tradedAt: move.to } : part;
}

export function listRedatingCommands({ association, data }: RecordedEvent): Consequence[] {
  const { movedDays = [] } = data as { readonly movedDays?: readonly DayMove[] };
  return movedDays.flatMap(({ parties, ...move }) =>
    parties.map((party) => ({ type: 'RedateItems', association, data: { party, ...move } })),
  );
}
