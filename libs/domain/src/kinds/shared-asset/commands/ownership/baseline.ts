// A baseline is a rate that the use of a shared asset is compared with, to measure what members save. Its `basis` is
// either the price of hiring such an asset or the cost of owning one alone. One person declares a baseline, and it
// applies once another person has verified it.
import { accept, described, ifSet, optional, orThrow, type Refusal } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { evidenceSchema, type Evidence } from '../../../../parts/evidence';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { unitPriceSchema, type UnitPrice } from '../../../../framework/price';
import { idSchema, reasonSchema } from '../../../../framework/schemas';
import { ownershipRate, findWrongRate } from '../../rules/baseline';
import { HireBaselineDeclared, type SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { isShared, type AssetRule } from '../../rules/asset';
import { isNoDelegate } from '../../../../joint-action/another-person';
import type { OwnershipCost } from '../../events/schemas';
import type { HireBaseline } from '../../state/asset';
import { assetCommand } from '../asset-command';
import type { HireBasis } from '../../events/enums';
import { moneyRefusal } from '../../../../joint-action/amounts';
import { isDeclaredByAnother, isQuotedAlready, newBaselineId } from '../../../../joint-action/baseline';
import { noSuch } from '../../../../framework/refusals';
import { comparedAgainEvents } from '../../rules/comparing-again';
import { stateAfter } from '../../rules/freeing';
import { systemOnly } from '../../../../framework/system-only';

const { basis, per, includedTaxRate, ownership, quotedAt, corrects } = HireBaselineDeclared.schema.properties;
interface BaselineInput {
  readonly basis: HireBasis;
  readonly per: HireBaseline['per'];
  readonly rate?: UnitPrice;
  readonly ownership?: OwnershipCost;
  readonly evidence?: Evidence;
}

export const hasMeterForRate: AssetRule<Pick<BaselineInput, 'per'>> = ({ meterUnit }, { data }) =>
  data.per === 'METER' && meterUnit === undefined ? refusal('NO_METER', { field: 'per' }) : undefined;

/**
 * A comparison with owning needs the costs of ownership and no rate. A comparison with hiring needs a rate with
 * evidence, and no costs of ownership.
 */
const hasFiguresForBasis: AssetRule<BaselineInput> = (_asset, { data: { basis, rate, ownership, evidence } }) => {
  if (basis === 'OWN_OWNERSHIP') {
    if (ownership && !rate) return ownershipRefusal(ownership);
    return refusal('WRONG_BASELINE', { basis, figures: 'what owning one alone would cost', field: 'ownership' });
  }
  if (!rate || ownership) return refusal('WRONG_BASELINE', { basis, figures: 'one price by the unit', field: 'rate' });
  return evidence ? undefined : refusal('EVIDENCE_NEEDED');
};

function ownershipRefusal({ annualUnits, price, salvage }: OwnershipCost): Refusal | undefined {
  if (annualUnits === '0') return refusal('QUANTITY_NOT_POSITIVE', { field: 'ownership.annualUnits' });
  return salvage.minor <= price.minor ? undefined : refusal('SALVAGE_ABOVE_PRICE', { field: 'ownership.salvage' });
}

/**
 * All figures must be valid amounts, and so must the rate that is calculated from them. If only the rate is too high,
 * the units of use in a year are too few.
 */
const isValidAmount: AssetRule<BaselineInput> = (asset, { data: { rate, ownership } }) => {
  const hireRateRefusal = moneyRefusal(asset, rate, 'rate');
  if (hireRateRefusal) return hireRateRefusal;
  if (!ownership) return undefined;
  const { price, salvage, fixedPerYear, variablePerUnit } = ownership;
  const figures = { price, salvage, fixedPerYear, variablePerUnit };
  const figureRefusal = findFirstRefusal(Object.entries(figures), ([name, figure]) =>
    moneyRefusal(asset, figure, `ownership.${name}`),
  );
  if (figureRefusal) return figureRefusal;
  const calculatedRate = costPerUnit({ ownership });
  return moneyRefusal(asset, calculatedRate, 'ownership.annualUnits');
};

/** Returns the declared hire rate, or else the rate that follows from the costs of owning such an asset. */
function costPerUnit({ rate, ownership }: Pick<BaselineInput, 'rate' | 'ownership'>): UnitPrice {
  if (rate) return rate;
  const ownershipCost = orThrow(ownership, 'the costs of owning the asset');
  return { amount: ownershipRate(ownershipCost).toFixed(), currency: ownershipCost.price.currency };
}

const correctsVerifiedRate: AssetRule<BaselineInput & { readonly corrects?: string }> = ({ baselines }, { data }) => {
  if (data.corrects === undefined) return undefined;
  const wrongRate = baselines.get(data.corrects);
  return wrongRate?.verifiedAt && wrongRate.basis === data.basis ? undefined : noSuch('baseline', 'corrects');
};

/** A retired asset gets no new rate, but its rates can still be corrected. */
const isSharedOrCorrection: AssetRule<{ readonly corrects?: string }> = (asset, command, known) =>
  command.data.corrects === undefined ? isShared(asset, command, known) : undefined;

const verifiesForSharedOrCorrection: AssetRule<{ readonly baselineId: string }> = (asset, command, known) =>
  asset.baselines.get(command.data.baselineId)?.correctsFrom === undefined
    ? isShared(asset, command, known)
    : undefined;

export const DeclareHireBaseline = assetCommand({
  type: 'DeclareHireBaseline',
  description:
    'A coordinator or a cluster development agent declares the price that use is compared with, before the asset is handed over. It replaces one of the same basis that still waits. A verified one can be corrected, also after the asset is retired. It takes two people.',
  fields: {
    basis,
    per,
    rate: optional(unitPriceSchema, 'The rate without tax, if it is a hire rate.'),
    includedTaxRate,
    ownership,
    source: described(reasonSchema, 'Who quoted it, or where it is published.'),
    quotedAt,
    corrects,
    evidence: optional(evidenceSchema, 'The quote or price list. Required for a hire rate.'),
  },
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  allowedWhenClosed: true,
  rules: [
    isSharedOrCorrection,
    hasMeterForRate,
    isQuotedAlready,
    hasFiguresForBasis,
    isValidAmount,
    correctsVerifiedRate,
  ],
  decide: ({ id, actor, data }, { assetId, baselines }) => {
    const replacedBaselines = baselines.filter(({ verifiedAt, basis }) => !verifiedAt && basis === data.basis);
    const declaration = { ...data, rate: costPerUnit(data), baselineId: newBaselineId(id), declaredBy: actor };
    const replacedIds = [...replacedBaselines.keys()];
    const rejections = replacedIds.map((baselineId): SharedAssetEvent => ({
      type: 'HireBaselineRejected',
      data: { assetId, baselineId },
    }));
    return accept<SharedAssetEvent>(...rejections, { type: 'HireBaselineDeclared', data: declaration });
  },
});

/**
 * Verifies a declared baseline, which then applies in place of any earlier one with the same basis. If it corrects a
 * wrong rate, the uses under that rate are compared again.
 */
export const VerifyHireBaseline = assetCommand({
  type: 'VerifyHireBaseline',
  description:
    'A verifier who did not declare a rate of comparison confirms that the evidence supports it. It applies to uses handed over from now on. A correction also applies to the uses that can still be corrected. It takes two people.',
  isStep: true,
  fields: { baselineId: described(idSchema, 'The rate of comparison.') },
  allowed: [requiresRole('VERIFIER')],
  allowedWhenClosed: true,
  rules: [
    verifiesForSharedOrCorrection,
    isNoDelegate,
    isDeclaredByAnother(({ verifiedAt }: HireBaseline) => verifiedAt !== undefined),
  ],
  decide: ({ now, data }, asset) => {
    const rate = getOrThrow(asset.baselines, data.baselineId);
    const wrongRate = findWrongRate(asset, rate);
    const correction = ifSet({ replaces: wrongRate?.baselineId, isAfterUse: wrongRate?.isCompared });
    const event: SharedAssetEvent = {
      type: 'HireBaselineVerified',
      data: { ...data, basis: rate.basis, ...correction },
    };
    if (!wrongRate) return accept(event);
    // If the uses don't fit into one append, the last event makes a process send `ContinueComparingUses`.
    return accept(event, ...comparedAgainEvents(stateAfter(asset, [event], now), data, now));
  },
});

export const ContinueComparingUses = assetCommand({
  type: 'ContinueComparingUses',
  description: 'The system compares the next uses with a corrected rate, since they did not all fit into one append.',
  fields: { baselineId: idSchema, afterBookingId: idSchema },
  lookups: () => ({}),
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ now, data }, asset) => accept(...comparedAgainEvents(asset, data, now)),
});
