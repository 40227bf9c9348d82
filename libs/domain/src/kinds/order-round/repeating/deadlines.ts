// Calculates when the next repeating round of an agreement is due to open. No round falls due without approved prices
// that are valid until its deadline. New prices resume the rhythm.
import { accept, latest, type Command, type Deadline, type Instant, type RecordedEvent } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import type { AgreementEvent } from '../agreement/events';
import { evolveAgreement, hasPricesUntil, type Agreement, type AgreementState } from '../agreement/state';
import { comingDates, isSkipped, calculateOpeningTime, type RoundDates } from './rhythm';

function* datesToOpen(agreement: Agreement): Generator<RoundDates & { readonly due: Instant }, void> {
  const { rhythm } = agreement;
  if (!rhythm) return;
  for (const dates of comingDates(rhythm, rhythm.resumedAt)) {
    if (!hasPricesUntil(agreement, dates.closesAt)) return;
    if (!isSkipped(rhythm, dates))
      yield { ...dates, due: latest(calculateOpeningTime(rhythm, dates), rhythm.resumedAt) };
  }
}

export function rhythmDeadlines(state: AgreementState): Deadline[] {
  if (state.status === 'ABSENT' || !state.rhythm) return [];
  const [next] = datesToOpen(state);
  // A changed rhythm can fall due at the same time again, and a deadline's name and time make the id of its event.
  return next ? [{ name: `round-${state.rhythm.revision}`, due: next.due }] : [];
}

/** If the server was down for weeks, only the last of the rounds falls due. The deadlines of the others have passed. */
export function roundDueBy(state: AgreementState, now: Instant): AgreementEvent[] {
  const agreement = requireExisting(state);
  let last: RoundDates | undefined;
  for (const { due, ...dates } of datesToOpen(agreement)) {
    if (due > now) break;
    last = dates;
  }
  return last ? [{ type: 'RoundFellDue', data: { agreementId: agreement.agreementId, ...last } }] : [];
}

/** Accepts a command. If a round should be open after its event, that round falls due at once, without a timer. */
export function acceptWithDueRound(event: AgreementEvent, agreement: Agreement, { now, actor }: Command<unknown>) {
  const recorded = { ...event, recordedAt: now, metadata: { actor } } as RecordedEvent<AgreementEvent>;
  return accept(event, ...roundDueBy(evolveAgreement(agreement, recorded), now));
}
