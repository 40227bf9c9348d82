// A member is credited an advance when it hands over goods: a share of their price in the contract. This file
// calculates advances, and how they change if the price or that share is corrected.
import { isEqual } from 'es-toolkit';
import { Decimal, ifSet, partId, roundMoney, subtractMoney, sumMoney, type CommandId } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import type { JointSaleEvent } from './events';
import { noPrices, findGradePrice } from './rules';
import { ownerRisksAdvances, saleSpendingRefusal } from './spending';
import type { Delivery, Sale } from './state';

/** The price in the contract. It is zero for a grade that the buyer does not take. */
export const contractPrice = ({ contract }: Sale, grade: string): Decimal =>
  findGradePrice(contract ?? noPrices, grade) ?? new Decimal(0);

/** What the member is credited once the delivery is confirmed. */
export const advanceFor = (sale: Sale, { grade, quantity }: Pick<Delivery, 'grade' | 'quantity'>) =>
  roundMoney(
    contractPrice(sale, grade)
      .times(quantity.value)
      .times(sale.terms.advance ?? 0),
    sale.currency,
  );

/**
 * The most advances that one correction changes, so that its events fit in one append. Sharing the proceeds evens out
 * the rest.
 */
const mostCorrected = 400;

/** Lists the advances that followed from the wrong terms and change with the corrected ones. */
function listCorrectedAdvances(wrong: Sale, corrected: Sale) {
  const corrections = [];
  for (const [deliveryId, delivery] of corrected.deliveries) {
    const advance = advanceFor(corrected, delivery);
    // The correction may have renamed the delivery's grade.
    const formerDelivery = wrong.deliveries.get(deliveryId, delivery);
    const followedWrongTerms = isEqual(delivery.advance, advanceFor(wrong, formerDelivery));
    const change = subtractMoney(advance, delivery.advance);
    if (followedWrongTerms && change.minor !== 0) corrections.push({ deliveryId, delivery, advance, change });
  }
  return corrections.slice(0, mostCorrected);
}

export const correctAdvances = (wrong: Sale, corrected: Sale, id: CommandId): JointSaleEvent[] =>
  listCorrectedAdvances(wrong, corrected).map(({ deliveryId, delivery, advance, change }) => ({
    type: 'SaleAdvanceCorrected',
    data: {
      saleId: wrong.saleId,
      enterpriseId: delivery.enterpriseId,
      deliveryId,
      advance,
      amount: change,
      creditId: partId('credit', id, deliveryId),
      ...(change.minor < 0 && ifSet({ undoes: delivery.creditId })),
    },
  }));

/** The sum of the advances that a correction changes, before and after it. Undefined if it changes none. */
export function sumCorrectedAdvances(wrong: Sale, corrected: Sale) {
  const corrections = listCorrectedAdvances(wrong, corrected);
  if (corrections.length === 0) return undefined;
  const before = corrections.map(({ delivery }) => delivery.advance);
  const after = corrections.map(({ advance }) => advance);
  return { before: sumMoney(before, wrong.currency), after: sumMoney(after, wrong.currency) };
}

/** The refusal if a consortium may not risk the corrected advances. */
export function correctedAdvancesRefusal(wrong: Sale, corrected: Sale, known: AssociationLookups) {
  const sums = ownerRisksAdvances(corrected) && sumCorrectedAdvances(wrong, corrected);
  return sums ? saleSpendingRefusal(corrected, sums.after.minor - sums.before.minor, known) : undefined;
}
