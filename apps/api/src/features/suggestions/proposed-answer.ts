// Turns a member's answer to a suggestion into the figures of its order, promise or pledge.
import {
  calculateFixedPledge,
  jointSaleStream,
  quantityRefusal,
  quoteRefusal,
  type Item,
  type Sale,
  requireExisting,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { calculateOrderCeiling, formatMoney, parseMoney, type Money, type Quantity } from '@jointly/kernel';
import type { SuggestionAnswerDocument, SuggestionDocument } from '@jointly/read-models';
import { loadPurchase, loadPurchaseTax, stateLoader } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { whatWillIPay } from '../bulk-purchase/quote.fields';

/** A member's answer to a suggestion, with the joint action that officers opened for it. */
export interface Interest {
  readonly actionId: string;
  readonly suggestion: SuggestionDocument;
  readonly answer: SuggestionAnswerDocument;
}

const normalizeUnit = (unit: string): string => unit.normalize('NFKC').trim().toLowerCase();

/** Quantities are never converted. So there is none if the officer chose another unit. */
function findQuantity({ suggestion, answer }: Interest, { unit }: Item, models: ReadModels): Quantity | undefined {
  const isSameUnit = normalizeUnit(models.name(suggestion.unit) ?? '') === normalizeUnit(unit);
  return isSameUnit && answer.quantity ? { value: answer.quantity, unit } : undefined;
}

const toAmount = (sum: Money) => ({ amount: formatMoney(sum) });

/**
 * If the member has requested a quantity in the purchase since it answered, that quantity is proposed. The order has a
 * price only once an offer is chosen.
 */
async function proposeOrder(interest: Interest, viewer: Viewer, models: ReadModels) {
  const { enterpriseId } = interest.answer;
  const purchase = requireExisting(await loadPurchase(interest.actionId, models));
  const quantity = purchase.demands.get(enterpriseId)?.quantity ?? findQuantity(interest, purchase.item, models);
  if (!quantity || quoteRefusal(purchase, quantity)) return {};
  const { purchaseId, terms, currency } = purchase;
  const quote = await whatWillIPay.answer(viewer, { purchaseId, enterpriseId, quantity: quantity.value }, models);
  if (!quote?.awarded) return { quantity };
  const { present, net, tax, highest } = quote;
  const order = {
    purchase: { terms, salesTax: await loadPurchaseTax(purchaseId, models) },
    quote: {
      quantity,
      present: { total: toAmount(present.total) },
      net: toAmount(net),
      tax: tax ? toAmount(tax) : null,
    },
  };
  const { maximumTotal } = calculateOrderCeiling(order, highest.unitPrice, quantity.value);
  return {
    quantity,
    maximumLandedUnitPrice: highest.unitPrice,
    maximumTotal: parseMoney(maximumTotal.toFixed(), currency),
  };
}

export const loadSale = stateLoader<Sale>(jointSaleStream);

async function proposePromise(interest: Interest, models: ReadModels) {
  const sale = await loadSale(interest.actionId, models);
  const quantity = findQuantity(interest, sale.item, models);
  const hasOneGrade = sale.terms.grades.length === 1;
  return quantity && hasOneGrade && !quantityRefusal(sale, quantity, 'quantity') ? { quantity } : {};
}

/** Those who answered share the target equally, unless the fair has a fixed pledge. */
async function proposePledge({ actionId, suggestion: { answerCount } }: Interest, models: ReadModels) {
  const { target, fixedPledge } = (await models.fundings.ofAction(actionId)).at(-1) ?? {};
  if (fixedPledge) return { maximumTotal: fixedPledge };
  if (!target || answerCount < 2) return {};
  return { maximumTotal: calculateFixedPledge(target, answerCount) };
}

/** Returns no figures if the member has to be asked for them. */
export async function proposeAnswer(interest: Interest, viewer: Viewer, models: ReadModels) {
  const { kind } = interest.suggestion;
  if (kind === 'PURCHASE') return proposeOrder(interest, viewer, models);
  if (kind === 'SALE') return proposePromise(interest, models);
  return kind === 'FAIR' ? proposePledge(interest, models) : {};
}
