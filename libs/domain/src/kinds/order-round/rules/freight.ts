// Shares the freight of a round among its members, by the value or by the weight of their goods.
import { allocate, Decimal, money, orThrow, sumDecimalsBy, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RoundData } from '../events';
import type { Articles } from '../price-list/price-list';
import { requireBasket } from '../required-parts';
import type { Basket, Round } from '../state';
import type { GoodsLine } from './member-bill';
import { createTieIds } from './ties';
import { weightOf } from './weighing';

type FreightWeights = RoundData<'RoundBilled'>['weights'];

/** Finds the kilograms of one unit. An unlisted article whose weight is unknown counts as weighing nothing. */
function findUnitWeight({ extras }: Round, articles: Articles, code: string): string | undefined {
  const extra = extras?.get(code);
  const weight = weightOf(getOrThrow(articles, extra?.basedOn ?? code));
  return weight ?? (extra ? '0' : undefined);
}

function sumKilograms(round: Round, articles: Articles, goods: readonly GoodsLine[]): Decimal {
  return sumDecimalsBy(goods, ({ code, quantity }) => {
    const unitWeight = orThrow(findUnitWeight(round, articles, code), 'the weight of an article');
    return new Decimal(quantity).times(unitWeight);
  });
}

/**
 * Calculates what each member's part of the freight is proportional to: the value or the kilograms of its goods. Later
 * billings keep the first weights, so that one corrected line does not change every member's invoice.
 */
export function calculateFreightWeights(
  round: Round,
  articles: Articles,
  goodsByBasket: ReadonlyMap<Basket, readonly GoodsLine[]>,
): FreightWeights {
  const { billing, terms } = round;
  if (billing && billing.weights.length > 0) return billing.weights;

  // An earlier release may have approved freight by weight for a list that lacks weights. The value counts then.
  const hasWeight = ({ code }: GoodsLine) => findUnitWeight(round, articles, code) !== undefined;
  const isByWeight = terms.freightBy === 'WEIGHT' && [...goodsByBasket.values()].flat().every(hasWeight);

  const weights: FreightWeights = [];
  for (const [{ enterpriseId }, goods] of goodsByBasket) {
    if (goods.length === 0) continue;
    const weight = isByWeight ? sumKilograms(round, articles, goods).toFixed() : String(sumMinor(goods));
    weights.push({ enterpriseId, weight });
  }
  return weights;
}

/** Returns the changes of a round after which its next billing weighs freight and other charges anew. */
export const forgetWeights = ({ billing }: Round) =>
  billing && { billing: { ...billing, weights: [], invoiceWeights: [] }, voidedSharings: [] };

/** Calculates each member's part of the invoiced freight, in minor units. Members share at most the agreed freight. */
export function shareFreight(
  round: Round,
  weights: FreightWeights,
  invoicedFreight: number,
): Map<EnterpriseId, number> {
  if (weights.every(({ weight }) => weight === '0')) return new Map();
  const numberOf = (member: EnterpriseId) => requireBasket(round, member).number;
  const sharingNumbers = weights.map(({ enterpriseId }) => numberOf(enterpriseId));
  const tieIdOf = createTieIds(round, sharingNumbers);
  const shareId = (member: EnterpriseId) => tieIdOf(numberOf(member));
  const shares = weights.map(({ enterpriseId, weight }) => ({
    id: shareId(enterpriseId),
    weight: new Decimal(weight),
  }));
  const sharedFreight = money(Math.min(invoicedFreight, round.terms.freight.minor), round.currency);
  const parts = allocate(sharedFreight, shares, { action: String(round.number), line: 'freight' });
  return new Map(
    weights.map(({ enterpriseId }) => {
      const part = orThrow(parts.get(shareId(enterpriseId)), 'a member’s part of the freight');
      return [enterpriseId, part.minor];
    }),
  );
}
