// All fundings of one joint action, with the pledges, grants and payments of each. Members pledge while a funding is
// open. If it reaches its target, their contributions are "called": each member is asked to pay its part.
import { Map, OrderedMap } from 'immutable';
import {
  addMoney,
  daysAfter,
  ifSet,
  money,
  type Currency,
  type EnterpriseId,
  type EventId,
  type Instant,
  type StreamState,
  type Money,
  type RecordedEvent,
} from '@jointly/kernel';
import type { Party } from '../accounts/events';
import { withUnconfirmedCommands, type UnconfirmedCommands } from '../authority/unconfirmed-commands';
import { updateOrThrow, getOrThrow } from '../framework/get-or-throw';
import { evolveByType } from '../framework/fold-table';
import type { FundingEvent, RecordedFundingEvent } from './events';
import type { Absent } from '../framework/existing';
import { creditor, memberParty } from '../accounts/settlement/postings';

interface Contribution {
  readonly pledgeId: string;
  /** Zero if the pledge was withdrawn after the call. */
  readonly pledged: Money;
  /** The amount that the member was asked to pay, if any. */
  readonly called?: Money;
  /** Set if the pledge was added after the call. */
  readonly isLate?: true;
  /** The id of the item that charged the contribution to the member's account. */
  readonly chargeId?: string;
  /** The charges that corrections added. */
  readonly increaseIds?: readonly string[];
  /** What the member owes in total: the called amount or, after a cancellation, its part of the loss. */
  readonly owed?: Money;
  readonly settled: boolean;
  /** The event that set the member's current commitment. Indicators use its fact until a later one supersedes it. */
  readonly boundBy: EventId;
}

export interface Grant {
  readonly amount: Money;
  /** Whether money goes back to the grantor before it goes back to members, together with it, or never. */
  readonly goesBack: RecordedFundingEvent<'GrantRecorded'>['data']['goesBack'];
  /** The account on which the grant is owed, if the grantor has one. */
  readonly party?: Party;
  /** What the grantor owes in total: the grant or, after the rest was returned, the part that it bears. */
  readonly owed: Money;
  /** The charges that corrections added. */
  readonly increaseIds?: readonly string[];
  readonly settled: boolean;
  /** The party that advances the grant until its grantor pays, and the last item on that party's account. */
  readonly bridge?: { readonly party: Party; readonly itemId: string } | undefined;
}

export interface Funding {
  readonly fundingId: string;
  readonly target: Money;
  readonly openedAt: Instant;
  readonly closesAt: Instant;
  /** Set when the target is corrected. Members that had pledged before have until this time to withdraw. */
  readonly staysOpenUntil?: Instant;
  /** The days from the close of the funding to the due date. */
  readonly paymentDueDays: number;
  /** Set if a pledge's id has no effect on which member bears an odd cent. Earlier releases did not set it. */
  readonly roundsAlike?: true;
  /** Set if contributions and grants are advances until the campaign's last day. */
  readonly isHeld?: true;
  /** For a trade fair: the only amount that members can pledge. */
  readonly fixedPledge?: Money;
  readonly minimumMembers?: number;
  readonly contributions: Map<EnterpriseId, Contribution>;
  readonly grants: OrderedMap<string, Grant>;
  /** Absent while the funding is open. `SPENT`: the plan is over, and the money was spent for its purpose. */
  readonly outcome?: 'REACHED' | 'FAILED' | 'CANCELLED' | 'SPENT';
  /** Whether the target was reached, even if the funding was cancelled afterwards. */
  readonly isRaised: boolean;
  /** Set once the money was returned: the amount that was spent or lost, which members and grantors bear. */
  readonly lost?: Money;
  /** The grants that went into a retired asset, and were counted as lost when the money was returned. */
  readonly wornGrants?: Money;
  /** When the funded campaign ended. Later corrections count on that day. */
  readonly tradedAt?: Instant;
  /** The items that count on that day. */
  readonly datedItems?: readonly { readonly party: Party; readonly itemId: string }[];
}

