// What members are credited when they hand over, and how a corrected price or share changes that.
import { isEqual } from 'es-toolkit';
import { Decimal, ifSet, partId, roundMoney, subtractMoney, sumMoney, type CommandId } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import type { JointSaleEvent } from './events';
import { noPrices, priceOf } from './rules';
import { ownerRisksAdvances, saleSpendingRefusal } from './spending';
import type { Delivery, Sale } from './state';

/** The price in the contract. It is zero for a grade that the buyer does not take. */
export const contractPrice = ({ contract }: Sale, grade: string): Decimal =>
  priceOf(contract ?? noPrices, grade) ?? new Decimal(0);

/** What the member is credited once the delivery is confirmed. */
export const advanceFor = (sale: Sale, { grade, quantity }: Pick<Delivery, 'grade' | 'quantity'>) =>
  roundMoney(
    contractPrice(sale, grade)
      .times(quantity.value)
      .times(sale.terms.advance ?? 0),
    sale.currency,
  );

/** These events must fit in one append. Sharing the proceeds evens out the advances of later deliveries. */
const mostCorrected = 400;

/** The advances that followed from the wrong terms and change with the corrected ones. */
const listCorrectedAdvances = (wrong: Sale, corrected: Sale) =>
  [...corrected.deliveries]
    .flatMap(([deliveryId, delivery]) => {
      const advance = advanceFor(corrected, delivery);
      const isOfWrongTerms = isEqual(delivery.advance, advanceFor(wrong, wrong.deliveries.get(deliveryId, delivery)));
      const amount = subtractMoney(advance, delivery.advance);
      return isOfWrongTerms && amount.minor !== 0 ? [{ deliveryId, delivery, advance, amount }] : [];
    })
    .slice(0, mostCorrected);

export const correctAdvances = (wrong: Sale, corrected: Sale, id: CommandId): JointSaleEvent[] =>
  listCorrectedAdvances(wrong, corrected).map(({ deliveryId, delivery: { enterpriseId, creditId }, ...figures }) => ({
    type: 'SaleAdvanceCorrected',
    data: {
      saleId: wrong.saleId,
      enterpriseId,
      deliveryId,
      ...figures,
      creditId: partId('credit', id, deliveryId),
      ...(figures.amount.minor < 0 && ifSet({ undoes: creditId })),
    },
  }));

/** The sum of the advances that a correction changes, before and after it. Undefined if it changes none. */
export function sumCorrectedAdvances(wrong: Sale, corrected: Sale) {
  const all = listCorrectedAdvances(wrong, corrected);
  if (all.length === 0) return undefined;
  const before = all.map(({ delivery }) => delivery.advance);
  const after = all.map(({ advance }) => advance);
  return { before: sumMoney(before, wrong.currency), after: sumMoney(after, wrong.currency) };
}

/** The refusal if a consortium may not risk the corrected advances. */
export function correctedAdvancesRefusal(wrong: Sale, corrected: Sale, known: AssociationLookups) {
  const sums = ownerRisksAdvances(corrected) && sumCorrectedAdvances(wrong, corrected);
  return sums ? saleSpendingRefusal(corrected, sums.after.minor - sums.before.minor, known) : undefined;
}
