// What a member will pay in a bulk purchase.
import { ID } from '@nestjs/graphql';
import { Matches } from 'class-validator';
import {
  accountStream,
  bookOf,
  bulkPurchaseStream,
  calculateDeal,
  dealShape,
  commitmentCounts,
  calculatePurchasePrepayment,
  quote,
  quoteRefusal,
  quoteShape,
  computeWaiver,
  getCounting,
  type AccountState,
  type Purchase,
  type Quote,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, oncePerState, ifSet, money, type EnterpriseId, type Money, type Quantity } from '@jointly/kernel';
import { bulkPurchases, bulkPurchaseShape, commitmentShape, type ActionDocument } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { DecimalText } from '../../core/graphql/types/scalars';
import { badInput, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadPurchase, loadPurchaseTax, requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { visiblePart } from '../../core/rights/visibility';
import { seesTotals } from './purchase.fields';

class QuoteArgs {
  @Arg(ID, 'The purchase, as `bulkPurchases` lists it.')
  purchaseId!: string;

  @Arg(ID, 'The member that would pay.')
  enterpriseId!: string;

  @OptionalArg(DecimalText, 'The quantity in the item’s unit. Absent for the member’s commitment or demand.')
  @Matches(/^\d{1,12}(\.\d{1,6})?$/, { message: 'must be a decimal that is not negative, such as "1200.5"' })
  quantity?: string | null;
}

/**
 * Returns what a member would pay for the given quantity or, without one, for its commitment or demand. The quote is
 * computed from the purchase's state, on which commands are decided too, and not from a read model.
 */
export const whatWillIPay = defineField('Query', 'whatWillIPay', {
  description:
    'What a member would pay for a quantity, with all costs. Null while there is no valid offer or no quantity.',
  type: quoteShape,
  args: QuoteArgs,
  cost: 1_000,
  waitsFor: [bulkPurchases],
  async answer(viewer, { purchaseId, enterpriseId, quantity }, models) {
    await viewer.mustSee(enterpriseId);
    const state = await loadPurchase(purchaseId, models);
    if (state.status === 'ABSENT') throw notFound('bulk purchase');
    if (state.status !== 'UNDERWAY') return null;
    const { commitments, demands, item } = state;
    const member = enterpriseId as EnterpriseId;
    const statedQuantity = (commitments.get(member) ?? demands.get(member))?.quantity;
    const wantedQuantity = quantity ? { value: quantity, unit: item.unit } : statedQuantity;
    if (!wantedQuantity) return null;
    const maySeeTotals = seesTotals(await viewer.withRightsIn(purchaseId), state);
    const compute = () => calculateVisibleQuote(state, member, wantedQuantity, maySeeTotals);
    // Only the quote for the member's stated quantity is cached.
    const isForStatedQuantity = !quantity;
    const cacheKey = `${member} ${maySeeTotals}`;
    const memberQuote = isForStatedQuantity ? getOrAdd(getQuoteCache(state), cacheKey, compute) : compute();
    if (!memberQuote) return null;
    const prepayment = await calculatePrepayment(state, member, memberQuote.present.total, viewer, models);
    return { ...memberQuote, prepayment };
  },
});

/**
 * Calculates what the member would be asked to pay ahead if it committed now. Returns null if the terms ask for no
 * prepayment, or if the purchase has reached its threshold already.
 */
async function calculatePrepayment(
  purchase: Purchase,
  member: EnterpriseId,
  estimatedCost: Money,
  viewer: Viewer,
  models: ReadModels,
) {
  const { load, clock } = models;
  const { terms, thresholdMet, purchaseId } = purchase;
  const hasReachedThreshold = thresholdMet !== undefined;
  if (!terms.prepayment || hasReachedThreshold) return null;
  // The member's account shows whether it has paid well enough to be spared the prepayment.
  const account = terms.prepayment.waivedForGoodRecord
    ? await load<AccountState>(accountStream(viewer.association, member, bookOf(purchaseId)))
    : undefined;
  const counting = getCounting((await requireAssociation(models)).timeZone);
  const waiver = account
    ? computeWaiver(account, estimatedCost, purchaseId, clock.now(), viewer.rules, counting)
    : undefined;
  const minor = calculatePurchasePrepayment(purchase, { estimatedCost, ...ifSet({ waiver }) });
  return {
    amount: money(minor, purchase.currency),
    dueAt: terms.prepayment.dueAt,
    allowance: waiver?.allowance ?? null,
  };
}

/**
 * Whether a member's commitment counts at the price that the viewer would be told. For a viewer who may not see totals,
 * that price is `banded`: it is computed from a coarse step of the total quantity.
 */
const doesCommitmentCount = defineQuery({
  waitsFor: [bulkPurchases],
  async answer(viewer, { purchaseId, enterpriseId }: QuoteArgs, models): Promise<boolean> {
    const { state } = await models.load<Purchase>(bulkPurchaseStream(viewer.association, purchaseId));
    const banded = !seesTotals(await viewer.withRightsIn(purchaseId), state);
    return commitmentCounts(state, enterpriseId as EnterpriseId, { banded });
  },
});

/**
 * Calculates the member's quote, without the figures that the viewer may not see.
 * @throws Fault BAD_USER_INPUT for a quantity that is not possible
 */
function calculateVisibleQuote(
  purchase: Purchase,
  member: EnterpriseId,
  wantedQuantity: Quantity,
  maySeeTotals: boolean,
): Quote | null {
  const refusal = quoteRefusal(purchase, wantedQuantity, member);
  if (refusal) throw badInput(refusal.message, { field: refusal.field, reason: refusal.code });
  // `banded` computes the price from a coarse step of the total, so that it does not reveal others' quantities.
  const fullQuote = quote(purchase, member, wantedQuantity, { banded: !maySeeTotals });
  return fullQuote ? visiblePart({ totals: maySeeTotals }, quoteShape, fullQuote) : null;
}

/**
 * Returns the cache of quotes that belongs to one state of a purchase. `oncePerState` keeps one map for each state
 * object. Every event makes a new state object, so outdated quotes are never found and are garbage-collected.
 */
const getQuoteCache = oncePerState((_purchase: Purchase) => new Map<string, Quote | null>());

const findDeal = defineQuery({
  waitsFor: [],
  async answer(_viewer, { id }: Pick<ActionDocument, 'id'>, models) {
    const state = await loadPurchase(id, models);
    return state.status === 'UNDERWAY' ? calculateDeal(state, await loadPurchaseTax(id, models)) : null;
  },
});

export const deal = defineField(bulkPurchaseShape, 'deal', {
  description: 'What the approved terms offer every member. Null unless the phase is `COMMITTING`.',
  type: dealShape,
  nullable: true,
  cost: 20,
  resolve: ({ id, phase }: ActionDocument, { ask }) => (phase === 'COMMITTING' ? ask(findDeal, { id }) : null),
});

export const counts = defineField(commitmentShape, 'counts', {
  description:
    'Whether it counts: it is binding, and its maximum is not below the `present` price of `whatWillIPay`. If the price is still higher when the goods are ordered, the member is released.',
  type: Boolean,
  cost: 300,
  resolve: ({ purchaseId, enterpriseId }: QuoteArgs, { ask }): Promise<boolean> =>
    ask(doesCommitmentCount, { purchaseId, enterpriseId }),
});
