// Checks a "statement": the one input with which a coordinator opens or corrects a purchase at a known price. It has to
// meet the same rules as terms, baselines, offers and awards that are entered one by one. Its `priceAlone` is what a
// member would pay by itself. Each rule returns a refusal, or undefined if it is met.
import { isEqual } from 'es-toolkit';
import { Decimal, inputRefusal, type Command, type Policy } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../../authority';
import type { CostKind } from '../events/schemas';
import { findOutputTax } from '../rules/tax';
import { findAgreedRate } from '../state/supplier-tax';
import { priceSmallestOrder, toStatedOffer, type Statement } from './statement';
import { spendingRefusal } from '../../../book-owner/spending';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { exactAmount } from '../../../framework/price';
import { noSuch } from '../../../framework/refusals';
import { hasNoConflict } from '../../../joint-action/conflict';
import { largeQuantityRefusal, quantityRefusal } from '../../../parts/item';
import { isAnOffer } from '../commands/awarding/award';
import { isUndecided } from '../commands/confirmation';
import { leavesTimeToWithdraw } from '../commands/pooling/move-dates';
import { prepaymentRefusal } from '../commands/pooling/open';
import { refusal } from '../refusals';
import { amountRefusal, toMoney } from '../rules/bounds';
import { inWholePacks } from '../rules/packs';
import { calculateOfferValue } from '../rules/pool';
import { currencyRefusal, isUnderway, type PurchaseRule } from '../rules/purchase';
import type { BulkPurchaseState } from '../state/purchase';
import { needsNoSealedBid } from '../tender/rules';
import { findVerifiedBaseline, lookUpFirm } from './rules';
import { termsEvents } from './stating';
import { withEvents } from '../state/evolve';

type StatementRule = PurchaseRule<Statement, AssociationLookups>;
type StatementPolicy = Policy<Statement, BulkPurchaseState, AssociationLookups>;

const describeGoods = ({ item, packSize, prepayment }: Pick<Statement, 'item' | 'packSize' | 'prepayment'>) => [
  item,
  packSize,
  prepayment?.share,
  prepayment?.waivedForGoodRecord === true,
];

/**
 * Goods, packages and prepayment are fixed once members are invited. Their orders stay through a correction, and a
 * member's maximum price protects it only against a higher price.
 */
const keepsGoods: StatementRule = ({ invitations, item, terms }, { data }) =>
  invitations.isEmpty() || isEqual(describeGoods({ ...terms, item }), describeGoods(data))
    ? undefined
    : refusal('GOODS_ARE_FIXED');

/**
 * An association that is registered for tax adds it on top of a member's maximum price. So no rate may rise once a
 * member has ordered.
 */
const raisesNoAddedTax: StatementRule = (purchase, { data }, { association }) => {
  const salesTax = findOutputTax(purchase, getRules(association));
  if (salesTax === undefined || purchase.commitments.isEmpty()) return undefined;
  const isRaised = (kind: CostKind) =>
    Number(findAgreedRate(data, kind) ?? salesTax) > Number(findAgreedRate(purchase.terms, kind) ?? salesTax);
  return isRaised('GOODS') || isRaised('FREIGHT') ? refusal('GOODS_ARE_FIXED', { field: 'taxRate' }) : undefined;
};

export const canBeCorrected: StatementPolicy = (command, state, known) => {
  if (command.data.purchaseId === undefined) return undefined;
  if (state.status === 'ABSENT' || !state.knownPrice) return noSuch('purchase', 'purchaseId');
  const rules: StatementRule[] = [
    isUnderway,
    isUndecided,
    hasNoConflict,
    keepsGoods,
    raisesNoAddedTax,
    leavesTimeToWithdraw,
  ];
  return findFirstRefusal(rules, (rule) => rule(state, command, known));
};

