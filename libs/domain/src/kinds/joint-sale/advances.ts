// A member is credited an advance when it hands over goods: a share of their price in the contract. This file
// calculates advances, and how they change if the price or that share is corrected. With a share of 0.6, 100 kg at a
// price of 5 give an advance of 300.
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
const maxCorrectedAdvances = 400;

/**
 * Lists the advances that a correction changes, given the sale before and after it. An advance that was calculated by
 * earlier terms, such as the price of a former contract, stays as it is.
 */
function listCorrectedAdvances(saleBefore: Sale, saleAfter: Sale) {
  const corrections = [];
  for (const [deliveryId, delivery] of saleAfter.deliveries) {
    const advance = advanceFor(saleAfter, delivery);
    // The correction may have renamed the delivery's grade.
    const formerDelivery = saleBefore.deliveries.get(deliveryId, delivery);
    const followedWrongTerms = isEqual(delivery.advance, advanceFor(saleBefore, formerDelivery));
    const change = subtractMoney(advance, delivery.advance);
    if (followedWrongTerms && change.minor !== 0) corrections.push({ deliveryId, delivery, advance, change });
  }
  return corrections.slice(0, maxCorrectedAdvances);
}

export const correctAdvances = (saleBefore: Sale, saleAfter: Sale, id: CommandId): JointSaleEvent[] =>
  listCorrectedAdvances(saleBefore, saleAfter).map(({ deliveryId, delivery, advance, change }) => ({
    type: 'SaleAdvanceCorrected',
    data: {
      saleId: saleBefore.saleId,
      enterpriseId: delivery.enterpriseId,
      deliveryId,
      advance,
      amount: change,
      ...ifSet({ tradedAt: delivery.tradedAt }),
      creditId: partId('credit', id, deliveryId),
      ...(change.minor < 0 && ifSet({ undoes: delivery.creditId })),
    },
  }));

/** The sum of the advances that a correction changes, before and after it. Undefined if it changes none. */
export function sumCorrectedAdvances(saleBefore: Sale, saleAfter: Sale) {
  const corrections = listCorrectedAdvances(saleBefore, saleAfter);
  if (corrections.length === 0) return undefined;
  const before = corrections.map(({ delivery }) => delivery.advance);
  const after = corrections.map(({ advance }) => advance);
  return { before: sumMoney(before, saleBefore.currency), after: sumMoney(after, saleBefore.currency) };
}

/** Returns the refusal if a consortium owns the sale and higher advances would exceed its limit on spending. */
export function correctedAdvancesRefusal(saleBefore: Sale, saleAfter: Sale, known: AssociationLookups) {
  if (!ownerRisksAdvances(saleAfter)) return undefined;
  const sums = sumCorrectedAdvances(saleBefore, saleAfter);
  if (!sums) return undefined;
  const addedSpending = sums.after.minor - sums.before.minor;
  return saleSpendingRefusal(saleAfter, addedSpending, known);
}
