// The oil pressers order packaging, round after round.
import { mapValues } from 'es-toolkit';
import { morningOf, type ServerClock } from '../clock';
import type { OilCast } from '../founding';
import { bystanders, defaulter, leaver } from '../story/habits';
import {
  basketOf,
  packagingList,
  packagingRounds,
  packagingSupplier,
  packagingTerms,
  weighed,
  type Line,
} from '../story/packaging';
import { payInTime } from './payments';
import { birr } from './purchase';
import { isShared, readOpenItems } from './questions';
import { agree, placeOrder, receiveAndBill } from './rounds';

/** Agrees on the prices now. The rounds are played as the clock moves on. */
export async function orderPackaging(cast: OilCast, clock: ServerClock): Promise<void> {
  const terms = mapValues(packagingTerms, birr);
  const offered = { supplier: packagingSupplier, code: 'PACK', priceList: packagingList, terms };
  const agreementId = await agree(cast, clock, offered);
  for (const [index, { opensOn }] of packagingRounds.entries())
    clock.at(morningOf(opensOn), () => playRound(cast, clock, agreementId, index));
}

async function playRound(cast: OilCast, clock: ServerClock, agreementId: string, index: number): Promise<void> {
  const title = `Packaging, ${new Date(clock.now).toLocaleDateString('en', { month: 'long', timeZone: 'UTC' })}`;
  const round = { agreementId, title, number: index + 1, clusterId: cast.clusterId, closesAt: clock.in(7) };
  const roundId = await cast.by.coordinator.create(
    'openOrderRound',
    { ...round, pickUp: 'Our store in Kaliti' },
    'roundId',
  );
  const ordered: Line[] = [];
  for (const [place, { by, enterpriseId, season }] of orderingIn(cast, index).entries()) {
    const lines = basketOf(season, place + index);
    await by.do('setBasket', { roundId, enterpriseId, lines });
    ordered.push(...lines);
  }
  clock.at(clock.in(6), () => placeOrder(cast, roundId));
  clock.at(clock.in(11), async () => {
    await receiveAndBill(cast, roundId, packagingSupplier, `AP-${4100 + 37 * index}`, [weighed(ordered)]);
    payInTime(cast, clock, title, await readOpenItems(cast, { actionId: roundId }, isShared));
  });
}

/** Members early in the list order most often, and the others take turns. The defaulter orders in three rounds. */
function orderingIn({ members }: OilCast, index: number) {
  const others = members.filter(({ name }) => ![...bystanders, defaulter, leaver.name].includes(name));
  const rank = (place: number): number => place * (1 + ((place + 2 * index) % 3 === 0 ? 0 : 2));
  const ordering = [...others.keys()]
    .sort((one, other) => rank(one) - rank(other))
    .slice(0, packagingRounds[index]!.orders);
  return members.filter(
    (member) => ordering.includes(others.indexOf(member)) || (member.name === defaulter && [1, 2, 4].includes(index)),
  );
}
