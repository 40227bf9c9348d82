// The oil pressers order packaging, round after round.
import { orThrow } from '@jointly/kernel';
import { mapValues } from 'es-toolkit';
import { morningOf, type ServerClock } from '../clock';
import type { OilCast } from '../founding';
import { bystanders, defaulter, leaver } from '../story/habits';
import {
  buildPackagingBasket,
  packagingList,
  packagingRounds,
  packagingSupplier,
  packagingTerms,
  weighFilterCloth,
  type Line,
} from '../story/packaging';
import { schedulePayments } from './payments';
import { birr } from './purchase';
import { isFullyBilled, readOpenItems } from './questions';
import { agree, placeOrder, receiveAndBill } from './rounds';

/** Agrees on the prices now. The rounds are played as the clock moves on. */
export async function orderPackaging(cast: OilCast, clock: ServerClock): Promise<void> {
  const terms = mapValues(packagingTerms, birr);
  const offer = { supplier: packagingSupplier, code: 'PACK', priceList: packagingList, terms };
  const agreementId = await agree(cast, clock, offer);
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
  const orderedLines: Line[] = [];
  for (const [place, { by, enterpriseId, season }] of chooseOrderingMembers(cast, index).entries()) {
    const lines = buildPackagingBasket(season, place + index);
    await by.do('setBasket', { roundId, enterpriseId, lines });
    orderedLines.push(...lines);
  }
  clock.at(clock.in(6), () => placeOrder(cast, roundId));
  clock.at(clock.in(11), async () => {
    const invoiceNumber = `AP-${4100 + 37 * index}`;
    const linesWithOtherQuantity = [weighFilterCloth(orderedLines)];
    await receiveAndBill(cast, roundId, packagingSupplier, invoiceNumber, linesWithOtherQuantity);
    // The reading of the open items waits until the members' bills add up to the supplier's invoice.
    const unpaidBills = await readOpenItems(cast, { actionId: roundId }, isFullyBilled);
    schedulePayments(cast, clock, title, unpaidBills);
  });
}

/** The indexes of the rounds in which the defaulter orders. */
const roundsOfDefaulter = [1, 2, 4];

/**
 * Chooses the members who order in a round. Members early in the list order most often, and the others take turns. The
 * defaulter, a member who ends up not paying, orders in three rounds. The bystanders and the leaver never order.
 */
function chooseOrderingMembers({ members }: OilCast, roundIndex: number) {
  const { orders: orderCount } = orThrow(packagingRounds[roundIndex], 'the plan of the packaging round');
  const excludedNames = [...bystanders, defaulter, leaver.name];
  const regulars = members.filter(({ name }) => !excludedNames.includes(name));
  // The regulars with the lowest ranks order. In each round, every third regular has its turn, and its rank is its
  // place in the list. The rank of any other regular is three times its place.
  const rank = (place: number): number => {
    const hasTurn = (place + 2 * roundIndex) % 3 === 0;
    return hasTurn ? place : 3 * place;
  };
  const placesByRank = [...regulars.keys()].sort((first, second) => rank(first) - rank(second));
  const chosenPlaces = placesByRank.slice(0, orderCount);
  return members.filter((member) => {
    if (member.name === defaulter) return roundsOfDefaulter.includes(roundIndex);
    return chosenPlaces.includes(regulars.indexOf(member));
  });
}
