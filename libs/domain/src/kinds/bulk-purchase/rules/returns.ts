// Nobody gives back more than it got, or is credited more than it was charged. `state/returns.ts` explains the words.
import { Map } from 'immutable';
import { Decimal, inputRefusal, quantityFromDecimal, sumDecimalsBy, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { associationBook } from '../../../framework/streams';
import { quantityRefusal } from '../../../parts/item';
import { refusal } from '../refusals';
import type { Invoice, Purchase } from '../state/purchase';
import { listHoldings, sumReturned, weighHolders } from '../state/returns';
import { calculateMemberQuantities, calculateSurplusGoods, totalAccepted } from './sharing';
import { findWaitingCorrection } from './waiting-invoices';

type Note = Pick<Invoice, 'credits' | 'returned' | 'lines' | 'total'>;

/** Papers that wait count too, so that their approval can't fail. */
const listPapers = (purchase: Purchase): Invoice[] => [
  ...purchase.invoices.filter(({ voided }, id) => !voided && !findWaitingCorrection(purchase, id)).values(),
];

function excessQuantityRefusal(purchase: Purchase, { returned = [] }: Note) {
  const holdings = listHoldings(purchase);
  const papers = listPapers(purchase);
  return findFirstRefusal(returned, ({ enterpriseId: holder = associationBook, quantity }, index) => {
    const field = `returned.${index}.quantity`;
    const earlier = sumReturned([...papers, { returned: returned.slice(0, index) }]);
    const left = Decimal.max(0, Decimal.sub(holdings.get(holder, 0), earlier.get(holder, 0)));
    const most = quantityFromDecimal(left, purchase.item.unit);
    return (
      quantityRefusal(purchase, quantity, field) ??
      (left.lt(quantity.value) ? refusal('RETURN_ABOVE_TAKEN', { most, field }) : undefined)
    );
  });
}

function excessCreditRefusal(purchase: Purchase, note: Note) {
  const sharings = [...listPapers(purchase), note].map((paper) => {
    const weights = weighHolders(purchase, paper, purchase);
    return {
      weights,
      perUnit: weights.isEmpty() ? 0 : Decimal.div(paper.total.minor, Decimal.sum(...weights.values())),
    };
  });
  const costOf = (holder: string) =>
    sumDecimalsBy(sharings, ({ weights, perUnit }) => Decimal.mul(perUnit, weights.get(holder, 0)));
  // Each paper may be rounded by a minor unit.
  const isTooHigh = sumReturned([note]).some((_quantity, holder) => costOf(holder).lt(-sharings.length));
  return isTooHigh ? refusal('CREDIT_ABOVE_BILL', { field: 'lines.0.amount' }) : undefined;
}

/** Checks a new return, whose amounts are negative. */
export function returnRefusal(purchase: Purchase, note: Note): Refusal | undefined {
  const papers = [note, purchase.invoices.get(note.credits ?? '')];
  if (!papers.every((paper) => paper?.lines.some(({ kind }) => kind === 'GOODS')))
    return inputRefusal('returned', 'must be on a credit note for the goods of an invoice');
  if (!purchase.accepted || purchase.sharing) return refusal('DELIVERY_INCOMPLETE');
  return excessQuantityRefusal(purchase, note) ?? excessCreditRefusal(purchase, note);
}

/** Refuses a change of orders or goods after which somebody would have got less than it gave back. */
export function belowReturnedRefusal(purchaseAfter: Purchase): Refusal | undefined {
  const returned = sumReturned(listPapers(purchaseAfter));
  if (returned.isEmpty()) return undefined;
  const total = totalAccepted(purchaseAfter);
  const holdings = listHoldings({
    accepted: Map(calculateMemberQuantities(purchaseAfter, total)),
    surplus: calculateSurplusGoods(purchaseAfter, total),
  });
  return returned.some((quantity, holder) => quantity.gt(holdings.get(holder, 0)))
    ? refusal('GOODS_WENT_BACK')
    : undefined;
}
