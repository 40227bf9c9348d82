// The rules that an association sets for itself, such as limits, fees and periods.
import { Type, type Static } from '@sinclair/typebox';
import { ifSet, money, named, optional, described, enumSchema, type Currency, type Refusal } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
import {
  amountSchema,
  dayCountSchema,
  integerBetween,
  objectSchema,
  positiveIntegerSchema,
  shareSchema,
  type FieldValues,
} from '../../framework/schemas';

export const disclosureSchema = enumSchema('Disclosure', 'What members see of each other.', {
  BANDED: 'Only how full the pool is, in coarse steps.',
  OPEN: 'The list with every member’s quantity.',
});

export type Disclosure = Static<typeof disclosureSchema>;

/**
 * A joint action keeps a copy of the rule on disclosure from the time when members were asked to take part. So a later
 * change of the rule can't reveal more about a member than the member agreed to.
 */
export const frozenDisclosure = described(
  disclosureSchema,
  'What members see of each other in this joint action. Later changes of the association’s rules don’t affect it.',
);

/** A purchase keeps a copy of the fee from the time when members were asked to take part. */
export const frozenFee = optional(
  shareSchema,
  'The association’s fee on this purchase, which goes into its reserve: "0.01" is 1 %. Members’ prices include it.',
);

/** The rules as a flat list, as people enter them. The log stores some of them in groups. */
export const statedRulesSchema = named(
  'AssociationRules',
  'All rules that an association sets for itself.',
  objectSchema({
    directAwardLimit: described(
      amountSchema,
      'Up to this estimated value, one approval besides the proposer is enough for an award, regardless of `awardApprovals`.',
    ),
    awardApprovals: described(integerBetween(1, 20), 'How many people besides the proposer have to approve an award.'),
    sealedBidsAbove: optional(
      amountSchema,
      'Above this total, a purchase needs sealed bids of invited suppliers. Zero means that no purchase needs them.',
    ),
    invoiceTolerance: described(
      shareSchema,
      'The share by which an invoice may exceed the accepted quantity at the awarded price without a second person’s approval.',
    ),
    costLimit: described(
      amountSchema,
      'Up to this amount, one person alone can record a cost of a shared asset or a joint sale. Above it, another person has to approve.',
    ),
    purchaseFee: optional(
      shareSchema,
      'The fee that members pay the association on bulk purchases, into its reserve: "0.01" is 1 %. It is fixed when a purchase is opened. Leave it out, or give "0", for no fee.',
    ),
    salesTax: optional(
      shareSchema,
      'The tax rate that the association adds to what it resells, such as "0.18", if it is registered for tax. It then gets back the tax that suppliers charge. Leave it out, or give "0", if it is not registered: suppliers’ tax is then a cost.',
    ),
    paymentDueDays: described(dayCountSchema, 'Days from a charge to its due date.'),
    graceDays: described(
      dayCountSchema,
      'The grace period: days from the due date until an unpaid debt counts as missed.',
    ),
    smallDifferenceLimit: optional(
      amountSchema,
      'A payment that is too low or too high by up to this amount settles its bill, if the difference is 1 % of the bill at most. Leave it out, or give zero, to let no difference go.',
    ),
    disclosure: disclosureSchema,
    networkNames: optional(
      enumSchema('NetworkNames', 'Who sees the names of members in the picture of who acted together.', {
        BOOKKEEPERS: 'Coordinators and treasurers.',
        AGENTS_TOO: 'The development agents of the cluster too.',
      }),
      'Who sees the names in a cluster’s network. Absent for BOOKKEEPERS.',
    ),
    membersMayStart: optional(
      Type.Boolean(),
      'Whether members may suggest joint actions and split their receipts. Absent for no.',
    ),
    splitsAtOnce: optional(
      Type.Boolean(),
      'Whether the others see a member’s split at once. Officers then check it later, before it counts. Absent for no.',
    ),
    paymentReference: described(
      amountSchema,
      'Deprecated, and without effect: reliability compares a member’s payments with its own usual amount.',
    ),
    reliabilityHalfLifeDays: described(
      integerBetween(1, 36_500),
      'The age in days at which a month counts half in reliability.',
    ),
    reliabilityMinimumObservations: described(
      integerBetween(1, 1000),
      'The number of observed obligations, such as bills, from which a member’s reliability is published.',
    ),
    reliabilityMinimumMonths: optional(
      integerBetween(1, 120),
      'The number of different months in which they must have been due. Absent for 1. A new association that states neither minimum gets 3.',
    ),
    financialYearStartMonth: optional(
      integerBetween(1, 12),
      'The month in which the financial year begins, also in the books of consortia. Absent for 1, January. After a change, the first open year is shorter.',
    ),
    minimumMembershipShare: described(
      shareSchema,
      'An enterprise counts as a member of a period if it was one on at least this share of the days, from 0 to 1.',
    ),
  }),
);
export type StatedRules = Static<typeof statedRulesSchema>;

