// A right can end while a command that relies on it is being decided. The command's `authority` then names a revision
// that was replaced moments ago. This file keeps such revisions, so that the claim can be checked.
import { clockTolerance, later, type Instant, type RecordedEvent, type StreamState } from '@jointly/kernel';
import type { History } from '../../history';
import type { LoadStream } from './replay';

/** At least this many of the latest events are remembered. */
const generationSize = 2_000;

type ReplacedStates = { readonly before: StreamState; readonly replacedAt: Instant }[];

export class RecentStates {
  private newer: ReplacedStates = [];
  private older: ReplacedStates = [];

  constructor(private readonly history: History) {}

  /** Keeps the state that this event is about to replace. */
  keepBefore({ stream, recordedAt }: RecordedEvent): void {
    if (this.newer.length === generationSize) [this.older, this.newer] = [this.newer, []];
    this.newer.push({ before: this.history.at(stream), replacedAt: recordedAt });
  }

  /** Lists the states that the event's command read, and that were replaced just before it was recorded. */
  listOutdatedReads({ metadata, recordedAt }: RecordedEvent): StreamState[] {
    const replacedStates = [...this.older, ...this.newer];
    return metadata.authority.flatMap(({ stream, revision }) => {
      const replaced = replacedStates.findLast(
        ({ before }) => before.revision === revision && before.stream === stream,
      );
      return replaced && recordedAt <= later(replaced.replacedAt, clockTolerance) ? [replaced.before] : [];
    });
  }

  /** Loads the present states, except for these. */
  loadWith(outdatedReads: readonly StreamState[]): LoadStream {
    return (stream) => outdatedReads.find((read) => read.stream === stream) ?? this.history.at(stream);
  }
}
