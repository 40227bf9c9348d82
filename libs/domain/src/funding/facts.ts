// The facts that fundings give the indicators. A pledge commits a member to an amount, and each later event about that
// money replaces the commitment. A contribution's `boundBy` is the id of the event that made the present commitment.
// The facts are: `responded` (a member joined), `committed` and `exposure` (the amount that a member has committed
// itself to pay), and `tie` (several members raised money together).
import { xor } from 'es-toolkit';
import { money, type EnterpriseId, type EventId, type Money, type NewFact } from '@jointly/kernel';
import { getOrThrow } from '../framework/get-or-throw';
import { requireExisting } from '../framework/existing';
import { withoutFacts, type FactTable } from '../framework/fact-table';
import type { FundingEvent, RecordedFundingEvent } from './events';
import { calculateAmountsToCall, partOfAction, type OfFunding } from './rules';
import { withCorrectedPledge, type Funding, type FundingState } from './state';

/** The facts of a funding: who commits to how much, and who raises money together. */
export const fundingFacts: FactTable<FundingState, FundingEvent> = {
  ContributionPledged: (before, { data, eventId }) => {
    const { enterpriseId, amount } = data;
    const earlierEventId = getFunding(before, data).contributions.get(enterpriseId)?.boundBy;
    const responded = { fact: 'responded', enterprise: enterpriseId, response: 'JOINED' } as const;
    const responseFacts = earlierEventId === undefined ? [{ ...responded, action: partOfAction(data) }] : [];
    return [...responseFacts, ...commitmentFacts(data, enterpriseId, amount, eventId, earlierEventId)];
  },
  PledgeWithdrawn: endedPledgeFacts,
  PledgeLapsed: endedPledgeFacts,
  /** Each member is committed to the amount that it is asked to pay. If the target was missed, this is nothing. */
  FundingClosed: (before, { data, eventId }) => {
    const funding = getFunding(before, data);
    const parties = [...funding.contributions.keys()];
    // Owning a consortium together is not counted as acting together.
    const isActingTogether = data.reached && parties.length > 1 && data.action.kind !== 'consortium';
    const tie = { fact: 'tie', parties, action: partOfAction(data) } as const;
    return [
      ...newCommitmentFacts(data, funding, calculateAmountsToCall(funding), eventId),
      ...(isActingTogether ? [tie] : []),
    ];
  },
  /** Cancelling an open funding ends all commitments. For a closed funding, `ContributionReturned` changes them. */
  FundingCancelled: (before, { data, eventId }) => {
    const funding = getFunding(before, data);
    return funding.outcome ? [] : newCommitmentFacts(data, funding, new Map(), eventId);
  },
  ContributionReturned: (before, { data, eventId }) => {
    const { boundBy } = getOrThrow(getFunding(before, data).contributions, data.enterpriseId);
    return commitmentFacts(data, data.enterpriseId, data.borne, eventId, boundBy);
  },
  /** A member that had no pledge gets a commitment of zero, which `ContributionRecalculated` then replaces. */
  PledgeCorrected: (before, { data, eventId }) => {
    const { enterpriseId: enterprise, amount } = data;
    const funding = getFunding(before, data);
    const hadPledge = funding.contributions.has(enterprise);
    const commitment = hadPledge ? [] : commitmentFacts(data, enterprise, money(0, amount.currency), eventId);
    return [...changedPledgersFacts(data, funding, withCorrectedPledge(funding, data)), ...commitment];
  },
  ContributionRecalculated: (before, { data, eventId }) => {
    if (data.difference.minor === 0) return [];
    const { boundBy } = getOrThrow(getFunding(before, data).contributions, data.enterpriseId);
    return commitmentFacts(data, data.enterpriseId, data.amount, eventId, boundBy);
  },
  ...withoutFacts(
    'FundingDeadlineMoved',
    'FundingTargetCorrected',
    'GrantCorrected',
    'FundingOpened',
    'GrantRecorded',
    'GrantBridged',
    'GrantSettlementRecorded',
    'GrantWithdrawn',
    'GrantReturned',
    'ContributionCalled',
    'ContributionSettlementRecorded',
  ),
};

const getFunding = (state: FundingState, { fundingId }: OfFunding): Funding =>
  getOrThrow(requireExisting(state).fundings, fundingId);

export const listPledgers = ({ contributions }: Funding): EnterpriseId[] => [
  ...contributions.filter(({ pledged }) => pledged.minor > 0).keys(),
];

/** Corrects who joined, and who raised the money together, after a called pledge was added, moved or withdrawn. */
function changedPledgersFacts(ids: OfFunding, before: Funding, after: Funding): NewFact[] {
  const earlierParties = listPledgers(before);
  const parties = listPledgers(after);
  const action = partOfAction(ids);
  const answers = xor(earlierParties, parties).map((enterprise): NewFact => {
    return { fact: 'responded', enterprise, response: parties.includes(enterprise) ? 'JOINED' : 'NONE', action };
  });
  const changesTie = answers.length > 0 && Math.max(earlierParties.length, parties.length) > 1;
  return changesTie ? [...answers, { fact: 'tie', parties, action, isCorrection: true }] : answers;
}

/**
 * Builds the facts that commit a member to an amount. No part of the amount is secured.
 * @param eventId the event that makes the commitment
 * @param earlierEventId the event whose commitment is replaced, if there is one
 */
function commitmentFacts(
  ids: OfFunding,
  enterprise: EnterpriseId,
  value: Money,
  eventId: EventId,
  earlierEventId?: EventId,
): NewFact[] {
  const factId = (event: EventId): string => `${event}/committed/${enterprise}`;
  const factIds = { id: factId(eventId), ...(earlierEventId !== undefined && { supersedes: factId(earlierEventId) }) };
  const action = partOfAction(ids);
  const secured = money(0, value.currency);
  return [
    { fact: 'committed', enterprise, value, binding: value.minor > 0, action, ...factIds },
    { fact: 'exposure', enterprise, value, secured, action },
  ];
}

/** Commits each member to its amount, or to nothing if it has none. */
const newCommitmentFacts = (
  ids: OfFunding,
  funding: Funding,
  amounts: ReadonlyMap<EnterpriseId, Money>,
  eventId: EventId,
): NewFact[] =>
  [...funding.contributions].flatMap(([enterprise, { boundBy }]) =>
    commitmentFacts(ids, enterprise, amounts.get(enterprise) ?? money(0, funding.target.currency), eventId, boundBy),
  );

function endedPledgeFacts(
  before: FundingState,
  { data, eventId }: RecordedFundingEvent<'PledgeWithdrawn' | 'PledgeLapsed'>,
): NewFact[] {
  const { pledged, boundBy } = getOrThrow(getFunding(before, data).contributions, data.enterpriseId);
  return commitmentFacts(data, data.enterpriseId, money(0, pledged.currency), eventId, boundBy);
}
