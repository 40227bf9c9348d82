// The set-up of an asset is its value, its tariff and a hire rate. They are entered together, and approved once.
import { omit, pick } from 'es-toolkit';
import { named, optional, type Instant, type JsonObject } from '@jointly/kernel';
import { objectSchema, reasonSchema, type FieldValues } from '../../../framework/schemas';
import { isRecentPrice } from '../../../joint-action/proof-of-saving';
import { evidenceSchema } from '../../../parts/evidence';
import { acquisitionFields, AssetCommissioned, hireBaselineFields } from '../events';
import { tariffTermsSchema } from '../events/schemas';
import type { Asset } from '../state/asset';
import { describePostings, purchaseFields } from './acquisition';
import { withoutIdlePrice } from './proposed-bills';

const acquisitionSchema = named(
  'SetUpAcquisition',
  'What an asset cost, and when.',
  objectSchema({ ...purchaseFields, acquiredAt: acquisitionFields.acquiredAt }),
);

const tariffSchema = named(
  'SetUpTariff',
  'The first price of using an asset.',
  objectSchema(omit(tariffTermsSchema.properties, ['startsAt'])),
);

const hireRateSchema = named(
  'SetUpHireRate',
  'What hiring such an asset costs elsewhere.',
  objectSchema({
    per: hireBaselineFields.per,
    rate: hireBaselineFields.rate,
    includedTaxRate: hireBaselineFields.includedTaxRate,
    quotedAt: hireBaselineFields.quotedAt,
    source: optional(reasonSchema, 'Who quoted it, or where it is published.'),
  }),
);

export const setUpFields = {
  acquisition: optional(acquisitionSchema, 'Its value, as in `recordAcquisition`. It needs a `tariff`.'),
  tariff: optional(tariffSchema, 'The price of use from the approval on.'),
  hireRate: optional(hireRateSchema, 'The price that uses are compared with. Without one, they show no saving.'),
  evidence: optional(evidenceSchema, 'The invoice or the contract of the `acquisition`.'),
  comparisonEvidence: optional(
    evidenceSchema,
    'The quote for the `hireRate`. Savings are soft without it, or if it is over 30 days old at the approval.',
  ),
  reading: AssetCommissioned.schema.properties.reading,
};
export type SetUp = FieldValues<typeof setUpFields>;

export const hasSetUp = ({ acquisition, tariff, hireRate }: SetUp): boolean =>
  Boolean(acquisition ?? tariff ?? hireRate);

/** The hire rate needs a recent paper of its own. The tariff needs none, since the association sets it. */
export function isHireRateProven({ timeZone }: Asset, setUp: SetUp, now: Instant): boolean {
  const { hireRate, evidence, comparisonEvidence } = setUp;
  if (!hireRate || !comparisonEvidence || comparisonEvidence.sha256 === evidence?.sha256) return false;
  return isRecentPrice(hireRate.quotedAt, now, timeZone);
}

/** Returns what the approver is shown beside the input: the postings, the proof, and the rules that members get. */
export function describeSetUp(asset: Asset, input: JsonObject, now: Instant) {
  const setUp = input as SetUp;
  const { acquisition, tariff, hireRate } = setUp;
  const { isBilledAsBooked = false, isInvoicedMonthly = false, pieces, ...rules } = asset.rules;
  return {
    tariff: tariff && { ...tariff, ...withoutIdlePrice(asset, tariff) },
    isHard: hireRate && isHireRateProven(asset, setUp, now),
    ...(acquisition && describePostings(asset, acquisition)),
    ...pick(asset, ['owner', 'meterUnit']),
    pieces,
    isBilledAsBooked,
    isInvoicedMonthly,
    firstRules: {
      ...rules,
      openingHours: rules.openingHours.map(({ weekday, start, end }) => ({ weekday, start, end })),
    },
  };
}
