// A baseline says what members would pay alone, and savings are measured against it. Its basis is the kind of price,
// such as a quote or the price last paid. One person declares a baseline, and a verifier confirms or rejects it.
import {
  accept,
  daysBefore,
  optional,
  described,
  type EnterpriseId,
  type Instant,
  type Refusal,
  recordAs,
  ifSet,
  inputRefusal,
} from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { evidenceSchema } from '../../../../parts/evidence';
import { idSchema, nonEmptyListSchema, objectionSchema, type FieldValues } from '../../../../framework/schemas';
import { isMemberBasis } from '../../state/baseline';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { replacedReason } from '../../../../framework/approval';
import { baselineFields, type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import {
  currencyRefusal,
  scheduleRefusal,
  type PurchaseRule,
  correctedId,
  isNotCalledOff,
  isUnderway,
} from '../../rules/purchase';
import { memberPriceSchema } from '../../events/schemas';
import type { Baseline, Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';
import { isDeclaredByAnother, isQuotedAlready, newBaselineId, oldestDays } from '../../../../joint-action/baseline';
import { noSuch } from '../../../../framework/refusals';
import { findVerifiedBaseline, hasNoWaitingPrice, judgeBasis } from '../../known-price/rules';

const declaration = {
  ...baselineFields,
  memberPrices: optional(
    nonEmptyListSchema(memberPriceSchema, 1000),
    'The price that each member paid without tax, if the basis is what members paid.',
  ),
  evidence: described(evidenceSchema, 'The quote or list.'),
  corrects: optional(
    idSchema,
    'A baseline with a wrong figure. A verified one counts until its correction is verified.',
  ),
};
type Declaration = FieldValues<typeof declaration>;

/** A person who has seen an offer could choose a baseline that makes it look good. */
const noOfferYet: PurchaseRule = ({ offers }) => (offers.isEmpty() ? undefined : refusal('BASELINES_ARE_FIXED'));

/**
 * Returns the id of the verified baseline that a declaration corrects. `namedId` is the id in the declaration's
 * `corrects`. It names either the verified baseline itself, or an earlier correction that still waits for a verifier.
 */
function findVerifiedBaselineId({ baselines }: Purchase, namedId = ''): string | undefined {
  const baseline = baselines.get(namedId);
  return baseline?.status === 'VERIFIED' ? namedId : baseline?.corrects;
}

/**
 * A new baseline must be declared before the first offer. A verified baseline can be corrected at any time, but the
 * correction must have the same basis.
 */
const isInTime: PurchaseRule<Declaration> = (purchase, command, known) => {
  const corrects = correctedId(command.data);
  if (corrects !== undefined && !purchase.baselines.has(corrects)) return noSuch('baseline', 'corrects');
  if (purchase.knownPrice) return hasNoWaitingPrice(purchase) ?? shopPriceRefusal(command.data);
  const verifiedBaseline = purchase.baselines.get(findVerifiedBaselineId(purchase, corrects) ?? '');
  if (!verifiedBaseline) return isUnderway(purchase, command, known) ?? noOfferYet(purchase, command, known);
  return verifiedBaseline.basis === command.data.basis
    ? undefined
    : inputRefusal('basis', 'must be that of the corrected baseline');
};

/** A purchase at a known price has one baseline. It can be added or proven later. */
const shopPriceRefusal = ({ basis }: Declaration) =>
  isMemberBasis(basis) ? inputRefusal('basis', 'must have one price for all members at a known price') : undefined;

function describeLateBaseline(purchase: Purchase, { basis, evidence, quotedAt }: Declaration, now: Instant) {
  const papers = { comparisonEvidence: evidence, comparedAt: quotedAt };
  return {
    basis: basis === 'STANDALONE' ? judgeBasis(purchase, papers, now) : basis,
    isAfterOffer: true as const,
    ...ifSet({ corrects: findVerifiedBaseline(purchase) }),
  };
}

/** Prices change, so a reliable comparison needs a price from the time of the purchase. */
const isRecentEnough: PurchaseRule<Declaration> = ({ openedAt, knownPrice }, { data: { basis, quotedAt } }) => {
  // At a known price, an older price counts as an estimate.
  if (knownPrice) return undefined;
  const maximumAgeInDays = oldestDays[basis];
  return maximumAgeInDays === undefined || quotedAt >= daysBefore(openedAt, maximumAgeInDays)
    ? undefined
    : refusal('BASELINE_TOO_OLD', { basis, days: maximumAgeInDays });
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
  return findFirstRefusal(memberPrices, ({ enterpriseId, unitPrice }, index) => {
    if (namedEnterprises.has(enterpriseId)) return refusal('NAMED_TWICE', { field: `memberPrices.${index}` });
    namedEnterprises.add(enterpriseId);
    return currencyRefusal(purchase, unitPrice, `memberPrices.${index}.unitPrice`);
  });
}

export const DeclareBaseline = purchaseCommand({
  type: 'DeclareBaseline',
  description:
    'A coordinator or a cluster development agent declares what members would pay alone, before the first offer is recorded. It replaces a baseline of the same basis that still waits. A verified one can be corrected at any time, and a correction after an offer is marked. It takes two people.',
  fields: declaration,
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [isNotCalledOff, isInTime, isQuotedAlready, isRecentEnough, hasThePricesOfItsBasis],
  allowedWhenClosed: true,
  decide: ({ id, now, data: { corrects: namedId, ...data } }, purchase) => {
    const corrects = findVerifiedBaselineId(purchase, namedId);
    const afterOfferField = !purchase.offers.isEmpty() && { isAfterOffer: true as const };
    const correction = purchase.knownPrice
      ? describeLateBaseline(purchase, data, now)
      : corrects !== undefined && { corrects, ...afterOfferField };
    return accept<BulkPurchaseEvent>(...replacedEvents(purchase, data.basis, namedId), {
      type: 'BaselineDeclared',
      data: { baselineId: newBaselineId(id), ...data, ...correction },
    });
  },
});

/**
 * Builds the events that reject the unverified baselines which a new declaration replaces. These are the baseline that
 * the declaration names in `corrects`, and any baseline with the same basis.
 */
const replacedEvents = (
  { purchaseId, baselines, knownPrice }: Purchase,
  newBasis: string,
  namedId?: string,
): BulkPurchaseEvent[] =>
  [...baselines]
    .filter(([id, { status, basis }]) => status === 'DECLARED' && (id === namedId || basis === newBasis || knownPrice))
    .map(([baselineId]) => ({ type: 'BaselineRejected', data: { purchaseId, baselineId, reason: replacedReason } }));

/** Once there is an offer, only a correction that waits can be verified. */
const isOpenToDecision: PurchaseRule<{ readonly baselineId: string }> = (purchase, command, known) => {
  const isCorrection = purchase.baselines.get(command.data.baselineId)?.corrects !== undefined;
  if (isCorrection || purchase.knownPrice)
    return isNotCalledOff(purchase, command, known) ?? hasNoWaitingPrice(purchase);
  return isUnderway(purchase, command, known) ?? noOfferYet(purchase, command, known);
};

const oneBaseline = { baselineId: described(idSchema, 'The baseline.') };

/** Savings are stored by basis. Two baselines with the same basis would give two different savings. */
const isTheOnlyOneOfItsBasis: PurchaseRule<{ readonly baselineId: string }> = ({ baselines }, { data }) => {
  const { basis, corrects } = getOrThrow(baselines, data.baselineId);
  const isBasisTaken = baselines.some(
    (baseline, id) => id !== corrects && baseline.status === 'VERIFIED' && baseline.basis === basis,
  );
  return isBasisTaken ? refusal('BASIS_TAKEN', { basis }) : undefined;
};

export const VerifyBaseline = purchaseCommand({
  type: 'VerifyBaseline',
  description:
    'A verifier who did not declare the baseline confirms that the evidence supports it. This fixes the baseline, and offers can be recorded. It takes two people.',
  isStep: true,
  fields: oneBaseline,
  allowed: [requiresRole('VERIFIER')],
  allowedWhenClosed: true,
  rules: [
    isOpenToDecision,
    isDeclaredByAnother(({ status }: Baseline) => status === 'VERIFIED'),
    isTheOnlyOneOfItsBasis,
  ],
  decide: ({ data }, { baselines }) => {
    const { basis, corrects } = getOrThrow(baselines, data.baselineId);
    return accept({ type: 'BaselineVerified', data: { ...data, basis, ...ifSet({ corrects }) } });
  },
});

/** An unverified baseline can always be rejected. A verified baseline can be rejected until an offer is recorded. */
const canBeRejected: PurchaseRule<{ readonly baselineId: string }> = (purchase, command, known) => {
  const isWaiting = purchase.baselines.get(command.data.baselineId)?.status === 'DECLARED';
  const tooLateRefusal = isWaiting ? undefined : noOfferYet(purchase, command, known);
  // The argument tells the rule which baselines to refuse as verified already. Here it refuses none, since a
  // verification can be withdrawn.
  const isDeclaredByAnotherPerson = isDeclaredByAnother(() => false);
  return tooLateRefusal ?? isDeclaredByAnotherPerson(purchase, command, known);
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
  rules: [isNotCalledOff, canBeRejected],
  allowedWhenClosed: true,
  decide: recordAs('BaselineRejected'),
});
