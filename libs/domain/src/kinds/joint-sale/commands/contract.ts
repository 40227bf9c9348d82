// A coordinator proposes a contract with one buyer, and another person approves or rejects it. A contract that corrects
// an earlier one also changes the buyer's bills and the members' advances.
import {
  accept,
  daysAfter,
  Decimal,
  described,
  ifSet,
  isAllowed,
  newId,
  orThrow,
  recordAs,
  type Command,
  type CommandId,
} from '@jointly/kernel';
import {
  byInterestedOfficer,
  isNotClusterAgent,
  listOfficers,
  noPhoneOrderWaits,
  requiresRole,
  getRules,
  coordinatorsOnly,
  type AssociationLookups,
} from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../joint-action/amounts';
import { correctAdvances, correctedAdvancesRefusal } from '../advances';
import { billAgain, mostBilledAgain } from '../bills';
import { listBillsAfter, withCorrectedContract } from '../corrected-contract';
import type { JointSaleEvent } from '../events';
import { refusal } from '../refusals';
import {
  changesOnlyPrices,
  findShortMembers,
  hasAllGatePrices,
  isOfferValid,
  movesDeadline,
  noContractWaits,
  poolValue,
  type SaleRule,
} from '../rules';
import type { Lot, Offer, Sale } from '../state';
import { mayApproveContracts, mayRecordResults, saleCommand, saleApproval } from './sale-command';
import { actsForSeller, findInterested } from '../sellers';
import { checkWithContract } from './price-check';

export const contractProposedEvent = (
  sale: Sale,
  offer: Offer & { readonly corrects?: string },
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
  if (!isOfferValid(sale, offer, now)) return refusal('OFFER_EXPIRED', { field: 'buyerId' });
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
  rules: [noContractWaits, noPhoneOrderWaits, hasGatePrice, hasValue],
  decide: ({ id, data }, sale) =>
    accept(contractProposedEvent(sale, getOrThrow(sale.offers, data.buyerId), id, data.reason)),
});

const requireProposed = ({ proposed }: Sale) => orThrow(proposed, 'the proposed contract');

/** An offer that has expired can still be approved as a correction that changes only prices. */
const isNotExpired: SaleRule = (sale, { now }) => {
  const offer = requireProposed(sale);
  if (isOfferValid(sale, offer, now)) return undefined;
  const isCorrection = offer.corrects !== undefined || offer.deliveryDueAt <= now;
  return isCorrection && changesOnlyPrices(sale, offer) ? undefined : refusal('OFFER_EXPIRED', { field: 'contractId' });
};

const ownerMayAdvance: SaleRule<unknown, AssociationLookups> = (sale, _command, known) =>
  sale.proposed?.corrects
    ? correctedAdvancesRefusal(sale, withCorrectedContract(sale, sale.proposed), known)
    : undefined;

/**
 * A lot is billed at once if the proposer or the approver could record its result. Otherwise it waits for such a
 * person, as do the lots that don't fit in one append.
 */
function redoBillsAndAdvances(sale: Sale, command: Command<unknown>, known: AssociationLookups): JointSaleEvent[] {
  const { proposed, delegates } = sale;
  if (!proposed?.corrects) return [];
  const { id, now } = command;
  const recorders = [proposed.proposedBy, command.actor].filter((actor) =>
    isAllowed(mayRecordResults({ ...command, actor }, sale, known)),
  );
  const mayBeBilled = ({ sentBy: by }: Lot) =>
    recorders.some((recorder) => !secondPersonRefusal(recorder, { by, delegates }));
  const bills = listBillsAfter(sale, proposed).filter(({ lot }) => mayBeBilled(lot));
  const billing = { id, dueAt: daysAfter(now, getRules(known.association).paymentDueDays) };
  return [
    ...bills.slice(0, mostBilledAgain).flatMap(({ lotId, lot }) => billAgain(sale, billing, lotId, lot)),
    ...correctAdvances(sale, withCorrectedContract(sale, proposed), id),
  ];
}

/** In a sale to a known buyer, a seller approves only if no officer who sells nothing can. */
const isImpartialIfAnyoneIs: SaleRule<unknown, AssociationLookups> = (sale, command, known) => {
  if (!sale.knownBuyer || !actsForSeller(sale, command.actor, known)) return undefined;
  const hasImpartialOfficer = listOfficers(known, command.now)
    .filter((officer) => officer !== sale.proposed?.proposedBy && !actsForSeller(sale, officer, known))
    .some((actor) => isAllowed(mayApproveContracts({ ...command, actor }, sale, known)));
  return hasImpartialOfficer ? refusal('OWN_MATTER') : undefined;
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
    rules: [isImpartialIfAnyoneIs, isNotExpired, ownerMayAdvance],
    decide: (command, sale, known) => {
      const { buyerId, prices, exchange, deliveryDueAt, corrects } = requireProposed(sale);
      // The amount from which a payment counts fully in its payer's reliability.
      const { paymentReference: reference } = getRules(known.association);
      const contract = { ...command.data, buyerId, prices, ...ifSet({ exchange, corrects }), deliveryDueAt, reference };
      const membersToAsk = movesDeadline(sale, deliveryDueAt) && { askedIds: findShortMembers({ ...sale, contract }) };
      const corrections = redoBillsAndAdvances(sale, command, known);
      const data = { ...contract, ...membersToAsk, ...findInterested(sale, known) };
      const decision = accept<JointSaleEvent>(
        { type: 'SaleContracted', data },
        ...corrections,
        ...checkWithContract(sale, command, known),
      );
      const isBySeller = sale.knownBuyer && actsForSeller(sale, command.actor, known);
      return { ...decision, ...(isBySeller && byInterestedOfficer) };
    },
  },
  reject: {
    type: 'RejectSaleContract',
    description: 'Another person rejects the contract. Another offer can then be proposed.',
    fields: { reason: described(reasonSchema, 'Why it is rejected.') },
    decide: recordAs('SaleContractRejected'),
  },
});
