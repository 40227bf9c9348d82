// Costs of keeping and running an asset. A large one needs a second person.
import { omit } from 'es-toolkit';
import { accept, newIdOf, optional, type Money } from '@jointly/kernel';
import { mayKeepBooks, getRules, type AssociationLookups } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { objectionSchema } from '../../../../framework/schemas';
import { moneyRefusal } from '../../../../parts/amounts';
import { costStands, isProposedByAnother, costIdField } from '../../../../parts/cost';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../../../parts/creditor';
import { evidenceSchema } from '../../../../parts/evidence';
import { AssetCostRecorded } from '../../events';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { costRefusal } from '../../rules/costs';
import { assetCommand } from '../asset-command';

const { category, variable, amount } = AssetCostRecorded.schema.properties;

export const newCostId = newIdOf('cost');

const isValidAmount: AssetRule<{ readonly amount: Money }> = (asset, { data: { amount } }) =>
  amount.minor <= 0 ? refusal('AMOUNT_NOT_POSITIVE') : moneyRefusal(asset, amount, 'amount');

export const RecordAssetCost = assetCommand({
  type: 'RecordAssetCost',
  mayBeRecordedLater: true,
  description:
    'A treasurer or coordinator records a cost of keeping or running the asset, incurred at `occurredAt`. Above the association’s limit, it counts once another person has approved it. It takes two people above the association’s limit.',
  fields: {
    category,
    variable,
    amount,
    ...creditorFields,
    evidence: optional(evidenceSchema, 'The invoice or receipt.'),
  },
  lookups: withCreditor,
  allowed: [...mayKeepBooks, supplierIsKnown],
  rules: [isValidAmount],
  allowedWhenClosed: true,
  decide: (command, asset, known) => {
    const { id, occurredAt, data: cost } = command;
    const { costLimit } = getRules(known.association);
    // If a consortium owns the asset, the cost may be more than its members have approved. It is recorded all the same,
    // and can be approved once they have decided on it.
    const exceedsOwnersDecision = costRefusal(asset, cost.amount, known) !== undefined;
    const needsApproval = cost.amount.minor > costLimit.minor || exceedsOwnersDecision;
    const recorded = {
      ...cost,
      ...supplierDebt(command, known),
      ...(needsApproval && { awaitsApproval: true as const }),
      costId: newCostId(id),
      incurredAt: occurredAt,
    };
    return accept({ type: 'AssetCostRecorded', data: recorded });
  },
});

/** A consortium that owns the asset must be allowed to spend this amount on it. */
const isApprovedByOwner: AssetRule<{ readonly costId: string }, AssociationLookups> = (asset, { data }, known) =>
  costRefusal(asset, getOrThrow(asset.costs, data.costId).amount, known);

export const ApproveAssetCost = assetCommand({
  type: 'ApproveAssetCost',
  description: 'Another person approves a cost that is above the association’s limit. From then on it counts.',
  isStep: true,
  fields: costIdField,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother, isApprovedByOwner],
  allowedWhenClosed: true,
  decide: ({ data }, { costs }) => {
    const cost = omit(getOrThrow(costs, data.costId), ['by', 'awaitsApproval', 'voided']);
    return accept({ type: 'AssetCostApproved', data: { ...data, ...cost } });
  },
});

export const VoidAssetCost = assetCommand({
  type: 'VoidAssetCost',
  description:
    'A treasurer or coordinator voids a wrong cost. The correct one is recorded as a new cost. What was paid for the wrong one pays that, or the supplier owes it back. One person is enough: no money leaves, and the paper stays on record.',
  fields: { ...costIdField, reason: objectionSchema },
  allowed: mayKeepBooks,
  rules: [costStands],
  allowedWhenClosed: true,
  decide: ({ actor, data }, { costs }) => {
    const cost = omit(getOrThrow(costs, data.costId), ['by', 'voided']);
    return accept({ type: 'AssetCostVoided', data: { ...data, ...cost, voidedBy: actor } });
  },
});
