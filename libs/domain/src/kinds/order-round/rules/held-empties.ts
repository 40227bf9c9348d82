// Calculates how many empties, such as bottles or crates, a member holds. That is what it got with a deposit in the
// rounds of one supply agreement, less what it has returned. A member can't return more than that. An "extra" is an
// article of one round that is not on its price list. With `basedOn`, it is a listed article at another price.
import { range } from 'es-toolkit';
import {
  Decimal,
  sumDecimalsBy,
  type AssociationId,
  type EnterpriseId,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { orderRoundStream } from '../../../framework/streams';
import { roundIdOf } from '../agreement/state';
import type { Round, RoundState } from '../state';
import { getKeptQuantity } from './quantities';

/** The "nearby" rounds are this many rounds before the present one, and as many after it. */
const nearbyRoundCount = 26;

const nearbyNumbers = ({ number }: Round): number[] =>
  range(Math.max(1, number - nearbyRoundCount), number + nearbyRoundCount + 1).filter(
    (nearbyNumber) => nearbyNumber !== number,
  );

const lookupName = (number: number): string => `round${number}`;

export const nearbyRoundStreams = (round: Round, association: AssociationId): Record<string, StreamId> =>
  Object.fromEntries(
    nearbyNumbers(round).map((number) => [
      lookupName(number),
      orderRoundStream(association, roundIdOf(round.agreementId, number)),
    ]),
  );

/** The nearby rounds whose goods have arrived, in the order of their numbers. */
export const listNearbyRounds = (round: Round, known: Readonly<Record<string, StreamState>>): Round[] =>
  nearbyNumbers(round).flatMap((number) => {
    const nearbyRound = known[lookupName(number)]?.state as RoundState | undefined;
    if (!nearbyRound || nearbyRound.status === 'ABSENT') return [];
    return nearbyRound.receipt ? [nearbyRound] : [];
  });

export const getReturnedEmpties = ({ empties }: Round, member: EnterpriseId, article: string): string =>
  empties?.get(member)?.get(article)?.quantity ?? '0';

/** What a member took of an article, also at other prices. */
export function takenAtAnyPrice(round: Round, member: EnterpriseId, article: string): Decimal {
  const repricedCodes = round.extras?.filter(({ basedOn }) => basedOn === article).keys() ?? [];
  return sumDecimalsBy([article, ...repricedCodes], (code) => getKeptQuantity(round, member, code));
}

/**
 * Sums what a member took with a deposit in a nearby round. If that round had another price list than the present one,
 * the article may have had no deposit there. The member's invoice then says what counts.
 */
export function sumTakenWithDeposit(
  nearbyRound: Round,
  { priceListId }: Round,
  member: EnterpriseId,
  article: string,
): Decimal {
  const extra = nearbyRound.extras?.get(article);
  // The deposit on a listed article at another price counts under the listed code.
  if (extra) return extra.deposit && !extra.basedOn ? takenAtAnyPrice(nearbyRound, member, article) : new Decimal(0);
  if (nearbyRound.priceListId === priceListId) return takenAtAnyPrice(nearbyRound, member, article);
  const isOfArticle = (code = '') => (nearbyRound.extras?.get(code)?.basedOn ?? code) === article;
  const deposits = nearbyRound.bills
    .get(member)
    ?.lines.filter(({ kind, code }) => kind === 'DEPOSIT' && isOfArticle(code));
  return sumDecimalsBy(deposits ?? [], ({ quantity = '0' }) => quantity);
}

/**
 * Calculates the most empties that the member can return in this round. That is what it still holds from earlier rounds
 * and took in this one, less what it needs to cover its returns in later rounds.
 */
export function calculateHeldEmpties(
  round: Round,
  nearbyRounds: readonly Round[],
  member: EnterpriseId,
  article: string,
): Decimal {
  const takenLessReturned = (nearbyRound: Round) =>
    sumTakenWithDeposit(nearbyRound, round, member, article).minus(getReturnedEmpties(nearbyRound, member, article));

  let carriedOver = new Decimal(0);
  for (const earlierRound of nearbyRounds.filter(({ number }) => number < round.number))
    carriedOver = Decimal.max(0, carriedOver.plus(takenLessReturned(earlierRound)));

  let neededLater = new Decimal(0);
  for (const laterRound of nearbyRounds.filter(({ number }) => number > round.number).toReversed())
    neededLater = Decimal.max(0, neededLater.minus(takenLessReturned(laterRound)));

  return Decimal.max(0, carriedOver.plus(takenAtAnyPrice(round, member, article)).minus(neededLater));
}
