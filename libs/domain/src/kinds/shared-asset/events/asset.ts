// Events about the asset itself: its registration, acquisition, tariffs and baselines.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, moneySchema, optional, partId, personal, described } from '@jointly/kernel';
import { evidenceAbout } from '../../../parts/evidence';
import { frozenDisclosure } from '../../../party-states/association/rules';
import { unitPriceSchema } from '../../../framework/price';
import {
  actionFields,
  amountSchema,
  currencySchema,
  idSchema,
  instantSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  objectSchema,
  shareSchema,
  textSchema,
  suggestionField,
} from '../../../framework/schemas';
import {
  accessRulesSchema,
  lifeYearsSchema,
  ownerSchema,
  ownershipCostSchema,
  readingSchema,
  rulesVersionSchema,
  shareCapitalSchema,
  tariffTermsSchema,
} from './schemas';
import { assetKindSchema, hireBasisSchema, hireUnitSchema } from './enums';

const custodians = described(
  Type.Array(personIdSchema, { minItems: 1, maxItems: 50, uniqueItems: true }),
  'The people who hand it over and take it back.',
);

/** What a coordinator enters about an asset. The read model has the same fields. */
export const proposedFields = {
  ...actionFields,
  kind: assetKindSchema,
  meterUnit: optional(textSchema(20), 'The unit of its meter, such as h, kg or m. Absent if it has no meter.'),
  rules: described(accessRulesSchema, 'Its access rules.'),
};

/** The owner, the custodians and the ownership shares. The read model has them in another form. */
export const ownershipFields = {
  owner: ownerSchema,
  custodians,
  shareCapital: optional(shareCapitalSchema, 'Its ownership shares. Absent if it has none.'),
};

/** The fields that the event of the registration and the read model have in common. */
export const assetFields = {
  ...proposedFields,
  currency: described(currencySchema, 'The currency of all its amounts, ISO 4217.'),
  timeZone: described(textSchema(64), 'The IANA time zone of its opening hours, quotas, days and weeks.'),
  rulesVersion: described(rulesVersionSchema, 'The edition of its access rules. Each change raises the number.'),
};

export const AssetRegistered = defineEvent(
  'AssetRegistered',
  'A coordinator proposed to share equipment, a facility or a specialist’s time, with access rules.',
  {
    assetId: idSchema,
    ...assetFields,
    ...ownershipFields,
    ...suggestionField,
    disclosure: frozenDisclosure,
  },
);

/**
 * The fields of the registration that `CorrectAssetDetails` can change. The other fields have commands of their own.
 */
export const detailFields = {
  kind: proposedFields.kind,
  meterUnit: proposedFields.meterUnit,
  owner: ownershipFields.owner,
  shareCapital: ownershipFields.shareCapital,
};

export const AssetDetailsCorrected = defineEvent(
  'AssetDetailsCorrected',
  'The kind of an asset, the unit of its meter, its owner or its ownership shares were corrected. These replace all four.',
  { assetId: idSchema, ...detailFields },
);

export const AccessRulesChanged = defineEvent(
  'AccessRulesChanged',
  'The access rules were replaced. Existing bookings keep the rules under which they were made.',
  { assetId: idSchema, rules: accessRulesSchema, rulesVersion: rulesVersionSchema },
);

export const CustodiansNamed = defineEvent(
  'CustodiansNamed',
  'The people who hand the asset over and take it back were changed.',
  { assetId: idSchema, custodians },
);

