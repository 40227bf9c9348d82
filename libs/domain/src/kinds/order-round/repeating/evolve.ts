// How each event changes the rhythm of a supply agreement.
import { omit } from 'es-toolkit';
import type { RecordedEvent, RecordedEventOfType } from '@jointly/kernel';
import type { RhythmEvent } from './events';
import { isSameWeek, type Rhythm } from './rhythm';

interface WithRhythm {
  readonly rhythm?: Rhythm | undefined;
}
type Event<Type extends RhythmEvent['type']> = RecordedEventOfType<RhythmEvent, Type>;

const changing =
  <Changed extends Pick<RecordedEvent, 'revision'>>(change: (rhythm: Rhythm, event: Changed) => Partial<Rhythm>) =>
  <Agreement extends WithRhythm>(agreement: Agreement, event: Changed): Agreement => {
    const { rhythm } = agreement;
    if (!rhythm) return agreement;
    return { ...agreement, rhythm: { ...rhythm, ...change(rhythm, event), revision: event.revision } };
  };

/** New prices let the rounds go on, from the first deadline that is still ahead. */
export const withResumedRhythm = changing<Pick<RecordedEvent, 'revision' | 'recordedAt'>>((_rhythm, event) => ({
  resumedAt: event.recordedAt,
}));

const withSettledRound = changing<Event<'DueRoundNumbered' | 'DueRoundDropped'>>(({ lastDue }) =>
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
  RoundDateSkipped: changing<Event<'RoundDateSkipped'>>(({ skipped, timeZone }, { data, recordedAt }) => ({
    skipped: [...skipped.filter((at) => at > recordedAt || isSameWeek(at, recordedAt, timeZone)), data.closesAt],
  })),
  RoundDateRestored: changing<Event<'RoundDateRestored'>>(({ skipped, timeZone }, { data, recordedAt }) => ({
    skipped: skipped.filter((at) => !isSameWeek(at, data.closesAt, timeZone)),
    resumedAt: recordedAt,
  })),
  RoundFellDue: changing<Event<'RoundFellDue'>>((_rhythm, { data }) => ({
    lastDue: { ...omit(data, ['agreementId']), isWaiting: true },
  })),
  DueRoundNumbered: withSettledRound,
  DueRoundDropped: withSettledRound,
};