/** All attempts to fund one joint action, in their order. */
export interface FundingHistory {
  readonly status: 'OPENED';
  readonly action: RecordedFundingEvent<'FundingOpened'>['data']['action'];
  readonly currency: Currency;
  readonly fundings: OrderedMap<string, Funding>;
  /** Pledges and withdrawals from signed papers that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
}

export type FundingState = Absent | FundingHistory;

const evolveByEvents = evolveByType<FundingState, FundingEvent>({
  FundingOpened: {
    creates: ({ data: { action, ...terms }, occurredAt: openedAt }, state) => {
      const funding = {
        ...terms,
        openedAt,
        isRaised: false,
        contributions: Map<EnterpriseId, Contribution>(),
        grants: OrderedMap<string, Grant>(),
      };
      const fundings = state.status === 'ABSENT' ? OrderedMap<string, Funding>() : state.fundings;
      const words: UnconfirmedCommands = state.status === 'ABSENT' ? Map() : state.words;
      const { currency } = terms.target;
      return { status: 'OPENED', action, currency, words, fundings: fundings.set(terms.fundingId, funding) };
    },
  },
  ContributionPledged: (fund, { data: { fundingId, enterpriseId, pledgeId, amount: pledged }, eventId: boundBy }) =>
    withFunding(fund, fundingId, ({ contributions }) => ({
      contributions: contributions.set(enterpriseId, { pledgeId, pledged, settled: false, boundBy }),
    })),
  FundingDeadlineMoved: (fund, { data: { fundingId, closesAt } }) => withFunding(fund, fundingId, () => ({ closesAt })),
  FundingTargetCorrected: (fund, { data: { fundingId, amount: target }, occurredAt }) =>
    withFunding(fund, fundingId, (funding) => ({
      target,
      ...ifSet({ staysOpenUntil: timeToWithdraw(funding, occurredAt) }),
    })),
  PledgeCorrected: (fund, { data, eventId }) =>
    withFunding(fund, data.fundingId, (funding) => withCorrectedPledge(funding, data, eventId)),
  GrantCorrected: (fund, { data }) => {
    const { amount, goesBack, difference, itemId } = data;
    const grant = getOrThrow(getOrThrow(fund.fundings, data.fundingId).grants, data.grantId);
    // A grant can be corrected only if nobody advances it any more. An earlier advance does not cover the increase.
    const increase = difference.minor > 0 && { ...withIncrease(grant, itemId), bridge: undefined };
    return withGrant(fund, data, { amount, goesBack, owed: addMoney(grant.owed, difference), ...increase });
  },
  ContributionRecalculated: (fund, { data, eventId: boundBy }) => {
    const { amount, difference, itemId } = data;
    const contribution = getOrThrow(getOrThrow(fund.fundings, data.fundingId).contributions, data.enterpriseId);
    const increase = difference.minor > 0 && withIncrease(contribution, itemId);
    const owed = addMoney(contribution.owed ?? money(0, fund.currency), difference);
    return withContribution(fund, data, {
      called: amount,
      owed,
      ...(difference.minor !== 0 && { boundBy }),
      ...increase,
    });
  },
  PledgeWithdrawn: withoutPledge,
  PledgeLapsed: withoutPledge,
  GrantRecorded: (fund, { data }) => withFunding(fund, data.fundingId, (funding) => withNewGrant(funding, data)),
  GrantBridged: (fund, { data: { bridge, ...ids } }) => withGrant(fund, ids, { bridge }),
  GrantSettlementRecorded: (fund, { data: { settled, bridge, ...ids } }) =>
    withGrant(fund, ids, { settled, ...(bridge && { bridge: { party: bridge.party, itemId: bridge.itemId } }) }),
  GrantWithdrawn: (fund, { data: { fundingId, grantId } }) =>
    // Nobody bears this grant's part of a loss any more. So the loss counts as not shared, until it is shared again.
    withFunding(fund, fundingId, ({ grants, lost }) => ({
      grants: grants.delete(grantId),
      ...(lost && { lost: money(0, lost.currency) }),
    })),
  GrantReturned: (fund, { data: { borne, ...ids } }) => withGrant(fund, ids, { owed: borne }),
  FundingClosed: (fund, { data: { fundingId, reached }, eventId: boundBy }) =>
    withFunding(fund, fundingId, ({ contributions }) => ({
      outcome: reached ? 'REACHED' : 'FAILED',
      isRaised: reached,
      contributions: contributions.map((contribution) => ({ ...contribution, boundBy })),
    })),
  ContributionCalled: (fund, { data: { amount, chargeId, ...ids } }) =>
    withContribution(fund, ids, { called: amount, owed: amount, chargeId }),
  ContributionSettlementRecorded: (fund, { data: { settled, ...ids } }) => withContribution(fund, ids, { settled }),
  FundingCancelled: (fund, { data: { fundingId, lost, wornGrants, isSpent, tradedAt } }) =>
    withFunding(fund, fundingId, () => ({
      outcome: isSpent ? 'SPENT' : 'CANCELLED',
      lost,
      ...(wornGrants && { wornGrants }),
      ...(tradedAt && { tradedAt }),
    })),
  ContributionReturned: (fund, { data: { borne, ...ids }, eventId }) =>
    withContribution(fund, ids, { owed: borne, boundBy: eventId }),
});

/** Notes an item that is posted on a campaign's last day, so that it can move if that day is corrected. */
function withDatedItem(fund: FundingHistory, { type, data }: RecordedEvent<FundingEvent>): FundingHistory {
  if (
    type !== 'GrantRecorded' &&
    type !== 'GrantCorrected' &&
    type !== 'GrantReturned' &&
    type !== 'ContributionReturned'
  )
    return fund;
  if (!data.tradedAt) return fund;
  const itemId = 'itemId' in data ? data.itemId : data.grantId;
  const party = 'enterpriseId' in data ? memberParty(data.enterpriseId) : (data.party ?? creditor(data.action));
  return withFunding(fund, data.fundingId, ({ datedItems = [] }) => ({
    datedItems: [...datedItems, { party, itemId }],
  }));
}

/** Also keeps, as `words`, the pledges from signed papers that another person still has to confirm. */
export const evolveFund = withUnconfirmedCommands((state: FundingState, event: RecordedEvent<FundingEvent>) =>
  withDatedItem(evolveByEvents(state, event), event),
);

/** Until when members can withdraw if the target changes at this time. Undefined if nobody has pledged. */
export const timeToWithdraw = ({ contributions }: Funding, at: Instant): Instant | undefined =>
  contributions.isEmpty() ? undefined : daysAfter(at, 1);

export type PledgeCorrection = Pick<
  RecordedFundingEvent<'PledgeCorrected'>['data'],
  'pledgeId' | 'enterpriseId' | 'amount' | 'inPlaceOf'
>;

/**
 * Sets a member's pledge after the call. If the pledge was entered for the wrong member (`inPlaceOf`), the wrong
 * member's pledge becomes zero.
 * @param boundBy the event that commits a member that had no pledge. It is empty while the correction is being decided.
 */
export function withCorrectedPledge(
  funding: Funding,
  { pledgeId, enterpriseId, amount: pledged, inPlaceOf }: PledgeCorrection,
  boundBy = '' as EventId,
): Funding {
  const contribution = funding.contributions.get(enterpriseId) ?? {
    pledgeId,
    settled: false,
    isLate: true as const,
    boundBy,
  };
  const contributions = funding.contributions.set(enterpriseId, { ...contribution, pledged });
  if (!inPlaceOf) return { ...funding, contributions };
  return {
    ...funding,
    contributions: updateOrThrow(contributions, inPlaceOf, { pledged: money(0, pledged.currency) }),
  };
}

export const withNewGrant = (
  funding: Funding,
  { grantId, amount, goesBack, party }: Pick<Grant, 'amount' | 'goesBack' | 'party'> & { readonly grantId: string },
): Funding => ({
  ...funding,
  grants: funding.grants.set(grantId, { amount, goesBack, owed: amount, settled: false, ...ifSet({ party }) }),
});

/** Returns the fields that change when a correction adds a charge: the contribution or grant is unpaid again. */
const withIncrease = ({ increaseIds = [] }: Contribution | Grant, itemId: string) => ({
  increaseIds: [...increaseIds, itemId],
  settled: false,
});

const withFunding = (
  fund: FundingHistory,
  id: string,
  change: (funding: Funding) => Partial<Funding>,
): FundingHistory => ({
  ...fund,
  fundings: updateOrThrow(fund.fundings, id, change(getOrThrow(fund.fundings, id))),
});

const withGrant = (
  fund: FundingHistory,
  { fundingId, grantId }: { readonly fundingId: string; readonly grantId: string },
  change: Partial<Grant>,
): FundingHistory => withFunding(fund, fundingId, ({ grants }) => ({ grants: updateOrThrow(grants, grantId, change) }));

const withContribution = (
  fund: FundingHistory,
  { fundingId, enterpriseId }: { readonly fundingId: string; readonly enterpriseId: EnterpriseId },
  change: Partial<Contribution>,
): FundingHistory =>
  withFunding(fund, fundingId, ({ contributions }) => ({
    contributions: updateOrThrow(contributions, enterpriseId, change),
  }));

/** What commands on a joint action look up about its funding. */
export type FundingLookups = { readonly funding: StreamState<FundingState> };

function withoutPledge(fund: FundingHistory, { data }: RecordedFundingEvent<'PledgeWithdrawn' | 'PledgeLapsed'>) {
  return withFunding(fund, data.fundingId, ({ contributions }) => ({
    contributions: contributions.delete(data.enterpriseId),
  }));
}