const hasValidQuantities: StatementRule = (purchase, { data: { minimumQuantity, maximumQuantity, packSize, item } }) =>
  quantityRefusal(purchase, minimumQuantity, 'minimumQuantity') ??
  quantityRefusal(purchase, maximumQuantity, 'maximumQuantity') ??
  largeQuantityRefusal(maximumQuantity, 'maximumQuantity') ??
  quantityRefusal(purchase, packSize === undefined ? undefined : { value: packSize, unit: item.unit }, 'packSize');

const leavesRoomToOrder: StatementRule = (purchase, { data: { minimumQuantity, maximumQuantity, tiers } }) => {
  const smallestOrder = inWholePacks(purchase, Decimal.max(minimumQuantity.value, tiers[0]?.from ?? 0));
  if (smallestOrder.lte(maximumQuantity.value)) return undefined;
  return refusal('LARGEST_BELOW_SMALLEST', { least: { ...minimumQuantity, value: smallestOrder.toFixed() } });
};

const hasValidDates: StatementRule = ({ terms }, { data: { commitmentsCloseAt, comparedAt }, now }) => {
  if (commitmentsCloseAt <= now) return refusal('DEADLINE_PASSED', { field: 'commitmentsCloseAt' });
  if (comparedAt && comparedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field: 'comparedAt' });
  const dueDateRefusal = prepaymentRefusal(terms);
  return dueDateRefusal && { ...dueDateRefusal, field: 'prepayment.dueAt' };
};

const hasValidPrices: StatementRule = (purchase, { data }) =>
  findFirstRefusal(['priceAlone', 'maximumUnitPrice'] as const, (field) => {
    const price = data[field];
    if (!price) return undefined;
    return currencyRefusal(purchase, price, field) ?? amountRefusal(exactAmount(price, data.maximumQuantity), field);
  });

/** An approved comparison can be corrected, but not dropped, since that would hide a loss. */
const hasWholeComparison: StatementRule = (purchase, { data: { priceAlone, comparedAt, comparisonEvidence } }) => {
  if (!priceAlone && (comparisonEvidence ?? findVerifiedBaseline(purchase)))
    return inputRefusal('priceAlone', 'is required');
  return comparisonEvidence && !comparedAt ? inputRefusal('comparedAt', 'is required') : undefined;
};

const canBeAwarded: StatementRule = (purchase, command, known) => {
  const offer = toStatedOffer(command.data);
  return (
    isAnOffer(purchase, { ...command, data: offer }, known) ??
    needsNoSealedBid(purchase, { ...command, data: offer }, known) ??
    spendingRefusal(known, { on: purchase.purchaseId, total: toMoney(calculateOfferValue(offer, purchase), purchase) })
  );
};

const maximumCoversSmallestOrder: StatementRule = (purchase, { data }) => {
  const price = priceSmallestOrder(data, purchase);
  const isTooLow = data.maximumUnitPrice && new Decimal(data.maximumUnitPrice.amount).lt(price.amount);
  return isTooLow
    ? refusal('MAXIMUM_BELOW_PRICE', {
        price: toMoney(exactAmount(price, { ...data.minimumQuantity, value: '1' }).ceil(), purchase),
      })
    : undefined;
};

const supplyingMemberExists: StatementRule = (_purchase, command, known) => {
  const { supplierMemberId: member } = command.data;
  const isUnknown = member && lookUpFirm(member, command, known).status === 'ABSENT';
  return isUnknown ? noSuch('enterprise', 'supplierMemberId') : undefined;
};

/** These rules get the purchase with the stated goods and terms. */
const statementRules = [
  hasValidQuantities,
  leavesRoomToOrder,
  hasValidDates,
  hasValidPrices,
  hasWholeComparison,
  canBeAwarded,
  maximumCoversSmallestOrder,
  supplyingMemberExists,
];

/** Stands in for the id of a command that is only checked. */
export const draftId = '00000000-0000-4000-8000-000000000000' as Command['id'];

export const isValidStatement: StatementPolicy = (command, state, known) => {
  const purchase = withEvents(state, termsEvents({ ...command, id: draftId }, state, known), command);
  return findFirstRefusal(statementRules, (rule) => rule(purchase, command, known));
};
