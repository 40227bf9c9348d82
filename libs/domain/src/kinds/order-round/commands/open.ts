// Opens an order round, changes its deadline or the time and place to collect its goods, and cancels it. In a round,
// members fill baskets from one supplier's price list, and the baskets become one order. The rounds of a supply
// agreement are numbered from 1.
import type { Static } from '@sinclair/typebox';
import { pick, pickBy } from 'es-toolkit';
import {
  accept,
  defineCommand,
  described,
  firstRefusal,
  ifSet,
  optional,
  orThrow,
  type Instant,
  type Policy,
  type Refusal,
  type StreamState,
} from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../../authority';
import { clusterExists, type ClusterLookups } from '../../../programme/lookups';
import { requireExisting } from '../../../framework/existing';
import { withCluster } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { instantSchema, nameSchema, objectSchema, reasonSchema } from '../../../framework/schemas';
import { orderRoundStream, supplyAgreementStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import type { SupplyTerms } from '../agreement/events';
import { roundIdOf, type AgreementLookups } from '../agreement/state';
import type { RoundEvent } from '../events';
import { collectionFields, roundFields } from '../events/ordering';
import { refusal } from '../refusals';
import { inheritPlaces } from '../rules/places';
import type { RoundState } from '../state';
import { isNotBusy, isNotOrdered, roundCommand } from './round-command';
import { roundReference } from '../../../parts/round-code';

const openingSchema = objectSchema({
  ...roundFields,
  number: described(
    roundFields.number,
    'The agreement’s `nextRoundNumber`. So two people who open the next round at once make only one.',
  ),
  title: optional(nameSchema, 'Its title, such as "November supplies". Absent for its reference, such as MILL-17.'),
});
type Opening = Static<typeof openingSchema>;
type Lookups = AssociationLookups & ClusterLookups & AgreementLookups & { readonly previous: StreamState<RoundState> };
type Rule = Policy<Opening, RoundState, Lookups>;

function deadlineRefusal(terms: SupplyTerms, closesAt: Instant, now: Instant): Refusal | undefined {
  if (closesAt <= now) return refusal('DEADLINE_PASSED', { field: 'closesAt' });
  return closesAt <= terms.expiresAt ? undefined : refusal('NO_AGREED_PRICES');
}

const hasAgreedPrices: Rule = ({ data, now }, _state, { agreement: { state } }) => {
  if (state.status === 'ABSENT') return noSuch('supply agreement', 'agreementId');
  if (state.status === 'ENDED') return refusal('AGREEMENT_ENDED');
  return state.approved ? deadlineRefusal(state.approved.terms, data.closesAt, now) : refusal('NO_AGREED_PRICES');
};

/** The round with this number must not exist yet, and the round before it must exist. */
const hasTheNextNumber: Rule = ({ data }, { status }, { previous }) => {
  if (status !== 'ABSENT') return refusal('NOT_THE_NEXT_ROUND');
  const isFirstRound = data.number === 1;
  return isFirstRound || previous.state.status !== 'ABSENT' ? undefined : refusal('NOT_THE_NEXT_ROUND');
};

const openingRules = [bookOwnerCanAct, clusterExists, hasAgreedPrices, hasTheNextNumber];

export const OpenOrderRound = defineCommand<Opening, RoundState, Lookups, RoundEvent>({
  type: 'OpenOrderRound',
  description:
    'A coordinator opens an order round under the newest approved version of a supply agreement. One person is enough: it binds no member that does not agree.',
  stream: ({ association, data }) => orderRoundStream(association, roundIdOf(data.agreementId, data.number)),
  lookups: ({ association, data }) => ({
    ...withCluster({ association, data }),
    agreement: supplyAgreementStream(association, data.agreementId),
    previous: orderRoundStream(association, roundIdOf(data.agreementId, data.number - 1)),
  }),
  input: openingSchema,
  policies: [requiresRole('COORDINATOR'), ...openingRules],
  decide: ({ data }, _state, known) => {
    const { currency, rules } = requireExisting(known.association.state);
    const { disclosure, purchaseFee = '0', salesTax = '0' } = rules;
    const { code, supplierId, approved } = requireExisting(known.agreement.state);
    const { version, priceListId, terms, basis, unprovenArticles } = orThrow(
      approved,
      'the approved version of the agreement',
    );
    // The association takes a fee only in its own rounds.
    const belongsToConsortium = known.owner !== undefined;
    const fee = belongsToConsortium ? '0' : (terms.fee ?? purchaseFee);
    const reference = roundReference(code, data.number);
    const fromAgreement = {
      reference,
      supplierId,
      version,
      priceListId,
      terms,
      basis,
      ...(unprovenArticles && { unprovenArticles }),
    };
    const fromAssociation = { currency, disclosure, fee, ...(Number(salesTax) > 0 && { salesTax }) };
    const round = {
      roundId: roundIdOf(data.agreementId, data.number),
      title: reference,
      ...data,
      roundsAlike: true as const,
    };
    const places = inheritPlaces(known.previous.state);
    return accept({ type: 'OrderRoundOpened', data: { ...round, ...fromAgreement, ...fromAssociation, ...places } });
  },
});

/**
 * Opens a repeating round when its time has come. If a rule for opening fails, for example because the round exists,
 * the command records nothing and is not refused. So it can be sent again.
 */
export const OpenDueRound = defineCommand<Opening, RoundState, Lookups, RoundEvent>({
  ...OpenOrderRound,
  type: 'OpenDueRound',
  description: 'The system opens a round that repeats, with the collection of the last one.',
  policies: [systemOnly],
  decide: (command, state, known) => {
    const canOpen = firstRefusal(openingRules, command, state, known) === undefined;
    if (!canOpen) return accept();
    const { state: previousRound } = known.previous;
    const collection =
      previousRound.status === 'ABSENT' ? {} : ifSet(pick(previousRound, ['pickUp', 'deliveryAddress']));
    return OpenOrderRound.decide({ ...command, data: { ...collection, ...command.data } }, state, known);
  },
});

export const ChangeRoundDeadline = roundCommand({
  type: 'ChangeRoundDeadline',
  description:
    'A coordinator moves the deadline for baskets, or closes ordering now. After the deadline, this opens the baskets again. One person is enough: members are bound only by what they asked for.',
  fields: { closesAt: optional(instantSchema, 'The new deadline. Absent to close ordering now.') },
  allowed: [requiresRole('COORDINATOR')],
  rules: [isNotOrdered, ({ terms }, { data: { closesAt }, now }) => closesAt && deadlineRefusal(terms, closesAt, now)],
  decide: ({ data: { roundId, closesAt }, now }, { status }) => {
    if (closesAt) return accept({ type: 'RoundDeadlineChanged', data: { roundId, closesAt } });
    if (status === 'CLOSED') return accept();
    return accept<RoundEvent>(
      { type: 'RoundDeadlineChanged', data: { roundId, closesAt: now } },
      { type: 'BasketsClosed', data: { roundId } },
    );
  },
});

export const ChangeRoundCollection = roundCommand({
  type: 'ChangeRoundCollection',
  description:
    'A coordinator changes when the goods come, or where members collect them. Members with a basket are told. A field that is left out stays as it is. One person is enough: it changes no money, rights or evidence.',
  fields: collectionFields,
  allowed: [requiresRole('COORDINATOR')],
  decide: ({ data }, round) => {
    const changedFields = pickBy(data, (value, field) => value !== round[field]);
    if (Object.keys(changedFields).length === 0) return accept();
    return accept({ type: 'RoundCollectionChanged', data: { ...changedFields, roundId: data.roundId } });
  },
});

export const CancelOrderRound = roundCommand({
  type: 'CancelOrderRound',
  description:
    'A coordinator cancels a round before its goods have arrived. Its baskets then bind nobody. One person is enough: nobody owes more because of it.',
  fields: { reason: described(reasonSchema, 'Why it is cancelled.') },
  allowed: [requiresRole('COORDINATOR')],
  rules: [({ receipt }) => (receipt ? refusal('ROUND_RECEIVED') : undefined), isNotBusy],
  decide: ({ data }, { agreementId, supplierId }) =>
    accept({ type: 'OrderRoundCancelled', data: { ...data, agreementId, supplierId } }),
});
