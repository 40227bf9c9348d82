// The contract with one buyer.
import { accept, Decimal, ifSet, newId, described, recordAs, type CommandId } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, getRules, coordinatorsOnly } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../parts/amounts';
import type { JointSaleEvent } from '../events';
import { refusal } from '../refusals';
import {
  correctsPastContract,
  findShortMembers,
  hasAllGatePrices,
  movesDeadline,
  noContractWaits,
  poolValue,
  type SaleRule,
} from '../rules';
import type { Offer, Sale } from '../state';
import { saleCommand, saleApproval } from './sale-command';

export const contractProposedEvent = (
  sale: Sale,
  offer: Offer,
  command: CommandId,
  reason: string,
): JointSaleEvent => ({
  type: 'SaleContractProposed',
  data: { ...offer, reason, contractId: newId('contract', command), estimatedValue: poolValue(sale, offer) },
});

const hasGatePrice: SaleRule = (sale) => (hasAllGatePrices(sale) ? undefined : refusal('NO_GATE_PRICE'));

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
  rules: [noContractWaits, hasGatePrice, hasValue],
  decide: ({ id, data }, sale) =>
    accept(contractProposedEvent(sale, getOrThrow(sale.offers, data.buyerId), id, data.reason)),
});

const isNotExpired: SaleRule = (sale, { now }) => {
  const offer = sale.proposed!;
  const isValid = offer.expiresAt > now && offer.deliveryDueAt > now;
  return isValid || correctsPastContract(sale, offer, now)
    ? undefined
    : refusal('OFFER_EXPIRED', { field: 'contractId' });
};

export const [ApproveSaleContract, RejectSaleContract] = saleApproval({
  fields: { contractId: described(idSchema, 'The proposal.') },
  allowed: [requiresRole('COORDINATOR', 'AWARD_COMMITTEE'), isNotClusterAgent],
  findProposal: ({ proposed, delegates }, { contractId }) =>
    proposed?.contractId === contractId ? { by: proposed.proposedBy, delegates } : noSuch('contract', 'contractId'),
  approve: {
    type: 'ApproveSaleContract',
    description:
      'Another person approves the contract. Members are then bound to what they promised at its prices. If it moves the deadline of an earlier contract, they answer as after `moveSaleDate`.',
    rules: [isNotExpired],
    decide: ({ data }, sale, { association }) => {
      const { buyerId, prices, exchange, deliveryDueAt } = sale.proposed!;
      // The amount from which a payment counts fully in its payer's reliability.
      const { paymentReference: reference } = getRules(association);
      const contract = { ...data, buyerId, prices, ...ifSet({ exchange }), deliveryDueAt, reference };
      const asked = movesDeadline(sale, deliveryDueAt) && { askedIds: findShortMembers({ ...sale, contract }) };
      return accept({ type: 'SaleContracted', data: { ...contract, ...asked } });
    },
  },
  reject: {
    type: 'RejectSaleContract',
    description: 'Another person rejects the contract. Another offer can then be proposed.',
    fields: { reason: described(reasonSchema, 'Why it is rejected.') },
    decide: recordAs('SaleContractRejected'),
  },
});
