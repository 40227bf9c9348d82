// Makes the state of a consortium from its events. Commands are decided on this state. A "charge" is a member's bill
// for shares, which `isHeld` if the association collects the money. To "redeem" shares is to pay them back.
// `withFinalShares` ends the correcting of one member's shares, or of all, once something rests on their number.
import { Map, OrderedMap } from 'immutable';
import { addMoney, ifSet, money, subtractMoney, type EnterpriseId } from '@jointly/kernel';
import { withUnconfirmedCommands } from '../../../authority';
import { forInertEvents } from '../../../framework/collect';
import { evolveByType, unchanged } from '../../../framework/fold-table';
import { updateOrThrow, getOrThrow } from '../../../framework/get-or-throw';
import { consortiumEvents, type ConsortiumEvent, type Motion, type RecordedConsortiumEvent } from '../events';
import { withAccounts } from './changed-accounts';
import { withCalledGuarantee, withDebt, withRecovery } from './evolve-guarantees';
import { requireMotionField } from './motion-field';
import { shareCapital, withApprovedAccounts } from './share-value';
import { sharesWithValue, type Consortium, type ConsortiumState, type Loan } from './consortium';
import { withCorrectedShares, withCorrectedVotes, withFinalShares } from './corrected-shares';
import { meetingFolds, withEditedMeeting } from './evolve-meetings';
import { withExcess, withoutExcess } from './excesses';
import { withNotedSpending, withoutSpendingDecision, withSpendingDecision } from './spending';
import { sharePrice, multiplyMoney } from './statutes';
import { loanItemId, withoutDecision, withoutLastClaim } from './withdrawing';
import { withCorrectedCluster, withCorrectedTitle } from '../../../parts/title';

