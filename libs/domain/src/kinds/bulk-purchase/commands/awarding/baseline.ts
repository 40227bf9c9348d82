// Baselines say what members would pay alone. Savings are measured against them.
import { accept, daysBefore, optional, described, type EnterpriseId, type Refusal, recordAs } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { evidenceSchema } from '../../../../parts/evidence';
import { idSchema, nonEmptyListSchema, objectionSchema, type FieldValues } from '../../../../framework/schemas';
import { isMemberBasis } from '../../rules/baseline';
import { firstRefusalIn } from '../../../../framework/first-refusal';
import { replacedReason } from '../../../../framework/approval';
import { baselineFields, type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { currencyRefusal, scheduleRefusal, type PurchaseRule } from '../../rules/purchase';
import { memberPriceSchema } from '../../events/schemas';
import type { Baseline, Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';
import { isDeclaredByAnother, isQuotedAlready, newBaselineId, oldestDays } from '../../../../parts/baseline';

const declaration = {
  ...baselineFields,
  memberPrices: optional(
    nonEmptyListSchema(memberPriceSchema, 1000),
    'The price that each member paid, if the basis is what members paid.',
  ),
  evidence: described(evidenceSchema, 'The quote or list.'),
};
type Declaration = FieldValues<typeof declaration>;

/** A person who has seen an offer could choose a baseline that makes it look good. */
const noOfferYet: PurchaseRule = ({ offers }) => (offers.isEmpty() ? undefined : refusal('BASELINES_ARE_FIXED'));

/** Prices change, so a reliable comparison needs a price from the time of the purchase. */
const isRecentEnough: PurchaseRule<Declaration> = ({ openedAt }, { data: { basis, quotedAt } }) => {
  const oldest = oldestDays[basis];
  return oldest === undefined || quotedAt >= daysBefore(openedAt, oldest)
    ? undefined
    : refusal('BASELINE_TOO_OLD', { basis, days: oldest });
};

const hasThePricesOfItsBasis: PurchaseRule<Declaration> = (purchase, { data }) =>
  isMemberBasis(data.basis) ? memberPricesRefusal(purchase, data) : priceListRefusal(purchase, data);

function priceListRefusal(purchase: Purchase, { basis, schedule, memberPrices }: Declaration): Refusal | undefined {
  if (!schedule || memberPrices)
    return refusal('WRONG_BASELINE', { basis, figures: 'one schedule of prices by quantity', field: 'schedule' });
  return scheduleRefusal(purchase, schedule, 'schedule');
}

function memberPricesRefusal(purchase: Purchase, { basis, schedule, memberPrices }: Declaration): Refusal | undefined {
  if (!memberPrices || schedule)
    return refusal('WRONG_BASELINE', { basis, figures: 'the price that each member paid', field: 'memberPrices' });
  const namedEnterprises = new Set<EnterpriseId>();
  return firstRefusalIn(memberPrices, ({ enterpriseId, unitPrice }, index) => {
    if (namedEnterprises.has(enterpriseId)) return refusal('NAMED_TWICE', { field: `memberPrices.${index}` });
    namedEnterprises.add(enterpriseId);
    return currencyRefusal(purchase, unitPrice, `memberPrices.${index}.unitPrice`);
  });
}

export const DeclareBaseline = purchaseCommand({
  type: 'DeclareBaseline',
  description:
    'A coordinator or a cluster development agent declares what members would pay alone, before the first offer is recorded. It replaces a baseline of the same basis that still waits. It takes two people.',
  fields: declaration,
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [noOfferYet, isQuotedAlready, isRecentEnough, hasThePricesOfItsBasis],
  decide: ({ id, data }, { purchaseId, baselines }) => {
    const replaced = baselines.filter(({ status, basis }) => status === 'DECLARED' && basis === data.basis);
    return accept<BulkPurchaseEvent>(
      ...[...replaced.keys()].map((baselineId) => ({
        type: 'BaselineRejected' as const,
        data: { purchaseId, baselineId, reason: replacedReason },
      })),
      { type: 'BaselineDeclared', data: { baselineId: newBaselineId(id), ...data } },
    );
  },
});

const oneBaseline = { baselineId: described(idSchema, 'The baseline.') };

/** Savings are stored by basis. Two baselines with the same basis would give two different savings. */
const isTheOnlyOneOfItsBasis: PurchaseRule<{ readonly baselineId: string }> = ({ baselines }, { data }) => {
  const { basis } = getOrThrow(baselines, data.baselineId);
  return baselines.some((other) => other.status === 'VERIFIED' && other.basis === basis)
    ? refusal('BASIS_TAKEN', { basis })
    : undefined;
};

export const VerifyBaseline = purchaseCommand({
  type: 'VerifyBaseline',
  description:
    'A verifier who did not declare the baseline confirms that the evidence supports it. This fixes the baseline, and offers can be recorded. It takes two people.',
  isStep: true,
  fields: oneBaseline,
  allowed: [requiresRole('VERIFIER')],
  rules: [noOfferYet, isDeclaredByAnother(({ status }: Baseline) => status === 'VERIFIED'), isTheOnlyOneOfItsBasis],
  decide: ({ data }, { baselines }) =>
    accept({ type: 'BaselineVerified', data: { ...data, basis: getOrThrow(baselines, data.baselineId).basis } }),
});

/** A baseline that waits can always be rejected. A verified one can be, until an offer is recorded. */
const canBeRejected: PurchaseRule<{ readonly baselineId: string }> = (purchase, command, known) => {
  const isWaiting = purchase.baselines.get(command.data.baselineId)?.status === 'DECLARED';
  const fixed = isWaiting ? undefined : noOfferYet(purchase, command, known);
  return fixed ?? isDeclaredByAnother(() => false)(purchase, command, known);
};

export const RejectBaseline = purchaseCommand({
  type: 'RejectBaseline',
  description:
    'A verifier rejects a baseline that the evidence does not support, or withdraws its verification, before the first offer is recorded. Another one can then be declared. One person is enough: it stops something that has no effect yet.',
  isStep: true,
  fields: { ...oneBaseline, reason: objectionSchema },
  allowed: [requiresRole('VERIFIER')],
  findProposer: ({ baselines }, { baselineId }) => {
    const baseline = baselines.get(baselineId);
    return baseline?.status === 'DECLARED' ? baseline.declaredBy : undefined;
  },
  rules: [canBeRejected],
  decide: recordAs('BaselineRejected'),
});
