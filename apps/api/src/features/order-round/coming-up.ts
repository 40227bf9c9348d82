// Supplies the entries of order rounds to a member's list "Coming up". A basket is what one member orders in a round.
import { compact, flatMapAsync } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';
import { searchLimit } from '../joint-actions/tasks';
import { loadPlaces } from './places';
import { loadRound } from './reading';

/** Goods are usually handed out on the day on which they arrive, so the entry disappears after this many days. */
const daysToCollect = 2;

/** Finds the member's baskets whose goods are expected on a known day, or have just arrived. */
export const findBasketsToCollect: FindAppointments = async (member, models) => {
  const { entries } = await models.orderRounds.memberAnswers(member, { first: searchLimit }, { status: 'FILLED' });
  const rounds = await models.orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  return flatMapAsync(
    rounds,
    async ({ id, title, deliveryAt, receivedAt, calledOffAt, pickUp }): Promise<Appointment[]> => {
      const at = compact([deliveryAt, receivedAt]).toSorted().at(-1);
      if (!at || calledOffAt || daysAfter(at, daysToCollect) <= models.clock.now()) return [];
      const { round } = await loadRound(id, models);
      const { place } = (await loadPlaces(round, models))(member);
      const where = compact([place?.name, pickUp]).join(' · ');
      return [{ kind: 'COLLECTION', subjectId: id, title, at, ...(where && { place: where }) }];
    },
  );
};
