// A coordinator proposes a price list and terms as the next version of the supply agreement with a supplier. The first
// proposal for a supplier creates the agreement. A "price alone" is what a member would pay without the association.
// The "ceiling" is the most that the orders of any 365 days may cost.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  daysAfter,
  defineCommand,
  described,
  ifSet,
  inputRefusal,
  named,
  optional,
  type Policy,
  type Refusal,
} from '@jointly/kernel';
import {
  bookOwnerCanAct,
  isNotClusterAgent,
  requiresRole,
  supplierIsActive,
  getRules,
  type AssociationLookups,
  type SupplierLookups,
} from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { bookOfCommand, withSupplier } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, instantSchema, objectSchema, reasonSchema, supplierIdSchema } from '../../../framework/schemas';
import { priceListStream, supplyAgreementStream } from '../../../framework/streams';
import { moneyRefusal } from '../../../joint-action/amounts';
import { hasNoConflict } from '../../../joint-action/conflict';
import { evidenceSchema } from '../../../parts/evidence';
import { articlesOf, type PriceListLookups, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { weightOf } from '../rules/weighing';
import { supplyTermsSchema, type AgreementEvent, type SupplyTerms } from './events';
import { basisFields, withProvenList } from './proof';
import { agreementIdOf, type AgreementState } from './state';
import { agreementCodeSchema } from '../../../parts/round-code';

const proposalSchema = objectSchema({
  supplierId: supplierIdSchema,
  code: described(agreementCodeSchema, 'The agreement’s code. With MILL, its rounds are MILL-1, MILL-2 and so on.'),
  priceListId: described(idSchema, 'The supplier’s price list. The agreement and its rounds are in the list’s book.'),
  terms: supplyTermsSchema,
  replacesFee: optional(
    Type.Boolean(),
    'True if terms without a `fee` remove the supplier’s own fee. Otherwise they keep that of the newest version.',
  ),
  evidence: described(evidenceSchema, 'The supplier’s offer as it was received.'),
  pricesAlone: optional(
    named(
      'PricesAloneSource',
      'Where the prices alone of a list come from.',
      objectSchema({
        quotedAt: described(instantSchema, 'The date of the quote or shop price.'),
        evidence: described(evidenceSchema, 'The quote or the shop’s price list.'),
      }),
    ),
    'With evidence that is at most 30 days old, savings count as STANDALONE. Without it, prices alone that the present version proves stay STANDALONE. If there are none, savings count as BENCHMARK.',
  ),
  reason: optional(reasonSchema, 'Why this supplier is chosen. Required if the ceiling is above `sealedBidsAbove`.'),
});
type Input = Static<typeof proposalSchema>;
type Lookups = AssociationLookups & SupplierLookups & PriceListLookups;
type Rule = Policy<Input, AgreementState, Lookups>;

/** For an existing agreement, the proposer must have no interest in the supplier, and must use the same code. */
const fitsAgreement: Rule = (command, state, known) => {
  if (state.status === 'ABSENT') return undefined;
  const conflictRefusal = hasNoConflict(state, command, known);
  if (conflictRefusal) return conflictRefusal;
  return state.code === command.data.code ? undefined : refusal('AGREEMENT_CODE_FIXED', { code: state.code });
};

const listIsComplete: Rule = ({ data }, _state, { priceList: { state } }) => {
  if (state.status === 'ABSENT' || state.supplierId !== data.supplierId) return noSuch('price list', 'priceListId');
  return state.status === 'COMPLETE' ? undefined : refusal('PRICE_LIST_INCOMPLETE');
};

const mostDaysValid = 366;

const hasValidTerms: Rule = ({ data: { terms, pricesAlone }, now }, _state, { association }) => {
  if (terms.expiresAt <= now) return refusal('DEADLINE_PASSED', { field: 'terms.expiresAt' });
  if (terms.expiresAt > daysAfter(now, mostDaysValid)) return refusal('VALID_TOO_LONG');
  if (terms.ceiling.minor === 0) return refusal('AMOUNT_NOT_POSITIVE', { field: 'terms.ceiling' });
  if (pricesAlone && pricesAlone.quotedAt > now)
    return refusal('OCCURRED_IN_THE_FUTURE', { field: 'pricesAlone.quotedAt' });
  return findFirstRefusal(['freight', 'freeFrom', 'minimumOrder', 'ceiling', 'slipFrom'] as const, (name) =>
    moneyRefusal(requireExisting(association.state), terms[name], `terms.${name}`),
  );
};

/**
 * A ceiling above the limit for sealed bids needs a reason. Otherwise many small rounds could avoid sealed bids without
 * anybody noticing.
 */
const highCeilingHasReason: Rule = ({ data: { terms, reason } }, _state, { association }) => {
  const { sealedBidsAbove: limit } = getRules(association);
  const needsReason = limit && limit.minor > 0 && terms.ceiling.minor > limit.minor;
  return needsReason && reason === undefined ? refusal('CEILING_NEEDS_REASON', { limit }) : undefined;
};

/**
 * Refuses terms that share freight by weight if an article has no weight. Otherwise the articles that have a weight
 * would pay all the freight.
 */
export function weightRefusal(terms: SupplyTerms, articles: Articles): Refusal | undefined {
  const isSharedByWeight = terms.freightBy === 'WEIGHT' && terms.freight.minor > 0;
  if (!isSharedByWeight) return undefined;
  const withoutWeight = articles.filter((article) => weightOf(article) === undefined);
  const example = withoutWeight.first();
  return example && refusal('WEIGHT_MISSING', { name: example.name, count: withoutWeight.size });
}

const hasAllWeights: Rule = ({ data: { terms } }, _state, known) => weightRefusal(terms, articlesOf(known));

const takesNoFeeInConsortium: Rule = ({ data: { terms } }, _state, { owner }) =>
  owner && Number(terms.fee) > 0
    ? inputRefusal('terms.fee', 'must be left out in a consortium’s agreement')
    : undefined;

/** Builds the event that ends the version which waits for approval, if there is one. */
export function lapsedTermsEvents(state: AgreementState): AgreementEvent[] {
  if (state.status === 'ABSENT' || !state.proposed) return [];
  const { agreementId, supplierId, proposed } = state;
  return [{ type: 'SupplyTermsLapsed', data: { agreementId, supplierId, version: proposed.version } }];
}

function withKeptFee(terms: SupplyTerms, state: AgreementState): SupplyTerms {
  const newest = state.status === 'ABSENT' ? undefined : (state.proposed ?? state.approved);
  return { ...ifSet({ fee: newest?.terms.fee }), ...terms };
}

export const ProposeSupplyTerms = defineCommand<Input, AgreementState, Lookups, AgreementEvent>({
  type: 'ProposeSupplyTerms',
  description:
    'A coordinator proposes a price list and terms as the next version of the agreement with a supplier. Others approve it as they approve an award whose value is the ceiling. It takes two people.',
  stream: ({ association, data }) =>
    supplyAgreementStream(association, agreementIdOf(data.supplierId, bookOfCommand(data))),
  lookups: (command) => ({
    ...withSupplier(command),
    priceList: priceListStream(command.association, command.data.priceListId),
  }),
  lookupsOf: withProvenList,
  input: proposalSchema,
  policies: [
    requiresRole('COORDINATOR'),
    isNotClusterAgent,
    bookOwnerCanAct,
    supplierIsActive,
    fitsAgreement,
    listIsComplete,
    hasValidTerms,
    hasAllWeights,
    takesNoFeeInConsortium,
    highCeilingHasReason,
  ],
  decide: (command, state, known) => {
    const { replacesFee, ...data } = command.data;
    const { directAwardLimit, awardApprovals } = getRules(known.association);
    // One approval is enough in a consortium, since its members limit what each round may cost.
    const belongsToConsortium = known.owner !== undefined;
    const needsOneApproval = belongsToConsortium || data.terms.ceiling.minor <= directAwardLimit.minor;
    const version = {
      agreementId: agreementIdOf(data.supplierId, bookOfCommand(data)),
      version: state.status === 'ABSENT' ? 1 : state.versions + 1,
      terms: replacesFee ? data.terms : withKeptFee(data.terms, state),
      ...basisFields(command, state, known),
      approvalsNeeded: needsOneApproval ? 1 : awardApprovals,
    };
    return accept(...lapsedTermsEvents(state), { type: 'SupplyTermsProposed', data: { ...data, ...version } });
  },
});
