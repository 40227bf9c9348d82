// Corrects pledges after the call, which is when a funding closes and members are asked to pay. A pledge can have the
// wrong amount, be entered for the wrong member, or have been left out.
// A `fund` has all fundings of one joint action. A funding has an `outcome` once it has closed.
import { Type } from '@sinclair/typebox';
import {
  accept,
  described,
  ifSet,
  optional,
  type EnterpriseId,
  type JsonObject,
  type Money,
  type StreamState,
} from '@jointly/kernel';
import { requiresMembership, type MemberLookups } from '../authority';
import { noSuch } from '../framework/refusals';
import { amountSchema, idSchema } from '../framework/schemas';
import { enterpriseStream } from '../framework/streams';
import { everMandated, type EnterpriseState } from '../party-states/enterprise/state';
import { areValidAmounts } from '../joint-action/amounts';
import { notInOwnMatter } from '../joint-action/another-person';
import { memberFundingCommand, unequalPledgeRefusal, type FundRule } from './funding-command';
import { finalContributionsRefusal, pledgeCorrectionEvents } from './recalculation';
import { refusal } from './refusals';
import { currentFunding, maxContributions } from './rules';
import type { Funding, FundingHistory } from './state';

export interface CorrectedPledge {
  readonly enterpriseId: EnterpriseId;
  readonly amount: Money;
  /** The id of the wrong pledge. */
  readonly corrects?: string;
  /** Set if the member only gave money to a campaign, and did not take part in it. */
  readonly onlyPaid?: boolean;
}

interface FoundPledge {
  readonly funding: Funding;
  /** The member for which the pledge was entered by mistake, if there is one. */
  readonly inPlaceOf?: EnterpriseId;
}

/** Whether the member has a pledge in the funding. A pledge that was withdrawn after the call has the amount zero. */
function hasPledgeIn(funding: Funding | undefined, member: EnterpriseId): boolean {
  const pledgedAmount = funding?.contributions.get(member)?.pledged.minor ?? 0;
  return pledgedAmount !== 0;
}

/** Finds the funding that has the wrong pledge. If the input names no pledge, this returns the latest funding. */
export function findFundingOfCorrectedPledge(
  fund: FundingHistory,
  { enterpriseId, corrects }: CorrectedPledge,
): FoundPledge | undefined {
  if (corrects === undefined) return { funding: currentFunding(fund) };
  for (const funding of fund.fundings.values()) {
    const holder = funding.contributions.findKey(({ pledgeId, pledged }) => pledgeId === corrects && pledged.minor > 0);
    if (holder) return holder === enterpriseId ? { funding } : { funding, inPlaceOf: holder };
  }
  return undefined;
}

/**
 * Whether a member whose pledge is added after a campaign's end took part in it. Undefined for any other correction.
 */
export function findTookPart(fund: FundingHistory, pledge: CorrectedPledge): boolean | undefined {
  const { funding, inPlaceOf } = findFundingOfCorrectedPledge(fund, pledge) ?? {};
  const isForEndedCampaign = fund.action.kind === 'campaign' && funding?.outcome === 'SPENT';
  if (!isForEndedCampaign) return undefined;
  const isAddedPledge = !inPlaceOf && !hasPledgeIn(funding, pledge.enterpriseId);
  return isAddedPledge ? !pledge.onlyPaid : undefined;
}

const pledgeWasCalled: FundRule<CorrectedPledge> = (fund, { data }) => {
  const { funding } = findFundingOfCorrectedPledge(fund, data) ?? {};
  if (!funding) return noSuch('pledge', 'corrects');
  return funding.outcome ? finalContributionsRefusal(fund, funding) : refusal('PLEDGE_NOT_CALLED');
};

