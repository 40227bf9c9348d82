// Makes the state of a consortium from its events.
import { Map, OrderedMap } from 'immutable';
import { addMoney, ifSet, money, subtractMoney, type EnterpriseId, type Money } from '@jointly/kernel';
import { withUnconfirmedCommands } from '../../../authority';
import { evolveByType, unchanged } from '../../../framework/fold-table';
import { updateOrThrow, getOrThrow } from '../../../framework/get-or-throw';
import type { ConsortiumEvent, Motion } from '../events';
import { redemptionValue, shareCapital, withApprovedAccounts } from './share-value';
import { sharesWithValue, type AnnualAccounts, type Consortium, type ConsortiumState, type Loan } from './consortium';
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

  DecisionTaken: (consortium, { data: { decisionId, by, motion }, recordedAt }) => ({
    ...withSpendingDecision(consortium, { decisionId, by, motion }, recordedAt),
    // Officers spend within a limit of their own, so their decisions approve nothing more.
    ...(by === 'MEETING' && { approved: withApproved(consortium.approved, motion) }),
    ...(motion.subject === 'BORROW' && { loans: consortium.loans.set(loanItemId(decisionId), loanFrom(motion)) }),
    ...((motion.subject === 'PAY_OUT' || motion.subject === 'SPEND') &&
      consortium.bookSurplus !== undefined && { bookSurplus: consortium.bookSurplus - motion.amount!.minor }),
    ...(motion.subject === 'DISSOLVE' && { status: 'DISSOLVING' }),
    ...(motion.subject === 'CALL_CAPITAL' && { calledUntil: motion.closesAt! }),
    ...(by === 'OFFICERS' &&
      (motion.subject === 'SPEND' || motion.subject === 'BORROW') && {
        officerDecisions: (consortium.officerDecisions ?? OrderedMap<string, Motion>()).set(decisionId, motion),
      }),
  }),
  OfficerDecisionWithdrawn: (consortium, { data }) =>
    withoutDecision(withoutSpendingDecision(consortium, data.decisionId), data),
  SpendingNoted: (consortium, { data }) => withNotedSpending(consortium, data),
  BudgetEnded: (consortium) => ({ ...consortium, budget: undefined }),
  ExcessNoted: (consortium, { data: { itemId, amount, spentAt } }) =>
    withExcess(consortium, itemId, { amount, spentAt }),
  ExcessWithdrawn: (consortium, { data }) => withoutExcess(consortium, data.itemId),
  SharesIssued: (consortium, { data }) => {
    const {
      enterpriseId,
      shares,
      chargeId,
      called,
      held,
      amount = multiplyMoney(sharePrice(consortium), shares),
    } = data;
    const charge = { enterpriseId, shares, isHeld: held === true, amount, open: amount, isCorrectable: !called };
    return {
      // Shares for called capital need no signature, so a signature for other shares stays.
      ...(called ? consortium : withoutSignature(consortium, enterpriseId)),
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
    const left = getOrThrow(consortium.shares, sellerId) - shares;
    const sold = left > 0 ? consortium.shares.set(sellerId, left) : consortium.shares.delete(sellerId);
    // A member that has sold all its shares has left already, so nothing is paid back at the end of its notice.
    const leaving = left > 0 ? consortium.leaving : consortium.leaving.delete(sellerId);
    return { ...withoutBuyerSignature, leaving, shares: sold.update(enterpriseId, 0, (held) => held + shares) };
  },
  LeaveAnnounced: (consortium, { data: { enterpriseId, leavesAt } }) => ({
    ...consortium,
    leaving: consortium.leaving.set(enterpriseId, leavesAt),
  }),
  LeaveWithdrawn: (consortium, { data }) => ({ ...consortium, leaving: consortium.leaving.delete(data.enterpriseId) }),
  SharesRedeemed: (consortium, { data: { enterpriseId, redemptionId, cause, unpaid, amount } }) => ({
    ...consortium,
    ...(cause === 'DEFAULTED' && {
      forfeit: {
        enterpriseId,
        redemptionId,
        shares: consortium.shares.get(enterpriseId, 0),
        wasUnpaid: unpaid.length > 0,
        leavesAt: consortium.leaving.get(enterpriseId),
      },
    }),
    // The charges stay, since a payment can still bounce.
    charges: unpaid.reduce(
      (all, { chargeId, paid }) => updateOrThrow(all, chargeId, { amount: paid, open: money(0, paid.currency) }),
      withFinalShares(consortium, enterpriseId).charges,
    ),
    shares: consortium.shares.delete(enterpriseId),
    leaving: consortium.leaving.delete(enterpriseId),
    redeemed: consortium.redeemed.set(redemptionId, {
      enterpriseId,
      amount,
      // Without those that a founder has not paid for.
      shares: sharesWithValue(consortium, enterpriseId),
    }),
  }),
  RedemptionCorrected: unchanged,
  AccountsApproved: (consortium, { data: { consortiumId: _, ...approved } }) =>
    withApprovedAccounts(withFinalShares(consortium), approved),
  NetAssetsNoted: (consortium, { data: { netAssets } }) => ({
    ...consortium,
    bookSurplus: netAssets.minor - shareCapital(consortium).minor,
  }),
  DividendShared: (consortium, { data: { amount } }) =>
    withAccounts({ ...consortium, claims: [] }, ({ netAssets }) => ({ netAssets: subtractMoney(netAssets, amount) })),
  LoanReceived: ({ loans, approved, ...consortium }, { data: { consortiumId, loanId, amount } }) => ({
    ...consortium,
    loans: loans.delete(loanId),
    // The entry with the consortium's own id is what it can lend to members: the total of the loans that it received.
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
  GuaranteedDebtRecorded: ({ earlierGuarantees = Map(), ...consortium }, { data }) => {
    const earlier = getOrThrow(consortium.guarantees, data.guaranteeId);
    return withDebt({ ...consortium, earlierGuarantees: earlierGuarantees.set(data.guaranteeId, earlier) }, data);
  },
  GuaranteedDebtCorrected: (consortium, { data }) => withDebt(consortium, data),
  GuaranteeCalled: (consortium, { data: { guaranteeId, amount, open: claimed, reserves, perShare } }) => ({
    ...withAccounts(consortium, ({ netAssets }) => ({
      netAssets: subtractMoney(netAssets, claimed),
      reserves,
      perShare,
    })),
    guarantees: updateOrThrow(consortium.guarantees, guaranteeId, {
      claimed,
      loss: { all: claimed.minor, fromReserves: (consortium.accounts?.reserves.minor ?? 0) - reserves.minor },
    }),
    claims: [
      ...(consortium.claims ?? []),
      { guaranteeId, amount, perShareBefore: redemptionValue(consortium, 1), forfeit: consortium.forfeit },
    ],
    forfeit: undefined,
  }),
  GuaranteeClaimWithdrawn: withoutLastClaim,
  /** What the member pays goes to the reserves until they have back what they bore. The rest belongs to the members. */
  GuaranteeRecovered: (consortium, { data: { guaranteeId, amount, open: claimed } }) => {
    const { all, fromReserves } = getOrThrow(consortium.guarantees, guaranteeId).loss!;
    const returnedWhenOpen = (open: number): number => Math.min(fromReserves, all - open);
    const returnedBefore = returnedWhenOpen(claimed.minor + amount.minor);
    const toReserves = money(returnedWhenOpen(claimed.minor) - returnedBefore, amount.currency);
    return {
      ...withAccounts(consortium, ({ netAssets, reserves }) => ({
        netAssets: addMoney(netAssets, amount),
        reserves: addMoney(reserves, toReserves),
      })),
      guarantees: updateOrThrow(consortium.guarantees, guaranteeId, { claimed }),
    };
  },
  OfficerElected: (consortium, { data: { personId, office, electionId } }) => ({
    ...consortium,
    officers: consortium.officers.set(personId, { office, electionId }),
  }),
  OfficerDismissed: (consortium, { data }) => ({ ...consortium, officers: consortium.officers.delete(data.personId) }),
  ConsortiumDissolved: (consortium) => ({ ...consortium, status: 'DISSOLVED' }),
});

/** Also keeps, as `words`, the commands from signed papers that another person still has to confirm. */
export const evolveConsortium = withUnconfirmedCommands(evolveConsortiumEvents);

/** A smaller amount does not replace a larger one that was approved before, since the money may be spent already. */
function withApproved(approved: Consortium['approved'], { assetId, purchaseId, actionId, amount }: Motion) {
  const spentOn = assetId ?? purchaseId ?? actionId;
  const isMore = spentOn !== undefined && amount && amount.minor > (approved.get(spentOn)?.minor ?? 0);
  return isMore ? approved.set(spentOn, amount) : approved;
}

const loanFrom = ({ supplierId, amount, dueAt }: Motion): Loan => ({
  supplierId: supplierId!,
  amount: amount!,
  dueAt: dueAt!,
});

/** A guarantee ends when nothing is owed any more. */
function withDebt(consortium: Consortium, { guaranteeId, debt }: { guaranteeId: string; debt: Money }): Consortium {
  const { guarantees, earlierGuarantees = Map() } = consortium;
  const guarantee = { ...getOrThrow(earlierGuarantees, guaranteeId), debt };
  return {
    ...consortium,
    guarantees: debt.minor === 0 ? guarantees.delete(guaranteeId) : guarantees.set(guaranteeId, guarantee),
  };
}

const withoutSignature = (consortium: Consortium, enterprise: EnterpriseId): Consortium => ({
  ...consortium,
  signatures: consortium.signatures.delete(enterprise),
});

/** Changes the accounts. Before the first ones, the consortium's value is its capital. */
const withAccounts = (
  consortium: Consortium,
  change: (accounts: AnnualAccounts) => Partial<AnnualAccounts>,
): Consortium => {
  const shares = sharesWithValue(consortium);
  const perShare = sharePrice(consortium);
  const nothing = money(0, consortium.currency);
  const accounts = consortium.accounts ?? {
    netAssets: multiplyMoney(perShare, shares),
    reserves: nothing,
    perShare,
    shares,
  };
  return { ...withFinalShares(consortium), accounts: { ...accounts, ...change(accounts) } };
};
