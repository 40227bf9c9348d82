// Coordinators and treasurers don't get the events that show how a member voted. Their archive hides these events, and
// marks them as votes. Nobody can prove that mark, so it is accepted only where a vote was possible.
import type { Consortium } from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import { hideEntry, type Entry } from '../entry';

/** Hides a ballot, and the record of a ballot on paper. All other entries stay as they are. */
export function withoutVote(entry: Entry): Entry {
  const { event } = entry;
  const isVote = event?.type === 'BallotCast' || event?.data['command'] === 'CastBallot';
  return isVote ? { ...hideEntry(entry), isVote } : entry;
}

/** Whether this is the state of a consortium whose members can cast ballots now. */
export const takesBallots = (state: unknown): boolean | undefined =>
  (state as Partial<Consortium> | undefined)?.meetings?.some(
    ({ opened, byTellers, items }) => opened !== undefined && !byTellers && items.some(({ result }) => !result),
  );

/**
 * Whether the event rejects an answer on paper (a "word") that the consortium's state does not have. That happens if
 * the paper was a ballot, whose entry is hidden. Such a rejection changes nothing, and can't be checked.
 */
export const rejectsUnknownPaper = ({ type, data }: RecordedEvent, state: unknown): boolean =>
  type === 'WordTurnedDown' && !(state as Consortium).words.has(data['wordId'] as string);