export const acquisitionFields = {
  acquiredAt: described(instantSchema, 'The date of the purchase, as an officer recorded it.'),
  price: described(
    amountSchema,
    'What the members that share it paid, without grants. Its depreciation is a cost. Zero for an asset that was lent or donated.',
  ),
  salvage: described(amountSchema, 'Its expected value at the end of its life.'),
  lifeYears: described(lifeYearsSchema, 'Its life in years, over which it is depreciated in a straight line.'),
  granted: optional(amountSchema, 'What grants paid, in addition to the price.'),
  supplierId: optional(idSchema, 'The supplier who is owed both. Null if none was named.'),
  donated: optional(amountSchema, 'The value that was given in kind, in addition to the price. Nobody is owed it.'),
  isAlreadyOwned: optional(
    Type.Boolean(),
    'Whether it was owned before it was registered. Nobody is then owed its price, and its remaining value adds to the reserves.',
  ),
};

const acquisitionSchema = objectSchema({
  assetId: idSchema,
  ...acquisitionFields,
  dueAt: optional(instantSchema),
  /** Set if an enterprise or an institution owns the asset. Its price is then not posted to the books. */
  isOthers: optionalFlag(),
  replaces: optional(
    objectSchema({ itemId: idSchema, amount: amountSchema, supplierId: optional(idSchema) }),
    'The account item of the wrong price that this corrects.',
  ),
  evidence: optional(evidenceAbout('assetId')),
});

/** The id of the account item for an asset's price. Each correction posts a new item. */
export const buildPriceItemId = ({ assetId, replaces }: Static<typeof acquisitionSchema>): string =>
  replaces ? partId('price', assetId, replaces.itemId) : `${assetId}_price`;

export const AcquisitionRecorded = defineEvent(
  'AcquisitionRecorded',
  'A coordinator recorded the acquisition of an asset whose price is above the association’s limit. It counts once another person has approved it.',
  acquisitionSchema.properties,
);

export const AssetPriceRejected = defineEvent(
  'AssetPriceRejected',
  'A price that waited for approval was rejected or withdrawn. An earlier price stays.',
  { assetId: idSchema },
);

const datedValueSchema = objectSchema({ amount: amountSchema, datedAt: instantSchema });

export const AssetAcquired = defineEvent(
  'AssetAcquired',
  'The asset was acquired: bought, lent or donated, with its price and depreciation. A later event of this type corrects an earlier one.',
  {
    ...acquisitionSchema.properties,
    isDepreciatedMonthly: optionalFlag(
      'Set if depreciation is posted after each calendar month, and not every 30 days.',
    ),
    replacesGift: optional(datedValueSchema, 'The donated value of the acquisition that this corrects.'),
    openingValue: optional(datedValueSchema, 'For an asset that was already owned: what is posted in place of a debt.'),
    replacesOpeningValue: optional(datedValueSchema, 'The opening value of the acquisition that this corrects.'),
  },
);

const writeDownSchema = objectSchema({
  month: described(textSchema(7), 'The month of its date in the asset’s time zone, such as 2026-11.'),
  datedAt: described(instantSchema, 'The accounting date.'),
  to: described(
    Type.Union([Type.Literal('cost'), Type.Literal('grant'), Type.Literal('opening')]),
    'The ledger account that bears it: `cost` for the price, `grant` for grants and gifts, and `opening` for wear before the sharing began.',
  ),
  minor: described(Type.Integer(), 'The lost value in minor units. Below zero, it corrects an earlier write-down.'),
});
export type WriteDown = Static<typeof writeDownSchema>;

export const AssetDepreciated = defineEvent(
  'AssetDepreciated',
  'Depreciation of the asset was recorded, for a period that passed or because it was retired. Below zero, it corrects earlier depreciation.',
  {
    assetId: idSchema,
    until: instantSchema,
    amount: described(moneySchema, 'The part that is a cost.'),
    writeDowns: optional(Type.Array(writeDownSchema), 'What is posted. If absent, `amount` is posted on this day.'),
  },
);

export const AssetCommissioned = defineEvent('AssetCommissioned', 'The asset was put into service and can be booked.', {
  assetId: idSchema,
  reading: optional(readingSchema, 'The meter reading. Required if it has a meter.'),
});