/** Rules to change. Those that are left out stay unchanged. */
export const someRulesSchema = Type.Partial(statedRulesSchema);
export type SomeRules = Static<typeof someRulesSchema>;

const {
  reliabilityHalfLifeDays,
  reliabilityMinimumObservations,
  reliabilityMinimumMonths,
  minimumMembershipShare,
  ...ungroupedRules
} = statedRulesSchema.properties;

/** The rules of an association. A change makes a new version, and earlier decisions keep the version that they used. */
const ruleSettingsSchemaFields = {
  ...ungroupedRules,
  reliability: objectSchema({
    halfLifeDays: reliabilityHalfLifeDays,
    minimumObservations: reliabilityMinimumObservations,
    minimumMonths: reliabilityMinimumMonths,
  }),
  participation: objectSchema({ minimumMembershipShare }),
};

export const rulesSchema = objectSchema({ version: positiveIntegerSchema, ...ruleSettingsSchemaFields });

export type RuleSettings = FieldValues<typeof ruleSettingsSchemaFields>;
export type AssociationRules = Static<typeof rulesSchema>;

/** Converts rules that somebody entered to the groups that the log stores. */
const toRuleSettings = ({
  reliabilityHalfLifeDays: halfLifeDays,
  reliabilityMinimumObservations: minimumObservations,
  reliabilityMinimumMonths: minimumMonths,
  minimumMembershipShare,
  ...ungroupedRules
}: StatedRules): RuleSettings => ({
  ...ungroupedRules,
  reliability: { halfLifeDays, minimumObservations, ...ifSet({ minimumMonths }) },
  participation: { minimumMembershipShare },
});

/** Converts the grouped rules of the log back to a flat list. */
export const flattenRuleSettings = ({ reliability, participation, ...ungroupedRules }: RuleSettings): StatedRules => ({
  ...ungroupedRules,
  reliabilityHalfLifeDays: reliability.halfLifeDays,
  reliabilityMinimumObservations: reliability.minimumObservations,
  ...ifSet({ reliabilityMinimumMonths: reliability.minimumMonths }),
  minimumMembershipShare: participation.minimumMembershipShare,
});

/** The rules of a new association: two people for every award, quantities shown in bands, and 30 days to pay. */
export const defaultRules = (currency: Currency): RuleSettings => ({
  directAwardLimit: money(0, currency),
  awardApprovals: 1,
  invoiceTolerance: '0.02',
  costLimit: money(100_000, currency),
  paymentDueDays: 30,
  graceDays: 30,
  disclosure: 'BANDED',
  paymentReference: money(100_000, currency),
  reliability: { halfLifeDays: 365, minimumObservations: 3 },
  participation: { minimumMembershipShare: '0.5' },
});

export const withRules = (rules: RuleSettings, changes: SomeRules): RuleSettings =>
  toRuleSettings({ ...flattenRuleSettings(rules), ...changes });

/**
 * The default rules with the founder's changes. Reliability needs three months by default, unless the founder states a
 * minimum of observations.
 */
export const foundingRules = (currency: Currency, changes: SomeRules = {}): RuleSettings =>
  withRules(defaultRules(currency), {
    ...(!changes.reliabilityMinimumObservations && { reliabilityMinimumMonths: 3 }),
    ...changes,
  });

/** The refusal if a rule names an amount in another currency than the association's. */
export function foreignCurrencyInRulesRefusal(
  rules: SomeRules,
  currency: Currency,
  fieldPrefix = '',
): Refusal | undefined {
  const amountFields = [
    'directAwardLimit',
    'sealedBidsAbove',
    'costLimit',
    'paymentReference',
    'smallDifferenceLimit',
  ] as const;
  const field = amountFields.find((name) => {
    const statedCurrency = rules[name]?.currency;
    return statedCurrency !== undefined && statedCurrency !== currency;
  });
  return field && refusal('CURRENCY_MISMATCH', { currency, field: `${fieldPrefix}${field}` });
}
