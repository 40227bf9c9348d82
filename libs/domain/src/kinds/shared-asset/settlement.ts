import { sumBy } from 'es-toolkit';
import { ifSet, money, negateMoney, partId, subtractMoney, type Money } from '@jointly/kernel';
import { defineSettlement } from '../../accounts/settlement/trade-day';
import type { Action } from '../../accounts/events';
import {
  creditor,
  postCredit,
  memberParty,
  postDebt,
  postCancellation,
  postTransfer,
} from '../../accounts/settlement/postings';
import { cancellationId, ownersPartId } from '../../accounts/state/item-ids';
import type { Reaction } from '../../framework/process-manager';
import { buildPriceItemId, type SharedAssetEvent, type RecordedSharedAssetEvent } from './events';
import { sumPriceAndGrants } from './rules/depreciation';
import { calculateTaxDifference } from './state/uninvoiced';

/**
 * Posts the money of a shared asset to the accounts. Each entry turns an event into commands. Users owe charges, fees
 * and their parts of runs. The asset's costs are owed to suppliers. `postDebt` posts what a party owes, and
 * `postCredit` what it is owed. `against` names the ledger account on the other side. A correction is posted as a
 * difference, and a reduction is first taken off the earlier item that `undoes` names.
 */
export const assetSettlementProcess = defineSettlement<SharedAssetEvent>('asset-settlement', {
  // A use with `invoiceAt` is posted later, with the monthly invoice.
  UsageBilled: ({ data }) => (data.invoiceAt ? [] : postUseCharge(data, calculateTaxDifference(data))),
  UsesInvoiced: ({ data }) => postMonthlyInvoice(data),
  UseComparedAgain: ({ data: { assetId, bookingId: afterBookingId, continuesWith: baselineId } }) =>
    baselineId === undefined ? [] : [{ type: 'ContinueComparingUses', data: { assetId, baselineId, afterBookingId } }],
  // A booking has moved up from the waitlist. The command checks that its enterprise is still a member, which the asset
  // does not know.
  BookingPromoted: ({ data: { assetId, bookingId, enterpriseId } }) => [
    { type: 'ReviewPromotion', data: { assetId, bookingId, enterpriseId } },
  ],
  BookingFeeCharged: ({ data: { assetId, bookingId, enterpriseId, chargeId: itemId, amount, dueAt } }) => {
    const fee = { itemId, action: assetAction(assetId, bookingId), amount, dueAt, against: 'income' };
    return postDebt(memberParty(enterpriseId), fee);
  },
  // The price of an asset that somebody else owns is not posted to these accounts.
  AssetAcquired: ({ data }) =>
    data.isOthers ? [] : [...postPrice(data), ...postGift(data), ...postOpeningValue(data)],
  AssetRetired: ({ data: { assetId: actionId, openFundingId: fundingId } }) =>
    fundingId === undefined ? [] : [{ type: 'EndFundingOfCalledOffPlan', data: { actionId, fundingId } }],
  AssetDepreciated: postDepreciation,
  AssetSold: ({ data }) => postSale(data),
  RunCostStated: ({ data }) => (data.awaitsApproval ? [] : postRunCost(data)),
  RunCostApproved: ({ data }) => postRunCost(data),
  CompletedRunCorrected: ({ data }) => postMovedRunCost(data),
  BookingFeeWaived: ({ data: { assetId, bookingId, enterpriseId, chargeId: undoes, creditId: itemId, cause } }) => {
    const cancellation = { itemId, action: assetAction(assetId, bookingId), undoes };
    // The fee was a mistake if the use was only entered late.
    return postCancellation(memberParty(enterpriseId), {
      ...cancellation,
      ...(cause !== 'EXCUSED' && { isVoid: true }),
    });
  },
  RunCostShared: ({ data: { assetId, runId, enterpriseId, chargeId: itemId, amount, dueAt, replaces, revises } }) => {
    const part = { itemId, action: assetAction(assetId, runId), amount, dueAt };
    const correction = replaces && { amount: subtractMoney(amount, replaces), corrects: true as const };
    return postDebt(memberParty(enterpriseId), { ...part, ...correction, ...ifSet({ revises }) });
  },
  AssetCostRecorded: ({ data }) => (data.awaitsApproval ? [] : postRunningCost(data)),
  AssetCostApproved: ({ data }) => postRunningCost(data),
  AssetCostVoided: ({ data }) => {
    const { assetId, costId: undoes, supplierId } = data;
    const cancellation = { itemId: `${undoes}_void`, action: assetAction(assetId), undoes, isVoid: true as const };
    return [
      ...postCancellation(creditor(assetAction(assetId), supplierId), cancellation),
      ...(data.awaitsApproval ? [] : postReclaimedTax(data, '_tax_void', data.reclaimedTax)),
    ];
  },
});

