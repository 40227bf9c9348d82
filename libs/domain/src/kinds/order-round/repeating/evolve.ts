// How each event changes the "rhythm" of a supply agreement, which is the schedule by which its rounds open
// automatically. A "fold" takes the agreement and an event, and returns the changed agreement.
import { omit } from 'es-toolkit';
import type { RecordedEvent, RecordedEventOfType } from '@jointly/kernel';
import type { RhythmEvent } from './events';
import { isSameWeek, type Rhythm } from './rhythm';

interface WithRhythm {
  readonly rhythm?: Rhythm | undefined;
}
type Event<Type extends RhythmEvent['type']> = RecordedEventOfType<RhythmEvent, Type>;

/**
 * Makes a fold that changes some fields of the rhythm and notes the event's revision. Without a rhythm, it does
 * nothing.
 */
function changeRhythm<ChangingEvent extends Pick<RecordedEvent, 'revision'>>(
  change: (rhythm: Rhythm, event: ChangingEvent) => Partial<Rhythm>,
) {
  return <Agreement extends WithRhythm>(agreement: Agreement, event: ChangingEvent): Agreement => {
    const { rhythm } = agreement;
    if (!rhythm) return agreement;
    return { ...agreement, rhythm: { ...rhythm, ...change(rhythm, event), revision: event.revision } };
  };
}

/** Resumes the rhythm when new prices are approved. Rounds go on from the first deadline that is still ahead. */
export const withResumedRhythm = changeRhythm<Pick<RecordedEvent, 'revision' | 'recordedAt'>>((_rhythm, event) => ({
  resumedAt: event.recordedAt,
}));

/** Notes that the round which fell due last has been numbered or dropped, and so waits no more. */
const withSettledRound = changeRhythm<Event<'DueRoundNumbered' | 'DueRoundDropped'>>(({ lastDue }) =>
  lastDue ? { lastDue: { ...lastDue, isWaiting: false } } : {},
);

export const rhythmFolds = {
  RoundRhythmSet: <Agreement extends WithRhythm>(agreement: Agreement, event: Event<'RoundRhythmSet'>): Agreement => {
    const { data, recordedAt: resumedAt, revision } = event;
    const skipped = agreement.rhythm?.skipped ?? [];
    return { ...agreement, rhythm: { ...omit(data, ['agreementId']), skipped, resumedAt, revision } };
  },
  RoundRhythmStopped: <Agreement extends WithRhythm>(agreement: Agreement): Agreement => ({
    ...agreement,
    rhythm: undefined,
  }),
  // Skips of weeks that are over are forgotten.
  RoundDateSkipped: changeRhythm<Event<'RoundDateSkipped'>>(({ skipped, timeZone }, { data, recordedAt }) => ({
    skipped: [...skipped.filter((at) => at > recordedAt || isSameWeek(at, recordedAt, timeZone)), data.closesAt],
  })),
  RoundDateRestored: changeRhythm<Event<'RoundDateRestored'>>(({ skipped, timeZone }, { data, recordedAt }) => ({
    skipped: skipped.filter((at) => !isSameWeek(at, data.closesAt, timeZone)),
    resumedAt: recordedAt,
  })),
  RoundFellDue: changeRhythm<Event<'RoundFellDue'>>((_rhythm, { data }) => ({
    lastDue: { ...omit(data, ['agreementId']), isWaiting: true },
  })),
  DueRoundNumbered: withSettledRound,
  DueRoundDropped: withSettledRound,
};