export const AssetRetired = defineEvent(
  'AssetRetired',
  'The asset was retired. Future bookings are displaced, and what is owed stays owed.',
  {
    assetId: idSchema,
    reason: personal(reasonSchema, 'assetId'),
    isCalledOff: optionalFlag('Set if the plan was given up before the asset was acquired.'),
    openFundingId: optional(idSchema, 'The funding that is called off with it.'),
  },
);

export const assetSaleFields = {
  salePrice: described(amountSchema, 'What the asset was sold for.'),
  buyerId: optional(
    idSchema,
    'The buyer who owes it, from the list of suppliers. Without one, the party BOOK owes it.',
  ),
};

export const AssetSold = defineEvent(
  'AssetSold',
  'A retired asset was sold. A later event of this type corrects the sale, or takes it back with a price of zero.',
  {
    assetId: idSchema,
    itemId: idSchema,
    ...assetSaleFields,
    datedAt: described(instantSchema, 'The accounting date, which is that of the retirement.'),
    dueAt: instantSchema,
    replaces: optional(
      objectSchema({ itemId: idSchema, buyerId: optional(idSchema) }),
      'The account item of the wrong sale that this corrects.',
    ),
    reason: personal(reasonSchema, 'assetId'),
  },
);

export const TariffSet = defineEvent(
  'TariffSet',
  'A coordinator set the price of use from a point in time on, for members and for others.',
  {
    assetId: idSchema,
    tariffId: idSchema,
    ...tariffTermsSchema.properties,
    /** The id of the wrong tariff that this one replaces, from the same start. New bills for its uses follow. */
    corrects: optional(idSchema),
  },
);

/**
 * A baseline is a price that use is compared with, to measure savings. Its declaration and the read model have these
 * fields in common.
 */
export const hireBaselineFields = {
  basis: hireBasisSchema,
  per: hireUnitSchema,
  rate: described(unitPriceSchema, 'What hiring elsewhere costs for one unit of use, without tax.'),
  includedTaxRate: optional(
    shareSchema,
    'The rate of suppliers’ tax that the tariff passes on to members. Uses are compared without it.',
  ),
  /** The source may name a person, so it is encrypted. It is kept as long as the asset, since it proves the saving. */
  source: described(
    personal(reasonSchema, 'assetId'),
    'Who quoted it, or where it is published. Null if it was erased.',
  ),
  quotedAt: described(instantSchema, 'The date of the rate, or of the figures that it is calculated from.'),
  evidence: optional(evidenceAbout('assetId'), 'The quote or list.'),
  isEstimate: optional(Type.Boolean(), 'Set if no recent quote proves the hire rate. Its savings are then soft.'),
};

export const HireBaselineDeclared = defineEvent(
  'HireBaselineDeclared',
  'A coordinator or a cluster development agent declared what a unit of use costs elsewhere, or would cost an owner of such an asset.',
  {
    assetId: idSchema,
    baselineId: idSchema,
    ...hireBaselineFields,
    ownership: optional(
      ownershipCostSchema,
      'The figures that the rate is calculated from, for a comparison with owning one alone.',
    ),
    corrects: optional(idSchema, 'The verified rate that was wrong. This one takes its place from the same time on.'),
    declaredBy: personIdSchema,
  },
);

export const HireBaselineRejected = defineEvent(
  'HireBaselineRejected',
  'A baseline that waited for a verifier was rejected, withdrawn or replaced. It never applied.',
  { assetId: idSchema, baselineId: idSchema },
);

export const HireBaselineVerified = defineEvent(
  'HireBaselineVerified',
  'A second person verified the baseline. It is fixed, and applies to uses handed over from now on.',
  {
    assetId: idSchema,
    baselineId: idSchema,
    basis: hireBasisSchema,
    replaces: optional(idSchema, 'The wrong rate. This one applies from the time when that one did.'),
    isAfterUse: optionalFlag('Set if uses had been compared with the wrong rate.'),
  },
);
