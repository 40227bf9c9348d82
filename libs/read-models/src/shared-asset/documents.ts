// What the read model of shared assets stores and the API shows: assets, meter readings, costs and income.
// `managersOnly` limits who may see a field.
import { Type } from '@sinclair/typebox';
import {
  acquisitionFields,
  assetFields,
  assetPhases,
  assetSaleFields,
  costFields,
  downtimeFields,
  frozenDisclosure,
  idSchema,
  instantSchema,
  maintenancePlanFields,
  ownerSchema,
  personIdSchema,
  readingSchema,
  shareCapitalSchema,
  type AccessRules,
} from '@jointly/domain';
import {
  described,
  enumSchema,
  managersOnly,
  named,
  nullable,
  optional,
  orThrow,
  type AssociationId,
  type Instant,
} from '@jointly/kernel';
import { bookId, id, sealedText, defineDocument, type DocumentOf, type ListedDocumentOf } from '../document';

const count = Type.Integer();

const acquisition = defineDocument('Acquisition', 'The price of an asset, and its depreciation.', acquisitionFields);

const shareCapital = defineDocument('ShareCapital', 'Ownership shares in an asset.', {
  ...shareCapitalSchema.properties,
  issued: described(count, 'The number of shares that have a holder.'),
});

const maintenancePlan = defineDocument('MaintenancePlan', 'When maintenance falls due, whichever comes first.', {
  ...maintenancePlanFields,
  lastReading: managersOnly(optional(readingSchema), 'The meter reading from which the interval counts.'),
  due: described(Type.Boolean(), 'Whether it is due. Nothing new can then be booked until it is scheduled or done.'),
});

export const assetShape = defineDocument(
  'SharedAsset',
  'Equipment, a facility or a specialist’s time that enterprises share.',
  {
    id,
    ...assetFields,
    phase: assetPhases,
    bookId,
    disclosure: frozenDisclosure,
    owner: named('AssetOwner', orThrow(ownerSchema.description, 'the description of an owner'), ownerSchema),
    custodianIds: described(Type.Array(personIdSchema), 'The people who hand it over and take it back.'),
    meter: managersOnly(nullable(readingSchema), 'Its latest meter reading, in `meterUnit`.'),
    acquisition: nullable(acquisition, 'Null until it is acquired.'),
    sale: nullable(
      defineDocument('AssetSale', 'The sale of a retired asset.', assetSaleFields),
      'Null unless it was sold.',
    ),
    shareCapital: nullable(shareCapital, 'Null if it has no ownership shares.'),
    commissionedAt: nullable(instantSchema, 'When it was put into service.'),
    retiredAt: nullable(instantSchema, 'When it was taken out of service for good. Null until then.'),
    downtime: nullable(
      defineDocument('Downtime', 'An asset is out of service.', {
        id,
        ...downtimeFields,
        isUnconfirmed: optional(Type.Boolean(), 'Set if only its user has reported it.'),
      }),
      'The present downtime.',
    ),
    dueBackAt: nullable(
      instantSchema,
      'When its present user has to return it, or the first of several. Null if nobody has it.',
    ),
    maintenancePlan: nullable(maintenancePlan, 'Null if none was made.'),
    lastMaintenanceId: managersOnly(nullable(idSchema), 'The record of maintenance that can be withdrawn.'),
    waiting: described(count, 'How many places on its waitlist are taken.'),
    registeredAt: described(instantSchema, 'When the asset was entered, which can be before it is in service.'),
  },
);

/** An asset as lists show it: what it is, by which rules it is shared, and its status. */
export interface AssetDocument extends ListedDocumentOf<typeof assetShape> {
  readonly association: AssociationId;
  readonly rules: AccessRules;
  /** The number and the time of the asset's last event. Its figures are computed at that point. */
  readonly sequence: number;
  readonly asOf: Instant;
}

const correction = defineDocument('ReadingCorrection', 'A reading was found wrong and replaced.', {
  was: described(readingSchema, 'The value before.'),
  correctedAt: described(instantSchema, 'When the value of the reading was replaced.'),
  correctedById: described(idSchema, 'The person who corrected it.'),
  reason: described(sealedText, 'What was wrong. Null if it was erased.'),
});

export const readingShape = defineDocument('MeterReading', 'What a meter showed.', {
  id,
  of: enumSchema('ReadingSource', 'The occasion of a meter reading.', {
    COMMISSIONING: 'When the asset was put into service.',
    HAND_OVER: 'At a hand-over.',
    RETURN: 'At a return.',
    READING: 'Between uses.',
  }),
  bookingId: nullable(idSchema, 'The booking that began or ended with it.'),
  at: described(instantSchema, 'When the meter showed this value.'),
  reading: described(readingSchema, 'The corrected value, in the asset’s meter unit.'),
  corrections: described(Type.Array(correction), 'The earliest first.'),
});

/** Fields of everything that belongs to an asset. The entries are in the order in which they appeared. */
interface OfAsset {
  readonly assetId: string;
  /** The number of the first event about it. */
  readonly since: number;
}
export interface ReadingDocument extends DocumentOf<typeof readingShape>, OfAsset {
  /** Set if its use was withdrawn. It is then not listed. */
  readonly isWithdrawn?: true;
}

export const costShape = defineDocument('AssetCost', 'A cost of keeping or running an asset.', {
  id,
  ...costFields,
  awaitsApproval: described(Type.Boolean(), 'It counts once another person has approved it.'),
  corrects: optional(idSchema, 'The wrong cost that it replaces. Null if it corrects none.'),
  voidedAt: nullable(instantSchema, 'When the cost was taken back. Null while it counts.'),
});
export interface CostDocument extends DocumentOf<typeof costShape>, OfAsset {}

/** The income or cost of an event, from which sums over a period are computed. Corrections may be negative. */
export interface LedgerRow {
  readonly asset: string;
  readonly at: Instant;
  readonly kind: 'USE' | 'FEE' | 'FIXED_COST' | 'VARIABLE_COST' | 'RUN_INCOME' | 'RUN_COST';
  readonly enterprise: string | null;
  /** 1 for income from a member, 0 for income from others, null for costs and for income from joint runs. */
  readonly member: number | null;
  /** The id of the booking, cost or run. */
  readonly reference: string;
  readonly minor: number;
  /** The billed units of the meter as a decimal. Negative if a corrected bill has fewer units. */
  readonly units: string | null;
}