const evolveConsortiumEvents = evolveByType<ConsortiumState, ConsortiumEvent>({
  ConsortiumProposed: {
    creates: ({ data }) => ({
      status: 'PROPOSED',
      ...data,
      version: 1,
      signatures: OrderedMap(),
      shares: OrderedMap(),
      charges: Map(),
      leaving: Map(),
      redeemed: Map(),
      guarantees: Map(),
      loans: Map(),
      approved: Map(),
      relations: Map(),
      officers: Map(),
      meetings: OrderedMap(),
      words: Map(),
    }),
  },
  ClusterCorrected: withCorrectedCluster,
  TitleCorrected: withCorrectedTitle,
  TextEdited: withEditedMeeting,
  StatutesChanged: (consortium, { data: { consortiumId: _, keepsSignatures, ...changed } }) => ({
    ...consortium,
    ...changed,
    ...(!keepsSignatures && { signedFrom: changed.version }),
  }),
  StatutesSigned: (consortium, { data: { enterpriseId, shares, statutesVersion: version, sellerId } }) => ({
    ...consortium,
    signatures: consortium.signatures.set(enterpriseId, { shares, version, ...ifSet({ sellerId }) }),
  }),
  SignatureWithdrawn: (consortium, { data }) => withoutSignature(consortium, data.enterpriseId),
  SignatureLapsed: (consortium, { data }) => withoutSignature(consortium, data.enterpriseId),
  ShareTransferAgreed: (consortium, { data }) => ({
    ...consortium,
    signatures: updateOrThrow(consortium.signatures, data.buyerId, { agreed: true }),
  }),
  ShareTransferWithdrawn: (consortium, { data }) => ({
    ...consortium,
    signatures: updateOrThrow(consortium.signatures, data.buyerId, { agreed: undefined }),
  }),
  ConsortiumFounded: (consortium) => ({ ...consortium, status: 'FOUNDED' }),
  ConsortiumRegistered: (consortium, { data: { enterpriseId, registrationNumber } }) => ({
    ...consortium,
    enterpriseId,
    ...ifSet({ registrationNumber }),
  }),
  RegistrationCorrected: (consortium, { data: { registrationNumber } }) => ({ ...consortium, registrationNumber }),
  RegistrationDateMoved: (consortium, { data: { registrationDueAt } }) => ({ ...consortium, registrationDueAt }),
  ConsortiumAbandoned: (consortium) => ({ ...consortium, status: 'ABANDONED' }),

  ...meetingFolds,

  DecisionTaken: withDecision,
  OfficerDecisionWithdrawn: (consortium, { data }) =>
    withoutDecision(withoutSpendingDecision(consortium, data.decisionId), data),
  SpendingNoted: (consortium, { data }) => withNotedSpending(consortium, data),
  BudgetEnded: (consortium) => ({ ...consortium, budget: undefined }),
  ExcessNoted: (consortium, { data: { itemId, amount, spentAt } }) =>
    withExcess(consortium, itemId, { amount, spentAt }),
  ExcessWithdrawn: (consortium, { data }) => withoutExcess(consortium, data.itemId),
  SharesIssued: (consortium, { data }) => {
    const { enterpriseId, shares, chargeId, called, held } = data;
    const amount = data.amount ?? multiplyMoney(sharePrice(consortium), shares);
    const isFromFunding = called !== undefined;
    const charge = { enterpriseId, shares, isHeld: held === true, amount, open: amount, isCorrectable: !isFromFunding };
    return {
      // Shares from a funding need no signature, so they leave a signature for other shares in place.
      ...(isFromFunding ? consortium : withoutSignature(consortium, enterpriseId)),
      shares: shares > 0 ? consortium.shares.update(enterpriseId, 0, (before) => before + shares) : consortium.shares,
      charges: consortium.charges.set(chargeId, charge),
    };
  },
  SharesCorrected: (consortium, { data }) => withCorrectedShares(consortium, data),
  VotesOfMemberCorrected: (consortium, { data }) => withCorrectedVotes(consortium, data),
  SharesPaid: (consortium, { data: { chargeId, open } }) => ({
    ...consortium,
    charges: updateOrThrow(consortium.charges, chargeId, { open }),
  }),
  SharesTransferred: (consortium, { data: { enterpriseId, sellerId, shares } }) => {
    const withoutBuyerSignature = withoutSignature(withFinalShares(consortium, sellerId), enterpriseId);
    const sellerShares = getOrThrow(consortium.shares, sellerId) - shares;
    const sharesAfterSale =
      sellerShares > 0 ? consortium.shares.set(sellerId, sellerShares) : consortium.shares.delete(sellerId);
    // A member that has sold all its shares has left already, so nothing is paid back at the end of its notice.
    const leaving = sellerShares > 0 ? consortium.leaving : consortium.leaving.delete(sellerId);
    return {
      ...withoutBuyerSignature,
      leaving,
      shares: sharesAfterSale.update(enterpriseId, 0, (held) => held + shares),
    };
  },
  LeaveAnnounced: (consortium, { data: { enterpriseId, leavesAt } }) => ({
    ...consortium,
    leaving: consortium.leaving.set(enterpriseId, leavesAt),
  }),
  LeaveWithdrawn: (consortium, { data }) => ({ ...consortium, leaving: consortium.leaving.delete(data.enterpriseId) }),
  SharesRedeemed: withRedeemedShares,
  AccountsApproved: (consortium, { data: { consortiumId: _, ...approved } }) =>
    withApprovedAccounts(withFinalShares(consortium), approved),
  NetAssetsNoted: (consortium, { data: { netAssets } }) => ({
    ...consortium,
    bookSurplus: netAssets.minor - shareCapital(consortium).minor,
  }),
  // `claims` has the creditors' claims on guarantees that can still be withdrawn. A payout makes them final.
  DividendShared: (consortium, { data: { amount } }) =>
    withAccounts({ ...consortium, claims: [] }, ({ netAssets }) => ({ netAssets: subtractMoney(netAssets, amount) })),
  // `loans` has only the loans that are decided and not yet received.
  LoanReceived: ({ loans, approved, ...consortium }, { data: { consortiumId, loanId, amount } }) => ({
    ...consortium,
    loans: loans.delete(loanId),
    // Under the consortium's own id, `approved` sums the loans that it received. It may lend that much to members.
    approved: approved.update(consortiumId, money(0, amount.currency), (before) => addMoney(before, amount)),
  }),
  RelationRecorded: (consortium, { data: { enterpriseId, relatedId, outsiders } }) => ({
    ...consortium,
    relations: consortium.relations.set(enterpriseId, ifSet({ relatedId, outsiders })),
  }),
  GuaranteeIssued: (consortium, { data: { consortiumId: _, guaranteeId, ...guarantee } }) => ({
    ...consortium,
    guarantees: consortium.guarantees.set(guaranteeId, guarantee),
  }),
  // The guarantee's former state is kept, since it limits a later correction of this debt.
  GuaranteedDebtRecorded: ({ earlierGuarantees = Map(), ...consortium }, { data }) => {
    const earlier = getOrThrow(consortium.guarantees, data.guaranteeId);
    return withDebt({ ...consortium, earlierGuarantees: earlierGuarantees.set(data.guaranteeId, earlier) }, data);
  },
  GuaranteedDebtCorrected: (consortium, { data }) => withDebt(consortium, data),
  GuaranteeCalled: (consortium, { data }) => withCalledGuarantee(consortium, data),
  GuaranteeClaimWithdrawn: withoutLastClaim,
  GuaranteeRecovered: (consortium, { data }) => withRecovery(consortium, data),
  OfficerElected: (consortium, { data: { personId, office, electionId } }) => ({
    ...consortium,
    officers: consortium.officers.set(personId, { office, electionId }),
  }),
  OfficerDismissed: (consortium, { data }) => ({ ...consortium, officers: consortium.officers.delete(data.personId) }),
  ConsortiumDissolved: (consortium) => ({ ...consortium, status: 'DISSOLVED' }),
  ...forInertEvents(consortiumEvents, unchanged),
});

