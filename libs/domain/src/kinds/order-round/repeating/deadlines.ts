// Calculates when the next repeating round of a supply agreement is due to open. The schedule is called the "rhythm".
// No round falls due without approved prices that are valid until its deadline. Newly approved prices resume the
// rhythm.
import { accept, latest, type Command, type Deadline, type Instant, type RecordedEvent } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import type { AgreementEvent } from '../agreement/events';
import { evolveAgreement, hasPricesUntil, type Agreement, type AgreementState } from '../agreement/state';
import { comingDates, isSkipped, calculateOpeningTime, type RoundDates } from './rhythm';

/**
 * Yields the dates of the coming rounds, each with the time at which it is `due` to open. Skipped weeks are left out.
 */
function* datesToOpen(agreement: Agreement): Generator<RoundDates & { readonly due: Instant }, void> {
  const { rhythm } = agreement;
  if (!rhythm) return;
  for (const dates of comingDates(rhythm, rhythm.resumedAt)) {
    if (!hasPricesUntil(agreement, dates.closesAt)) return;
    if (!isSkipped(rhythm, dates))
      yield { ...dates, due: latest(calculateOpeningTime(rhythm, dates), rhythm.resumedAt) };
  }
}

/** Returns the deadline at which the next round falls due, if there is one. */
export function rhythmDeadlines(state: AgreementState): Deadline[] {
  if (state.status === 'ABSENT' || !state.rhythm) return [];
  const [nextDates] = datesToOpen(state);
  // A deadline's name and time make the id of its event. The name has the revision, because a changed rhythm can fall
  // due at the same time again.
  return nextDates ? [{ name: `round-${state.rhythm.revision}`, due: nextDates.due }] : [];
}

/**
 * Builds the event for the round that is due by now, if any. If the server was down for weeks, only the latest round
 * falls due, since the deadlines of the earlier ones have passed.
 */
export function roundDueBy(state: AgreementState, now: Instant): AgreementEvent[] {
  const agreement = requireExisting(state);
  let latestDueDates: RoundDates | undefined;
  for (const { due, ...dates } of datesToOpen(agreement)) {
    if (due > now) break;
    latestDueDates = dates;
  }
  return latestDueDates
    ? [{ type: 'RoundFellDue', data: { agreementId: agreement.agreementId, ...latestDueDates } }]
    : [];
}

/** Accepts a command. If a round should be open after its event, that round falls due at once, without a timer. */
export function acceptWithDueRound(event: AgreementEvent, agreement: Agreement, { now, actor }: Command<unknown>) {
  const recordedEvent = { ...event, recordedAt: now, metadata: { actor } } as RecordedEvent<AgreementEvent>;
  return accept(event, ...roundDueBy(evolveAgreement(agreement, recordedEvent), now));
}
