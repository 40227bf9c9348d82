// Opens a repeating round whose time has come. This takes two commands, which the process at the end of the file sends.
// `NumberDueRound` first gives the round a number, since the round's id follows from it. `OpenDueRound` then opens it.
// The agreement's "rhythm" is the schedule of its rounds, and `rhythm.lastDue` is the round whose time came last.
import { range } from 'es-toolkit';
import { accept, ifSet, lookUpFurther, type AssociationId } from '@jointly/kernel';
import { bookOwnerCanAct, type AssociationLookups } from '../../../authority';
import { defineProcessManager } from '../../../framework/process-manager';
import { instantSchema } from '../../../framework/schemas';
import { orderRoundStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import { command } from '../agreement/agreement-command';
import type { AgreementEvent } from '../agreement/events';
import { roundIdOf, type Agreement } from '../agreement/state';
import type { Round, RoundState } from '../state';
import { roundsCompared, standsFor } from './rhythm';

/**
 * Looks up the agreement's newest rounds, the oldest first. The agreement does not know how many rounds it has, only
 * that there are at least as many as counted orders. So rounds are read in batches from there, until one does not
 * exist.
 */
function lookUpNewestRounds({ agreementId, orders }: Agreement, association: AssociationId, known: AssociationLookups) {
  const rounds: Round[] = [];
  const firstNumber = Math.max(1, orders.size - roundsCompared + 1);
  for (let from = firstNumber; ; from += roundsCompared) {
    const ids = range(from, from + roundsCompared).map((number) => roundIdOf(agreementId, number));
    const streams = Object.fromEntries(ids.map((id) => [id, orderRoundStream(association, id)]));
    for (const { state } of Object.values(lookUpFurther<RoundState>(known, streams))) {
      if (state.status === 'ABSENT') return rounds.slice(-roundsCompared);
      rounds.push(state);
    }
  }
}

/** The command records nothing unless this round still waits for its number, so it can be sent again. */
export const NumberDueRound = command({
  type: 'NumberDueRound',
  description:
    'The system gives a round that fell due the next number, unless its week has a round or its deadline has passed.',
  fields: { closesAt: instantSchema },
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (request, agreement, known: AssociationLookups) => {
    const { data, now, association } = request;
    const { rhythm, agreementId } = agreement;
    if (!rhythm?.lastDue?.isWaiting || rhythm.lastDue.closesAt !== data.closesAt) return accept();
    // The rhythm stops if, for example, its consortium is being dissolved.
    const ownerRefusal = bookOwnerCanAct(request, agreement, known);
    if (ownerRefusal) return accept({ type: 'RoundRhythmStopped', data: { agreementId } });
    const rounds = lookUpNewestRounds(agreement, association, known);
    // A round `standsFor` a date if it was opened for the same week, or was moved to the same day.
    const hasRoundAlready = rounds.some(
      (round) => round.status !== 'CANCELLED' && standsFor(round, data, rhythm.timeZone),
    );
    if (hasRoundAlready) return accept({ type: 'DueRoundDropped', data: { ...data, ground: 'WEEK_HAS_ROUND' } });
    if (data.closesAt <= now) return accept({ type: 'DueRoundDropped', data: { ...data, ground: 'TOO_LATE' } });
    const lastRound = rounds.at(-1);
    const clusterId = lastRound?.clusterId ?? rhythm.clusterId;
    if (!clusterId) throw new Error(`The rhythm of ${agreementId} has no cluster for its first round.`);
    // Only the first round gets the rhythm's `pickUp`. `OpenDueRound` copies it from the previous round for later ones.
    const collection = ifSet({ deliveryAt: rhythm.lastDue.deliveryAt, pickUp: lastRound ? undefined : rhythm.pickUp });
    const number = (lastRound?.number ?? 0) + 1;
    return accept({ type: 'DueRoundNumbered', data: { ...data, number, clusterId, ...collection } });
  },
});

export const repeatingRoundsProcess = defineProcessManager<AgreementEvent>('repeating-rounds', {
  RoundFellDue: ({ data: { agreementId, closesAt } }) => [{ type: 'NumberDueRound', data: { agreementId, closesAt } }],
  DueRoundNumbered: ({ data }) => [{ type: 'OpenDueRound', data }],
});