const kind = 'sharedAsset';
const assetAction = (id: string, part?: string): Action => ({ kind, id, ...ifSet({ part }) });

/**
 * Posts the charge for a use. A corrected bill posts only the difference: an increase gets a new due date, and a
 * reduction counts as never owed. If an enterprise owns the asset, that owner earns its part of the charge, and the
 * rest goes to the association's reserve. `taxMinor` is what the charge adds to the tax that the association owes.
 */
function postUseCharge(
  bill: Omit<RecordedSharedAssetEvent<'UsageBilled'>['data'], 'quantity' | 'minimumApplied' | 'baselines'>,
  taxMinor: number,
): Reaction[] {
  const { assetId, bookingId, enterpriseId, chargeId, dueAt, amount, owner, replaces, revises } = bill;
  const action = assetAction(assetId, bookingId);
  const tax = money(taxMinor, amount.currency);
  const difference = replaces ? subtractMoney(amount, replaces.amount) : amount;
  // `corrects` takes a reduction off what the enterprise owes for this booking. It has no effect on a first bill.
  const charge = {
    itemId: chargeId,
    action,
    amount: difference,
    dueAt,
    corrects: true as const,
    ...ifSet({ revises }),
  };
  // Members can get back a part of the surplus in proportion to their use. What others pay is plain income.
  const incomeAccount = bill.member ? 'use' : 'income';
  const postTax = (to: string) =>
    postTransfer({ itemId: `${chargeId}_owed_tax`, action, amount: tax, against: 'tax', to });
  if (!owner)
    return [...postDebt(memberParty(enterpriseId), { ...charge, against: incomeAccount }), ...postTax(incomeAccount)];

  const ownersPart = replaces ? subtractMoney(owner.amount, replaces.ownersAmount) : owner.amount;
  const undoes = replaces && ownersPartId(replaces.chargeId);
  const associationsPart = subtractMoney(subtractMoney(difference, tax), ownersPart);
  // In the ledger, credits are negative. So an amount that is taken from the account `reserve` increases the reserve.
  return [
    ...postDebt(memberParty(enterpriseId), charge),
    ...postCredit(memberParty(owner.enterpriseId), {
      itemId: ownersPartId(chargeId),
      action,
      amount: ownersPart,
      dueAt,
      undoes,
    }),
    ...postTransfer({ itemId: `${chargeId}_fee`, action, amount: associationsPart, against: 'reserve', to: 'action' }),
    ...postTax('action'),
  ];
}

/**
 * Posts a monthly invoice as one charge. The invoice's id stands where a single use has its `bookingId`. A credit note
 * is taken off the invoice that it corrects.
 */
function postMonthlyInvoice(bill: RecordedSharedAssetEvent<'UsesInvoiced'>['data']): Reaction[] {
  const { billingId, corrects, total: amount, dueAt, taxes } = bill.memberInvoice;
  const buildChargeId = (billing: string) => partId('charge', billing, bill.enterpriseId);
  // The total of a credit note is the difference already. So the amount that it replaces is given as zero.
  const zeroAmount = money(0, amount.currency);
  const credit = corrects && {
    replaces: { chargeId: buildChargeId(corrects), amount: zeroAmount, ownersAmount: zeroAmount },
  };
  const charge = { bookingId: corrects ?? billingId, chargeId: buildChargeId(billingId), amount, dueAt };
  return postUseCharge(
    { ...bill, ...charge, ...credit },
    sumBy(taxes, ({ tax }) => tax),
  );
}

/** The cost of a run is owed to its supplier, or posted to the book's own account. */
function postRunCost({ assetId, runId, costId: itemId, cost, supplierId, dueAt, replaces }: RunCost): Reaction[] {
  const amount = replaces ? subtractMoney(cost, replaces.cost) : cost;
  const owed = { itemId, action: assetAction(assetId, runId), amount, dueAt, undoes: replaces?.costId };
  return postCredit(creditor(assetAction(assetId), supplierId), owed);
}

/** Moves a run's cost from the account of the wrong creditor to the account of the right one. */
function postMovedRunCost({ assetId, runId, moved }: RecordedSharedAssetEvent<'CompletedRunCorrected'>['data']) {
  if (!moved) return [];
  const { former: formerCost, ...bill } = moved;
  const { costId, cost, dueAt } = bill;
  // The wrong creditor's cost is corrected to zero.
  const zeroCost = {
    costId: `${costId}_former`,
    cost: money(0, cost.currency),
    replaces: { costId: formerCost.costId, cost },
  };
  return [
    ...postRunCost({ assetId, runId, dueAt, ...formerCost, ...zeroCost }),
    ...postRunCost({ assetId, runId, ...bill }),
  ];
}
type RunCost = RecordedSharedAssetEvent<'RunCostApproved'>['data'];