/** A former member's pledge can be corrected, but it gets no new one. */
const canGetPledge: FundRule<CorrectedPledge, MemberLookups> = (fund, command, known) => {
  const { enterpriseId, amount } = command.data;
  const { funding, inPlaceOf } = findFundingOfCorrectedPledge(fund, command.data) ?? {};
  const hasPledge = hasPledgeIn(funding, enterpriseId);
  // The amount zero withdraws a pledge, so it is allowed only for a pledge that the member itself has.
  const correctsOwnPledge = hasPledge && !inPlaceOf;
  if (amount.minor === 0 && !correctsOwnPledge) return refusal('AMOUNT_NOT_POSITIVE', { field: 'amount' });
  if (!funding || hasPledge) return undefined;
  if (funding.contributions.size >= maxContributions) return refusal('TOO_MANY_PLEDGES', { most: maxContributions });
  return requiresMembership(command, fund, known);
};

const keepsEqualShares: FundRule<CorrectedPledge> = (fund, { data }) => {
  const found = findFundingOfCorrectedPledge(fund, data);
  return found && unequalPledgeRefusal(found.funding, data.amount);
};

/** `wrongMember` is looked up only if the pledge was entered for another member. */
type Lookups = MemberLookups & { readonly wrongMember?: StreamState<EnterpriseState> };

/** Refuses an actor who ever acted for the wrong member, since the correction frees that member from its pledge. */
const releasesNoOwnFirm: FundRule<CorrectedPledge, Lookups> = (_fund, { actor }, { wrongMember }) =>
  wrongMember && everMandated(wrongMember.state, actor) ? refusal('OWN_MATTER') : undefined;

/**
 * Finds the member for which the pledge was entered by mistake. `data` is the input of the correction or of its
 * confirmation. A confirmation names the waiting correction by `wordId`, and `said` is that correction's input.
 */
function findWrongMember(fund: FundingHistory, data: JsonObject = {}): EnterpriseId | undefined {
  const input = fund.words.get(data['wordId'] as string)?.said ?? data;
  return findFundingOfCorrectedPledge(fund, input as unknown as CorrectedPledge)?.inPlaceOf;
}

const fields = {
  amount: described(amountSchema, 'The amount that the member really pledged. Zero withdraws its pledge.'),
  corrects: optional(
    idSchema,
    'The wrong pledge. If it was entered for another member, that member has none afterwards. Absent for the member’s own in the latest funding, or to add one that was left out.',
  ),
  onlyPaid: optional(
    Type.Boolean(),
    'For a pledge that is added to an ended campaign. Set if the member did not have what each would have paid for alone, such as a stand. Otherwise its saving is counted like the others’.',
  ),
};

export const CorrectPledge = memberFundingCommand<MemberLookups, typeof fields>({
  type: 'CorrectPledge',
  description:
    'A coordinator corrects or adds a pledge after the funding has closed, with a signed paper as evidence. All contributions are calculated again, within the pledges. If the target is no longer reached, no other member owes more than before. It takes two people.',
  fields,
  mandate: 'PLEDGE',
  // The correction waits until a second person confirms it.
  binds: true,
  // A coordinator who never acted for the member records it. The member's own delegate can't.
  witnesses: ['COORDINATOR'],
  // It replaces the member's earlier papers that still wait for confirmation.
  replacesUnconfirmed: true,
  lookupsOf: (fund, association, data) => {
    const wrongId = findWrongMember(fund, data);
    return wrongId ? { wrongMember: enterpriseStream(association, wrongId) } : {};
  },
  rules: [
    notInOwnMatter,
    pledgeWasCalled,
    releasesNoOwnFirm,
    areValidAmounts('amount'),
    canGetPledge,
    keepsEqualShares,
  ],
  allowedWhenClosed: true,
  decide: (command, fund) => {
    const { enterpriseId, amount, consent } = command.data;
    const { funding = currentFunding(fund), inPlaceOf } = findFundingOfCorrectedPledge(fund, command.data) ?? {};
    const tookPart = findTookPart(fund, command.data);
    const correction = { enterpriseId, amount, consent, ...ifSet({ inPlaceOf, tookPart }) };
    return accept(...pledgeCorrectionEvents(command, fund, funding, correction));
  },
});
