// Events about shares in an asset, and about its costs.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, described } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { shareCountSchema } from './schemas';
import { costCategorySchema } from './enums';
import { correctsField } from '../../../joint-action/cost';

const shares = described(shareCountSchema, 'The number of shares.');

export const ShareIssued = defineEvent('ShareIssued', 'An enterprise was given shares in the asset.', {
  assetId: idSchema,
  enterpriseId: described(enterpriseIdSchema, 'The enterprise, as the register lists it.'),
  shares,
});

export const ShareWithdrawn = defineEvent(
  'ShareWithdrawn',
  'Two people withdrew shares that were issued by mistake. They can be issued again.',
  ShareIssued.schema.properties,
);

export const ShareTransferred = defineEvent(
  'ShareTransferred',
  'Shares in the asset were transferred from one holder to another.',
  {
    assetId: idSchema,
    /** The enterprise that gave the shares, with its consent. */
    enterpriseId: enterpriseIdSchema,
    to: described(enterpriseIdSchema, 'The enterprise that receives them.'),
    shares,
    consent: consentSchema,
  },
);

/** The fields of a cost, when it is recorded, voided and shown. */
export const costFields = {
  category: described(costCategorySchema, 'The purpose of the cost.'),
  variable: described(Type.Boolean(), 'Whether it grows with use. Energy does, rent does not.'),
  amount: described(amountSchema, 'The sum of money, with the decimals of its currency.'),
  reclaimedTax: optional(amountSchema, 'The tax in `amount` that a registered association gets back. It is no cost.'),
  incurredAt: described(instantSchema, 'The date of the cost itself, which can be earlier than its recording.'),
  supplierId: optional(idSchema, 'The supplier who is owed it. Null if none was named.'),
};

const recordedCost = { assetId: idSchema, costId: idSchema, ...costFields, dueAt: optional(instantSchema) };
/** Set if the cost is above the limit for one person. It then counts only after another person has approved it. */
const awaitsApproval = optionalFlag();

export const AssetCostRecorded = defineEvent(
  'AssetCostRecorded',
  'A cost of keeping or running the asset was recorded.',
  {
    ...recordedCost,
    awaitsApproval,
    ...correctsField,
    evidence: optional(evidenceAbout('assetId')),
  },
);

export const AssetCostApproved = defineEvent(
  'AssetCostApproved',
  'Another person approved a cost that is above the association’s limit.',
  recordedCost,
);

export const AssetCostVoided = defineEvent('AssetCostVoided', 'A wrong cost was voided.', {
  /** The cost as it was recorded, so that it can be deducted again. */
  ...recordedCost,
  awaitsApproval,
  voidedBy: personIdSchema,
  replacedBy: optional(idSchema, 'The cost that corrects it.'),
  reason: personal(reasonSchema, 'voidedBy'),
});
