// Costs of keeping and running an asset. A large one needs a second person.
import { omit, compact } from 'es-toolkit';
import { accept, defineIdKind, inputRefusal, optional, type Money, ifSet } from '@jointly/kernel';
import { mayKeepBooks, getRules, undoneByTwo, type AssociationLookups } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { objectionSchema } from '../../../../framework/schemas';
import { moneyRefusal } from '../../../../joint-action/amounts';
import {
  costStands,
  isApprovedCost,
  isProposedByAnother,
  costIdField,
  correctedCostStands,
  correctsField,
  findReplacedCosts,
  voidedFor,
} from '../../../../joint-action/cost';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import { evidenceSchema } from '../../../../parts/evidence';
import { AssetCostRecorded, type RecordedSharedAssetEvent, type SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { costRefusal } from '../../rules/costs';
import { taxRefusal } from '../../rules/tax';
import { assetCommand } from '../asset-command';
import type { Asset } from '../../state/asset';

const { category, variable, amount, reclaimedTax } = AssetCostRecorded.schema.properties;

export const newCostId = defineIdKind('cost');

const isValidAmount: AssetRule<{ readonly amount: Money }> = (asset, { data: { amount } }) =>
  amount.minor <= 0 ? refusal('AMOUNT_NOT_POSITIVE') : moneyRefusal(asset, amount, 'amount');

type TaxedCost = { readonly amount: Money; readonly reclaimedTax?: Money; readonly corrects?: string };

/** A cost with tax can still be corrected after the registration has ended. */
const isValidTax: AssetRule<TaxedCost, AssociationLookups> = (asset, { data }, known) => {
  const { amount, reclaimedTax: tax, corrects = '' } = data;
  if (!tax?.minor) return undefined;
  if (tax.minor > amount.minor)
    return inputRefusal('reclaimedTax', 'must not be more than the cost, which includes it');
  const hadTax = asset.costs.get(corrects)?.reclaimedTax;
  return moneyRefusal(asset, tax, 'reclaimedTax') ?? (hadTax ? undefined : taxRefusal(asset, 'reclaimedTax', known));
};

const withoutCost = (asset: Asset, costId: string | undefined): Asset =>
  costId === undefined ? asset : { ...asset, costs: asset.costs.delete(costId) };

function voidedEvent(
  { assetId, costs }: Asset,
  costId: string,
  voiding: Pick<RecordedSharedAssetEvent<'AssetCostVoided'>['data'], 'voidedBy' | 'reason' | 'replacedBy'>,
): SharedAssetEvent {
  const cost = omit(getOrThrow(costs, costId), ['by', 'isApproved', 'voided', 'corrects']);
  return { type: 'AssetCostVoided', data: { assetId, costId, ...cost, ...voiding } };
}

/**
 * Whether a second person has to approve the cost. That is so if the cost, or the cost that it replaces, is above the
 * association's limit, or if the replaced cost was approved. It is also so if a consortium owns the asset and its
 * members have not approved that much spending. The cost can then be approved once they have.
 */
function needsApproval(
  asset: Asset,
  cost: Money,
  replacedCostId: string | undefined,
  known: AssociationLookups,
): boolean {
  const replacedAmount = replacedCostId ? getOrThrow(asset.costs, replacedCostId).amount.minor : 0;
  const highestAmount = Math.max(cost.minor, replacedAmount);
  const exceedsOwnersDecision = costRefusal(withoutCost(asset, replacedCostId), cost, known) !== undefined;
  const isAboveLimit = highestAmount > getRules(known.association).costLimit.minor;
  return isAboveLimit || exceedsOwnersDecision || isApprovedCost(asset, { costId: replacedCostId });
}

export const RecordAssetCost = assetCommand({
  type: 'RecordAssetCost',
  mayBeRecordedLater: true,
  description:
    'A treasurer or coordinator records a cost of keeping or running the asset, incurred at `occurredAt`. Above the association’s limit, it counts once another person has approved it. A correction keeps the days of the wrong cost, unless others are given. It takes two people if the cost, or the one that it corrects, is above the association’s limit.',
  fields: {
    category,
    variable,
    amount,
    reclaimedTax,
    ...creditorFields,
    ...correctsField,
    evidence: optional(evidenceSchema, 'The invoice or receipt.'),
  },
  lookups: withCreditor,
  allowed: [...mayKeepBooks, supplierIsKnown],
  rules: [isValidAmount, correctedCostStands, isValidTax],
  allowedWhenClosed: true,
  decide: (command, asset, known) => {
    const { id, now, actor: voidedBy, occurredAt } = command;
    const { corrects, ...cost } = command.data;
    const costId = newCostId(id);
    const wrongCost = corrects === undefined ? undefined : getOrThrow(asset.costs, corrects);
    // Without an `occurredAt`, a command gets the present time.
    const isDateGiven = occurredAt !== now;
    const incurredAt = wrongCost && !isDateGiven ? wrongCost.incurredAt : occurredAt;
    // A correction keeps the due date of the wrong cost, unless it names another.
    const costWithDueDate = { ...ifSet({ dueAt: wrongCost?.dueAt }), ...cost };
    const debt = supplierDebt({ now, data: costWithDueDate }, known);

    // A correction replaces the cost that is in the books (`countedCostId`), and any earlier entries for that cost that
    // still wait for approval (`waitingCostIds`).
    const { counted: countedCostId, waiting: waitingCostIds } = findReplacedCosts(asset, corrects);
    const awaitsApproval = needsApproval(asset, cost.amount, countedCostId, known);
    const approvalField = awaitsApproval ? { awaitsApproval: true as const } : {};
    // The cost in the books is voided only once its correction needs no more approval.
    const costIdsToVoid = compact(awaitsApproval ? waitingCostIds : [...waitingCostIds, countedCostId]);
    const voidings = costIdsToVoid.map((wrongId) => voidedEvent(asset, wrongId, { voidedBy, ...voidedFor(costId) }));
    const data = { ...cost, ...debt, ...approvalField, ...ifSet({ corrects: countedCostId }), costId, incurredAt };
    return accept<SharedAssetEvent>(...voidings, { type: 'AssetCostRecorded', data });
  },
});

/** A consortium that owns the asset must be allowed to spend this amount on it. */
const isApprovedByOwner: AssetRule<{ readonly costId: string }, AssociationLookups> = (asset, { data }, known) => {
  const { counted: replacedCostId } = findReplacedCosts(asset, data.costId);
  const waitingCost = getOrThrow(asset.costs, data.costId);
  return costRefusal(withoutCost(asset, replacedCostId), waitingCost.amount, known);
};

export const ApproveAssetCost = assetCommand({
  type: 'ApproveAssetCost',
  description: 'Another person approves a cost that is above the association’s limit. From then on it counts.',
  isStep: true,
  fields: costIdField,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother, isApprovedByOwner],
  allowedWhenClosed: true,
  decide: ({ actor: voidedBy, data }, asset) => {
    const cost = omit(getOrThrow(asset.costs, data.costId), [
      'by',
      'awaitsApproval',
      'isApproved',
      'voided',
      'corrects',
    ]);
    const { counted: countedCostId } = findReplacedCosts(asset, data.costId);
    return accept<SharedAssetEvent>(
      ...(countedCostId ? [voidedEvent(asset, countedCostId, { voidedBy, ...voidedFor(data.costId) })] : []),
      { type: 'AssetCostApproved', data: { ...data, ...cost } },
    );
  },
});

const voidAssetCost = assetCommand({
  type: 'VoidAssetCost',
  description:
    'A treasurer or coordinator voids a wrong cost. What was paid for it pays the cost that is recorded in its place, or the supplier owes it back. It takes two people if a second person approved the cost.',
  fields: { ...costIdField, reason: objectionSchema },
  allowed: mayKeepBooks,
  rules: [costStands],
  allowedWhenClosed: true,
  decide: ({ actor: voidedBy, data: { costId, reason } }, asset) =>
    accept(voidedEvent(asset, costId, { voidedBy, reason })),
});

/** Voiding needs a second person if a second person approved the cost. */
export const VoidAssetCost = undoneByTwo(voidAssetCost, (asset: Asset, data) => isApprovedCost(asset, data));