/** Posts the asset's whole price, including what grants paid. Advances to the supplier are settled. */
function postPrice(bill: Acquired): Reaction[] {
  const { assetId, supplierId, acquiredAt: incurredAt, replaces } = bill;
  const action = assetAction(assetId);
  const cost = { ...bill, costId: buildPriceItemId(bill), amount: sumPriceAndGrants(bill), incurredAt };
  const freeAdvances = { type: 'FreeAdvances', data: { party: creditor(action, supplierId), action } };
  return [
    ...(replaces && !bill.replacesOpeningValue ? postVoiding(action, replaces.itemId, replaces.supplierId) : []),
    ...(bill.openingValue ? [] : postCost(cost, 'asset')),
    ...(supplierId === undefined ? [] : [freeAdvances]),
  ];
}

type Acquired = RecordedSharedAssetEvent<'AssetAcquired'>['data'];
type DatedValue = Acquired['openingValue'];

/** Posts a value for which nobody is owed anything. A correction first takes the wrong value back. */
function postValue(bill: Acquired, source: 'gift' | 'opening', value: DatedValue, wrongValue: DatedValue): Reaction[] {
  const itemId = `${buildPriceItemId(bill)}_${source}`;
  const transfer = { action: assetAction(bill.assetId), against: source === 'gift' ? 'grant' : 'opening', to: 'asset' };
  const reversal = wrongValue && { ...wrongValue, amount: negateMoney(wrongValue.amount) };
  return [
    ...(reversal ? postTransfer({ ...transfer, ...reversal, itemId: `${itemId}_former` }) : []),
    ...(value ? postTransfer({ ...transfer, ...value, itemId }) : []),
  ];
}

const postGift = (bill: Acquired): Reaction[] =>
  postValue(bill, 'gift', bill.donated && { amount: bill.donated, datedAt: bill.acquiredAt }, bill.replacesGift);

/**
 * The wear before the registration goes to the same account, which leaves the remaining value there. The account counts
 * among the reserves, but not as the free reserve, since a machine can't pay for costs.
 */
const postOpeningValue = (bill: Acquired): Reaction[] =>
  postValue(bill, 'opening', bill.openingValue, bill.replacesOpeningValue);

function postDepreciation({ eventId, data }: RecordedSharedAssetEvent<'AssetDepreciated'>): Reaction[] {
  const { assetId, amount, writeDowns } = data;
  const transfer = { action: assetAction(assetId), against: 'asset' };
  const buildItemId = (part: string) => partId('depreciation', assetId, part);
  if (!writeDowns) return postTransfer({ ...transfer, itemId: buildItemId(eventId), amount, to: 'cost' });
  return writeDowns.flatMap(({ month, datedAt, to, minor }) => {
    const itemId = buildItemId(`${eventId} ${month} ${to}`);
    return postTransfer({ ...transfer, itemId, amount: money(minor, amount.currency), to, datedAt });
  });
}

/** Posts what the buyer owes as the asset's income. A correction first voids the wrong sale. */
function postSale(sale: RecordedSharedAssetEvent<'AssetSold'>['data']): Reaction[] {
  const { assetId, itemId, salePrice: amount, buyerId, datedAt, dueAt, replaces } = sale;
  const action = assetAction(assetId);
  return [
    ...(replaces ? postVoiding(action, replaces.itemId, replaces.buyerId) : []),
    ...postDebt(creditor(action, buyerId), { itemId, action, amount, datedAt, dueAt, against: 'income' }),
  ];
}

const postVoiding = (action: Action, undoes: string, supplierId: string | undefined): Reaction[] =>
  postCancellation(creditor(action, supplierId), { itemId: cancellationId(undoes), action, undoes, isVoid: true });

type Cost = Pick<
  RecordedSharedAssetEvent<'AssetCostRecorded'>['data'],
  'assetId' | 'costId' | 'supplierId' | 'amount' | 'incurredAt' | 'dueAt'
>;

/** A positive amount raises the asset's costs, and the tax that the association owes. */
const postReclaimedTax = ({ assetId, costId }: Cost, suffix: string, amount: Money | undefined): Reaction[] =>
  amount
    ? postTransfer({ itemId: costId + suffix, action: assetAction(assetId), amount, against: 'tax', to: 'cost' })
    : [];

const postRunningCost = (cost: Cost & { readonly reclaimedTax?: Money }): Reaction[] => [
  ...postCost(cost, 'cost'),
  ...postReclaimedTax(cost, '_tax', cost.reclaimedTax && negateMoney(cost.reclaimedTax)),
];

const postCost = (
  { assetId, costId: itemId, supplierId, amount, incurredAt, dueAt = incurredAt }: Cost,
  against: string,
): Reaction[] =>
  postCredit(creditor(assetAction(assetId), supplierId), {
    itemId,
    action: assetAction(assetId),
    amount,
    dueAt,
    against,
  });
