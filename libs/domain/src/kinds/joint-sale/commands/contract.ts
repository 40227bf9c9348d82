// Buyers' offers, the prices that traders pay, and the contract with one buyer.
import { accept, Decimal, ifSet, newId, described, recordAs, type Instant } from '@jointly/kernel';
import {
  isNotClusterAgent,
  requiresRole,
  supplierIsActive,
  getRules,
  listOfficers,
  coordinatorsOnly,
  type AssociationLookups,
  type SupplierLookups,
  type PolicyOn,
} from '../../../authority';
import { isDelegate } from '../../../authority/delegates';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withSupplier } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../parts/amounts';
import { isNoDelegate } from '../../../parts/another-person';
import { isPast } from '../../../parts/baseline';
import { evidenceSchema } from '../../../parts/evidence';
import { gatePriceFields, newSaleOfferFields } from '../events';
import { refusal } from '../refusals';
import { arePrices, poolValue, type SaleRule } from '../rules';
import { saleCommand, saleApproval } from './sale-command';

const buyerIsActive: PolicyOn<SupplierLookups> = (...asked) => {
  const refusal = supplierIsActive(...asked);
  return refusal && { ...refusal, field: 'buyerId' };
};

const mayRecordOffers: readonly PolicyOn<AssociationLookups & SupplierLookups>[] = [
  requiresRole('COORDINATOR', 'CDA'),
  buyerIsActive,
];

const isInTheFuture: SaleRule<{ readonly deliveryDueAt: Instant; readonly expiresAt: Instant }> = (
  _sale,
  { data, now },
) => {
  if (data.deliveryDueAt <= now) return refusal('DEADLINE_PASSED', { field: 'deliveryDueAt' });
  return data.expiresAt <= now ? refusal('OFFER_EXPIRED', { field: 'expiresAt' }) : undefined;
};

export const RecordSaleOffer = saleCommand({
  type: 'RecordSaleOffer',
  description:
    'A coordinator records a buyer’s price list by grade. It replaces the buyer’s earlier offer; without prices, that offer is withdrawn. One person is enough: prices count only once another person approves them.',
  fields: { ...newSaleOfferFields, evidence: described(evidenceSchema, 'The offer as it was received.') },
  // Buyers are entered among the suppliers.
  lookups: ({ association, data }) => withSupplier({ association, data: { supplierId: data.buyerId } }),
  allowed: mayRecordOffers,
  rules: [isInTheFuture, arePrices()],
  decide: ({ data: { exchange, ...offer } }, { currency }) => {
    const isForeign = offer.prices[0]?.unitPrice.currency !== currency;
    return accept({ type: 'SaleOfferRecorded', data: { ...offer, ...(exchange && isForeign && { exchange }) } });
  },
});

const couldVerify = requiresRole('VERIFIER', 'COORDINATOR', 'TREASURER');

/** If all who could verify also sell, the sale would never get a buyer. One of them does it, and the gain stays unverified. */
const isImpartialIfAnyoneIs: SaleRule<unknown, AssociationLookups> = (sale, command, known) =>
  listOfficers(known, command.now).some(
    (actor) => !isDelegate(sale, actor) && !couldVerify({ ...command, actor }, sale, known),
  )
    ? isNoDelegate(sale, command, known)
    : undefined;

export const NoteGatePrices = saleCommand({
  type: 'NoteGatePrices',
  description:
    'A verifier who sells nothing in this sale records what traders pay at the gate, by the rule of the terms: before a contract, and when members hand over their goods. One person is enough: this person is impartial, and no payment depends on it.',
  fields: { ...gatePriceFields, evidence: described(evidenceSchema, 'The traders whose prices they are.') },
  allowed: [requiresRole('VERIFIER')],
  // With `all`, every grade needs a price.
  rules: [isImpartialIfAnyoneIs, isPast('notedAt'), arePrices({ all: true })],
  decide: recordAs('GatePricesNoted'),
});

const nothingIsPending: SaleRule = ({ proposed }) => (proposed ? refusal('CONTRACT_PENDING') : undefined);

const hasGatePrice: SaleRule = ({ gatePrices }) => (gatePrices.length > 0 ? undefined : refusal('NO_GATE_PRICE'));

/** The buyer's offer must be valid, and members must have promised something at its prices. */
const hasValue: SaleRule<{ readonly buyerId: string }> = (sale, { data, now }) => {
  const offer = sale.offers.get(data.buyerId);
  if (!offer) return noSuch('offer', 'buyerId');
  if (offer.expiresAt <= now || offer.deliveryDueAt <= now) return refusal('OFFER_EXPIRED', { field: 'buyerId' });
  const { minor } = poolValue(sale, offer);
  return minor > 0 ? amountRefusal(new Decimal(minor), 'buyerId') : refusal('NOTHING_PROMISED');
};

export const ProposeSaleContract = saleCommand({
  type: 'ProposeSaleContract',
  description:
    'A coordinator proposes which buyer’s offer to accept, also to replace an existing contract. The contract takes effect once another person has approved it.',
  fields: {
    buyerId: described(idSchema, 'The buyer who made the offer.'),
    reason: described(reasonSchema, 'Why this offer is chosen.'),
  },
  allowed: coordinatorsOnly,
  rules: [nothingIsPending, hasGatePrice, hasValue],
  decide: ({ id, data }, sale) => {
    const offer = getOrThrow(sale.offers, data.buyerId);
    const proposal = { ...offer, ...data, contractId: newId('contract', id) };
    return accept({ type: 'SaleContractProposed', data: { ...proposal, estimatedValue: poolValue(sale, offer) } });
  },
});

const isNotExpired: SaleRule = ({ proposed }, { now }) =>
  proposed!.expiresAt > now && proposed!.deliveryDueAt > now
    ? undefined
    : refusal('OFFER_EXPIRED', { field: 'contractId' });

export const [ApproveSaleContract, RejectSaleContract] = saleApproval({
  fields: { contractId: described(idSchema, 'The proposal.') },
  allowed: [requiresRole('COORDINATOR', 'AWARD_COMMITTEE'), isNotClusterAgent],
  findProposal: ({ proposed, delegates }, { contractId }) =>
    proposed?.contractId === contractId ? { by: proposed.proposedBy, delegates } : noSuch('contract', 'contractId'),
  approve: {
    type: 'ApproveSaleContract',
    description: 'Another person approves the contract. Members are then bound to what they promised at its prices.',
    rules: [isNotExpired],
    decide: ({ data }, { proposed }, { association }) => {
      const { buyerId, prices, exchange, deliveryDueAt } = proposed!;
      // The amount from which a payment counts fully in its payer's reliability.
      const { paymentReference: reference } = getRules(association);
      const contract = { buyerId, prices, ...ifSet({ exchange }), deliveryDueAt };
      return accept({ type: 'SaleContracted', data: { ...data, ...contract, reference } });
    },
  },
  reject: {
    type: 'RejectSaleContract',
    description: 'Another person rejects the contract. Another offer can then be proposed.',
    fields: { reason: described(reasonSchema, 'Why it is rejected.') },
    decide: recordAs('SaleContractRejected'),
  },
});
