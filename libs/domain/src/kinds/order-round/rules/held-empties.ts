// How many empties a member holds: what it got with a deposit under one agreement, less what it has returned.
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
import { takenOf } from './quantities';

/** So many rounds before and after this one are read. */
const reach = 26;

const nearbyNumbers = ({ number }: Round): number[] =>
  range(Math.max(1, number - reach), number + reach + 1).filter((other) => other !== number);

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
    const other = known[lookupName(number)]?.state as RoundState | undefined;
    return other && other.status !== 'ABSENT' && other.receipt ? [other] : [];
  });

export const returnedIn = ({ empties }: Round, member: EnterpriseId, article: string): string =>
  empties?.get(member)?.get(article)?.quantity ?? '0';

/** What a member took of an article, also at other prices. */
export function takenAtAnyPrice(round: Round, member: EnterpriseId, article: string): Decimal {
  const others = round.extras?.filter(({ basedOn }) => basedOn === article).keys() ?? [];
  return sumDecimalsBy([article, ...others], (code) => takenOf(round, member, code));
}

/** Under another price list the article may have had no deposit, so the member's invoice says what counts. */
export function gotWithDeposit(other: Round, { priceListId }: Round, member: EnterpriseId, article: string): Decimal {
  const extra = other.extras?.get(article);
  // The deposit on a listed article at another price counts under the listed code.
  if (extra) return extra.deposit && !extra.basedOn ? takenAtAnyPrice(other, member, article) : new Decimal(0);
  if (other.priceListId === priceListId) return takenAtAnyPrice(other, member, article);
  const isOfArticle = (code = '') => (other.extras?.get(code)?.basedOn ?? code) === article;
  const deposits = other.bills.get(member)?.lines.filter(({ kind, code }) => kind === 'DEPOSIT' && isOfArticle(code));
  return sumDecimalsBy(deposits ?? [], ({ quantity = '0' }) => quantity);
}

/** The most that the member can return in this round. What it returned in later rounds may have come from this one. */
export function heldEmpties(round: Round, nearby: readonly Round[], member: EnterpriseId, article: string): Decimal {
  const changeIn = (other: Round) =>
    gotWithDeposit(other, round, member, article).minus(returnedIn(other, member, article));
  const earlier = nearby.filter(({ number }) => number < round.number);
  const later = nearby.filter(({ number }) => number > round.number);
  const carried = earlier.reduce((held, other) => Decimal.max(0, held.plus(changeIn(other))), new Decimal(0));
  const neededLater = later.reduceRight(
    (needed, other) => Decimal.max(0, needed.minus(changeIn(other))),
    new Decimal(0),
  );
  return Decimal.max(0, carried.plus(takenAtAnyPrice(round, member, article)).minus(neededLater));
}