/** Also keeps, as `words`, the commands from signed papers that another person still has to confirm. */
export const evolveConsortium = withUnconfirmedCommands(evolveConsortiumEvents);

/** Removes a member's shares, and remembers what it was paid for them until the next accounts. */
function withRedeemedShares(consortium: Consortium, { data }: RecordedConsortiumEvent<'SharesRedeemed'>): Consortium {
  const { enterpriseId, redemptionId, cause, unpaid, amount } = data;

  // Each unpaid charge is lowered to what was paid of it. It is not removed, since that payment can still bounce.
  let { charges } = withFinalShares(consortium, enterpriseId);
  for (const { chargeId, paid } of unpaid)
    charges = updateOrThrow(charges, chargeId, { amount: paid, open: money(0, paid.currency) });

  // If the consortium pays this member's debt, the lost shares are remembered, in case the claim is withdrawn.
  const hasDefaulted = cause === 'DEFAULTED';
  const forfeit = {
    enterpriseId,
    redemptionId,
    shares: consortium.shares.get(enterpriseId, 0),
    wasUnpaid: unpaid.length > 0,
    leavesAt: consortium.leaving.get(enterpriseId),
  };

  // `sharesWithValue` leaves out the shares that a founder has not paid for.
  const redemption = { enterpriseId, amount, shares: sharesWithValue(consortium, enterpriseId) };
  return {
    ...consortium,
    ...(hasDefaulted && { forfeit }),
    charges,
    shares: consortium.shares.delete(enterpriseId),
    leaving: consortium.leaving.delete(enterpriseId),
    redeemed: consortium.redeemed.set(redemptionId, redemption),
  };
}

function withDecision(
  consortium: Consortium,
  { data, recordedAt }: RecordedConsortiumEvent<'DecisionTaken'>,
): Consortium {
  const { decisionId, by, motion } = data;
  const { subject } = motion;
  const { approved, loans, bookSurplus, officerDecisions } = consortium;
  const lowersSurplus = (subject === 'PAY_OUT' || subject === 'SPEND') && bookSurplus !== undefined;
  const canBeWithdrawn = by === 'OFFICERS' && (subject === 'SPEND' || subject === 'BORROW');

  let next = withSpendingDecision(consortium, { decisionId, by, motion }, recordedAt);
  // Only a meeting raises what may be spent on an asset or a joint action. Officers spend within their own limit.
  if (by === 'MEETING') next = { ...next, approved: withApproved(approved, motion) };
  if (subject === 'BORROW') next = { ...next, loans: loans.set(loanItemId(decisionId), loanFrom(motion)) };
  if (lowersSurplus) next = { ...next, bookSurplus: bookSurplus - requireMotionField(motion, 'amount').minor };
  if (subject === 'DISSOLVE') next = { ...next, status: 'DISSOLVING' };
  if (subject === 'CALL_CAPITAL') next = { ...next, calledUntil: requireMotionField(motion, 'closesAt') };
  if (canBeWithdrawn) {
    const earlierDecisions = officerDecisions ?? OrderedMap<string, Motion>();
    next = { ...next, officerDecisions: earlierDecisions.set(decisionId, motion) };
  }
  return next;
}

/**
 * Records the amount that a motion approves for an asset or a joint action. A smaller amount does not replace a larger
 * one that was approved before, since the money may be spent already.
 */
function withApproved(approved: Consortium['approved'], { assetId, purchaseId, actionId, amount }: Motion) {
  const spentOn = assetId ?? purchaseId ?? actionId;
  if (spentOn === undefined || !amount) return approved;
  const approvedBefore = approved.get(spentOn)?.minor ?? 0;
  return amount.minor > approvedBefore ? approved.set(spentOn, amount) : approved;
}

const loanFrom = (motion: Motion): Loan => ({
  supplierId: requireMotionField(motion, 'supplierId'),
  amount: requireMotionField(motion, 'amount'),
  dueAt: requireMotionField(motion, 'dueAt'),
});

const withoutSignature = (consortium: Consortium, enterprise: EnterpriseId): Consortium => ({
  ...consortium,
  signatures: consortium.signatures.delete(enterprise),
});
