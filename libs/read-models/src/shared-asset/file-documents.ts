// The details of an asset that lists do not need.
import { Type } from '@sinclair/typebox';
import {
  damageFields,
  enterpriseIdSchema,
  hireBaselineFields,
  idSchema,
  instantSchema,
  shareCountSchema,
  tariffTermsSchema,
  type Opening,
} from '@jointly/domain';
import { perEnterprise, managersOnly, nullable, described, type Instant, optional } from '@jointly/kernel';
import { id, sealedText, defineDocument, type DocumentOf } from '../document';

const tariff = defineDocument('Tariff', 'What use costs from a moment on.', { id, ...tariffTermsSchema.properties });

const hireBaseline = defineDocument('HireBaseline', 'A price that use is compared with.', {
  id,
  ...hireBaselineFields,
  corrects: optional(idSchema, 'The wrong rate that it replaces once it is verified. Null if it corrects none.'),
  isReplaced: described(Type.Boolean(), 'Whether a verified correction has taken its place.'),
  isCorrectedAfterUse: described(Type.Boolean(), 'Whether it replaces a rate with which uses had been compared.'),
  declaredById: described(idSchema, 'The person who declared it.'),
  verifiedById: nullable(idSchema, 'The person who verified it.'),
  verifiedAt: nullable(instantSchema, 'When it was verified. It applies to uses handed over from then on.'),
});

const holding = defineDocument('ShareHolding', 'The ownership shares of one holder.', {
  enterpriseId: enterpriseIdSchema,
  shares: described(shareCountSchema, 'The number of whole shares that it holds.'),
});

const damage = defineDocument('DamageReport', 'The asset was found damaged.', {
  id,
  ...damageFields,
  at: described(instantSchema, 'When the damage became known to the association.'),
  reportedById: described(idSchema, 'The person who reported it.'),
});

/**
 * Fields marked `perEnterprise` show a viewer only its own enterprises' entries, unless it may see all. Fields marked
 * `managersOnly` are only for people who manage the asset or keep its accounts.
 */
export const assetFileShape = defineDocument('SharedAsset', 'What is on file about an asset.', {
  tariffs: described(Type.Array(tariff), 'All tariffs by their start, including future ones.'),
  hireBaselines: described(Type.Array(hireBaseline), 'The prices that use is compared with.'),
  shares: perEnterprise(Type.Array(holding), 'The shareholders.'),
  damages: managersOnly(Type.Array(damage), 'What was reported, the latest last.'),
  retirementReason: nullable(sealedText, 'Why it is no longer shared. Null while it is shared, or if it was erased.'),
});

export interface AssetDetails extends DocumentOf<typeof assetFileShape> {
  readonly id: string;
  readonly title: string;
  readonly registeredAt: Instant;
  readonly retiredAt: Instant | null;
  /** The number of the event that registered it. */
  readonly since: number;
  /** Whether members or others were asked to fund it. */
  readonly isFunded: boolean;
  /** The opening hours and the number of pieces, each with the time from which they applied. */
  readonly openings: readonly {
    readonly from: Instant;
    readonly hours: readonly Opening[];
    readonly canBeKeptOvernight?: true;
    readonly pieces?: number;
  }[];
  /**
   * The length of the longest booking in milliseconds. A search for bookings in a period has to begin this much
   * earlier.
   */
  readonly longestBooking: number;
}
