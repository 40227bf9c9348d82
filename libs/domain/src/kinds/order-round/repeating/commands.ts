// A coordinator lets the rounds of a supply agreement open automatically, skips a week, or stops the repetition. The
// schedule is called the "rhythm", such as a deadline every second Friday. `acceptWithDueRound` records an event, and
// also lets a round fall due at once if its time to open has come.
import { accept, daysAfter, described, later, lookUpFurther, recordAs, type Instant } from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../../authority';
import { requireExisting, type Absent } from '../../../framework/existing';
import { noSuch } from '../../../framework/refusals';
import { instantSchema, type FieldValues } from '../../../framework/schemas';
import { clusterStream, orderRoundStream } from '../../../framework/streams';
import type { ActionRule } from '../../../joint-action/commands-on';
import { command } from '../agreement/agreement-command';
import { roundIdOf, type Agreement } from '../agreement/state';
import { refusal } from '../refusals';
import { acceptWithDueRound } from './deadlines';
import { rhythmFields } from './events';
import { datesAfter, isSkipped } from './rhythm';

type RhythmRule = ActionRule<Agreement, FieldValues<typeof rhythmFields>, AssociationLookups>;

/** A rhythm begins, and a week is skipped, at most so many days ahead. */
const daysAhead = 366;

const hasApprovedPrices: RhythmRule = ({ status, approved }) => {
  if (status === 'ENDED') return refusal('AGREEMENT_ENDED');
  return approved ? undefined : refusal('NO_AGREED_PRICES');
};

const hasPossibleDates: RhythmRule = (_agreement, { data: { closesAt, everyWeeks, daysOpen, deliveryAt }, now }) => {
  if (closesAt <= now) return refusal('DEADLINE_PASSED', { field: 'closesAt' });
  if (closesAt > daysAfter(now, daysAhead)) return refusal('RHYTHM_TOO_FAR_AHEAD');
  if (daysOpen > 7 * everyWeeks) return refusal('ROUNDS_WOULD_OVERLAP', { most: 7 * everyWeeks });
  const isDeliveryOutOfRange = deliveryAt && (deliveryAt < closesAt || deliveryAt > daysAfter(closesAt, daysAhead));
  return isDeliveryOutOfRange ? refusal('DELIVERY_NOT_AFTER_DEADLINE') : undefined;
};

/**
 * The input must name an existing cluster, unless the agreement has a round whose cluster the next one can take over.
 */
const hasCluster: RhythmRule = ({ agreementId }, { association, data: { clusterId } }, known) => {
  const firstRoundStream = orderRoundStream(association, roundIdOf(agreementId, 1));
  const source = clusterId ? clusterStream(association, clusterId) : firstRoundStream;
  const lookedUp = lookUpFurther<Absent | { readonly status: string }>(known, { source });
  const isSourceMissing = lookedUp['source']?.state.status === 'ABSENT';
  if (!isSourceMissing) return undefined;
  return clusterId ? noSuch('cluster', 'clusterId') : refusal('FIRST_ROUND_NEEDS_CLUSTER');
};

/**
 * Checks the dates and the cluster. `viewerActions` skips a rule that reads a field of a form which is not filled in.
 * The two checks are one rule, so that it skips both of them.
 */
const isPossible: RhythmRule = (agreement, request, known) =>
  hasPossibleDates(agreement, request, known) ?? hasCluster(agreement, request, known);

export const RepeatRounds = command({
  type: 'RepeatRounds',
  description:
    'A coordinator lets the rounds of a supply agreement open by themselves, or changes their rhythm. Each has the newest approved version, and the cluster and the collection of the last round. Skipped weeks stay skipped. One person is enough: it binds no member that does not agree.',
  fields: rhythmFields,
  allowed: [requiresRole('COORDINATOR'), bookOwnerCanAct],
  rules: [hasApprovedPrices, isPossible],
  decide: (request, agreement, { association }) => {
    const { timeZone } = requireExisting(association.state);
    return acceptWithDueRound({ type: 'RoundRhythmSet', data: { ...request.data, timeZone } }, agreement, request);
  },
});

const hasRhythm: ActionRule<Agreement, unknown> = ({ rhythm }) =>
  rhythm ? undefined : refusal('ROUNDS_DO_NOT_REPEAT');

export const StopRepeatingRounds = command({
  type: 'StopRepeatingRounds',
  description:
    'A coordinator stops the rounds of a supply agreement from opening by themselves. Open rounds go on. One person is enough: nobody owes more because of it.',
  allowed: [requiresRole('COORDINATOR')],
  rules: [hasRhythm],
  allowedWhenClosed: true,
  decide: recordAs('RoundRhythmStopped'),
});

/** The date must be a future deadline of the rhythm whose round has not fallen due yet. */
const isComingDate: ActionRule<Agreement, { readonly closesAt: Instant }> = ({ rhythm }, { data, now }) => {
  if (!rhythm) return refusal('ROUNDS_DO_NOT_REPEAT');
  const { closesAt } = data;
  if (closesAt > daysAfter(now, daysAhead)) return refusal('RHYTHM_TOO_FAR_AHEAD');
  if (closesAt <= now) return refusal('NOT_A_COMING_DATE');
  // The date is in the rhythm if it is the first one after the millisecond before it.
  const millisecondBefore = later(closesAt, -1);
  const nextDates = datesAfter(rhythm, millisecondBefore).next().value;
  if (nextDates.closesAt !== closesAt) return refusal('NOT_A_COMING_DATE');
  const hasFallenDue = rhythm.lastDue && closesAt <= rhythm.lastDue.closesAt;
  return hasFallenDue ? refusal('ROUND_OPENED_ALREADY') : undefined;
};

const onComingDate = {
  fields: { closesAt: described(instantSchema, 'The deadline, as `rhythm.dates` of the agreement lists it.') },
  allowed: [requiresRole('COORDINATOR')],
  rules: [isComingDate],
  allowedWhenClosed: true,
} as const;

export const SkipRoundDate = command({
  ...onComingDate,
  type: 'SkipRoundDate',
  description:
    'A coordinator skips a week, so that no round opens by itself for it. One person is enough: nobody owes more because of it.',
  decide: ({ data }, { rhythm }) =>
    rhythm && isSkipped(rhythm, data) ? accept() : accept({ type: 'RoundDateSkipped', data }),
});

export const RestoreRoundDate = command({
  ...onComingDate,
  type: 'RestoreRoundDate',
  description:
    'A coordinator takes back the skip of a week. If its round would be open by now, it opens at once. One person is enough: it binds no member that does not agree.',
  decide: (request, agreement) =>
    agreement.rhythm && isSkipped(agreement.rhythm, request.data)
      ? acceptWithDueRound({ type: 'RoundDateRestored', data: request.data }, agreement, request)
      : accept(),
});
