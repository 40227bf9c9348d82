// Ends a campaign, such as a joint stand at a fair. The end records what was spent and what each member saved. The
// campaign's fundings, through which members and grantors paid, then return what is left. An end with a `reason` is a
// cancellation. A campaign can be ended again to correct its figures.
import { Type } from '@sinclair/typebox';
import { sumBy, uniq } from 'es-toolkit';
import {
  accept,
  ifSet,
  inputRefusal,
  money,
  optional,
  sumAmounts,
  type Command,
  type EnterpriseId,
  type Instant,
  type StreamState,
} from '@jointly/kernel';
import { dateRefusal } from '../../accounts/state/dates';
import { noSuch } from '../../framework/refusals';
import { coordinatorsAndTreasurers, needsSecondPerson, type AssociationLookups } from '../../authority';
import { listRaisedFundings, openOrRaisedFundings, maxContributions, totalCalled } from '../../funding/rules';
import type { FundingLookups } from '../../funding/state';
import { enterpriseIdSchema, instantSchema, reasonSchema } from '../../framework/schemas';
import type { PoolTotalsState } from '../../accounts/pool';
import { sharingOutStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { withAnyInput } from '../../framework/replacing';
import { campaignCommand, type CampaignRule } from './budget';
import type { CampaignData, CampaignEvent } from './events';
import { refusal } from './refusals';
import { calculateSpent, endedAgainEvent, shareSpending, totalSpent, withCampaignFunding } from './savings';
import type { Campaign } from './state';
import { findOpenFunding } from '../../funding/holds';
import { findUsualDay, moveCosts, releaseHeldCosts } from './last-day';
import { listPledgers } from '../../funding/facts';
import { areValidCosts, finalCostsSchema, listOverspentCosts, recordFinalCosts, withFinalCosts } from './final-costs';

type MoneyLookups = AssociationLookups & FundingLookups & { readonly pool: StreamState<PoolTotalsState> };

type EndInput = { readonly reason?: string };

/** Takes a recorded end, whose reason may be encrypted, or the input for one. */
const isCancelled = (end: { readonly reason?: unknown } | undefined): boolean => end?.reason !== undefined;

const nothingWaits: CampaignRule = ({ costs }) =>
  costs.some(({ awaitsApproval, voided }) => awaitsApproval === true && !voided) ? refusal('COSTS_PENDING') : undefined;

/** The members that were billed for a fair. Other campaigns have none. */
const listJoined = ({ fair }: Campaign, { funding }: FundingLookups): EnterpriseId[] =>
  fair ? listRaisedFundings(funding.state).flatMap(listPledgers) : [];

/** Without a reason, a cancelled campaign would count as held. Only a billed fair can be restored in this way. */
const repeatsTheReason: CampaignRule<EndInput, MoneyLookups> = (campaign, { data }, known) =>
  isCancelled(campaign.ended) && !isCancelled(data) && listJoined(campaign, known).length === 0
    ? inputRefusal('reason', 'must be given again, because this was cancelled')
    : undefined;

interface Exhibiting {
  /** The members that had what each would have paid for alone, such as a stand at a fair. */
  readonly enterpriseIds?: readonly EnterpriseId[];
}

/** Who had a stand if the command names nobody: those named at an earlier end, or else all who joined a fair. */
function listUsualExhibitors(campaign: Campaign, isCancellation: boolean, known: FundingLookups) {
  const namedBefore = campaign.ended?.enterpriseIds ?? [];
  const wasHeld = campaign.ended && !isCancelled(campaign.ended);
  return isCancellation || wasHeld || namedBefore.length > 0 ? namedBefore : uniq(listJoined(campaign, known)).sort();
}

const haveContributed: CampaignRule<Exhibiting, MoneyLookups> = (_campaign, { data }, { funding }) => {
  const fundings = openOrRaisedFundings(funding.state);
  const hasPledged = (id: EnterpriseId) => fundings.some(({ contributions }) => contributions.get(id)?.pledged.minor);
  const index = (data.enterpriseIds ?? []).findIndex((id) => !hasPledged(id));
  return index < 0 ? undefined : noSuch('contributor', `enterpriseIds.${index}`);
};

/** A fair can't end while members can still join. That would close its funding, and nobody could be billed. */
const fairIsBilled: CampaignRule<EndInput, MoneyLookups> = (_campaign, { data }, { funding }) => {
  if (!findOpenFunding(funding.state)?.fixedPledge || isCancelled(data)) return undefined;
  return inputRefusal('reason', 'is needed to cancel the fair. To end it, wait until its funding is closed');
};

const hasHappenedByNow: CampaignRule<{ readonly happenedAt?: Instant }> = (_campaign, { data, now }) =>
  dateRefusal(data.happenedAt, now, undefined, 'happenedAt');

const fields = {
  costs: finalCostsSchema,
  happenedAt: optional(
    instantSchema,
    'Its last day, on which it counts in the books and the results. Absent for the day of its earlier end, or else of a past fair, or else for now.',
  ),
  reason: optional(reasonSchema, 'Why it was cancelled. Absent if it took place.'),
  enterpriseIds: optional(
    Type.Array(enterpriseIdSchema, { maxItems: maxContributions, uniqueItems: true }),
    'The contributing members that had what each would have paid for alone, such as a stand. Only these members have a saving; what other members paid towards it is their loss. Absent to keep those named before; at first, there are none, or all who joined a fair.',
  ),
};

/**
 * Whether the end needs a second person. It does if money was raised, and the campaign is cancelled or restored.
 * It also does at a first end with less than half of that money spent, which has much the same effect.
 */
function givesUpRaisedMoney(campaign: Campaign, { data }: Command<EndInput>, { funding }: FundingLookups) {
  const raisedFundings = listRaisedFundings(funding.state);
  if (raisedFundings.length === 0) return false;
  const cancelsOrRestores = isCancelled(data) !== isCancelled(campaign.ended);
  if (cancelsOrRestores) return true;
  if (campaign.ended) return false;
  const askedOfMembers = sumBy(raisedFundings, totalCalled);
  const hasSpentLessThanHalf = 2 * totalSpent(campaign) < askedOfMembers;
  return hasSpentLessThanHalf;
}

export const EndCampaign = needsSecondPerson(
  campaignCommand<MoneyLookups, typeof fields>({
    type: 'EndCampaign',
    description:
      'A coordinator or treasurer ends a campaign that took place, or cancels it. What is left of the money goes back to grantors and members, in the grants’ order of repayment. Later costs and corrections change everybody’s part at once. Ending it again also counts what the accounts have lost since; for a cancelled campaign, repeat the reason. Without it, two people restore a billed fair. It takes two people once money was raised, if it is cancelled or has spent less than half of what members were asked to pay.',
    fields,
    lookups: ({ association, data }) => ({
      ...withCampaignFunding({ association, data }),
      pool: sharingOutStream(association, data.campaignId),
    }),
    allowed: coordinatorsAndTreasurers,
    rules: [nothingWaits, repeatsTheReason, haveContributed, hasHappenedByNow, areValidCosts, fairIsBilled],
    replacesWaiting: withAnyInput,
    decide: (command, campaign, known) => {
      const { happenedAt, costs = [], ...data } = command.data;
      const { funding, pool } = known;
      const spent = money(calculateSpent(campaign, pool.state) + sumAmounts(costs), campaign.currency);
      const fundings = openOrRaisedFundings(funding.state);
      const isCancellation = isCancelled(data);
      const { enterpriseIds = listUsualExhibitors(campaign, isCancellation, known) } = data;
      const shares = shareSpending(withFinalCosts(campaign, { costs }), { ...data, spent, enterpriseIds }, fundings);
      const cancellationFields =
        isCancellation &&
        ifSet({
          openFundingId: findOpenFunding(funding.state)?.fundingId,
          lapsedBudgetId: campaign.proposed?.budgetId,
        });
      const date = happenedAt ? { tradedAt: happenedAt } : findUsualDay(campaign, command.now, isCancellation);
      const postings = { ...(date.tradedAt && moveCosts(campaign, date.tradedAt)), ...releaseHeldCosts(campaign) };
      return accept<CampaignEvent>(...recordFinalCosts(command, campaign, date, known), {
        type: 'CampaignEnded',
        data: { ...data, ...date, ...postings, spent, enterpriseIds, ...shares, ...cancellationFields },
      });
    },
  }),
  (campaign, command, known) =>
    campaign.status !== 'ABSENT' &&
    (listOverspentCosts(campaign, command.data).length > 0 ||
      givesUpRaisedMoney(withFinalCosts(campaign, command.data), command, known)),
);

const mistakenFields = {
  wrongId: optional(enterpriseIdSchema, 'The member that never pledged. It no longer counts as having had a stand.'),
  rightId: optional(enterpriseIdSchema, 'The member that takes its place.'),
  addedId: optional(enterpriseIdSchema, 'The member whose pledge was left out. It counts as having had a stand.'),
};

/**
 * Whether a member whose pledge is added after the end gets a saving. It gets none if the campaign was cancelled. It
 * also gets none if there were other contributors and the end named none of them as having had a stand.
 */
function countsSavings(ended: CampaignData<'CampaignEnded'>, addedId: EnterpriseId, { funding }: FundingLookups) {
  const hasOtherContributors = openOrRaisedFundings(funding.state).some(({ contributions }) =>
    contributions.some(({ pledged }, enterpriseId) => pledged.minor > 0 && enterpriseId !== addedId),
  );
  const namesMembersWithStand = ended.enterpriseIds.length > 0;
  return !isCancelled(ended) && (namesMembersWithStand || !hasOtherContributors);
}

/** Does nothing before the campaign has ended, since the end will use the corrected figures anyway. */
export const RecountCampaign = campaignCommand<AssociationLookups & FundingLookups, typeof mistakenFields>({
  type: 'RecountCampaign',
  description:
    'The system calculates everybody’s part of an ended campaign again, after a pledge or a grant was corrected.',
  fields: mistakenFields,
  lookups: withCampaignFunding,
  allowed: [systemOnly],
  decide: ({ data: { wrongId, rightId, addedId } }, campaign, known) => {
    if (!campaign.ended) return accept();
    // The right member takes the wrong one's place. Without a right member, the wrong one is only removed.
    const namedIds = campaign.ended.enterpriseIds
      .map((id) => (id === wrongId ? rightId : id))
      .filter((id) => id !== undefined);
    const addedIds = addedId && countsSavings(campaign.ended, addedId, known) ? [addedId] : [];
    return accept(
      endedAgainEvent(campaign, { ...campaign.ended, enterpriseIds: uniq([...namedIds, ...addedIds]) }, known),
    );
  },
});
