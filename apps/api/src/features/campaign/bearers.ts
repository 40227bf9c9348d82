// Shows the person who approves a change of a campaign how its costs would then be divided among members, grantors and
// the association. The domain does the calculation. It needs the campaign, its funding and its accounts, which are
// three streams of events, so this file loads those that the proposal does not come with.
import {
  campaignStream,
  CorrectGrant,
  describeBearersAtEnd,
  describeBearersWithCost,
  describeBearersWithGrant,
  EndCampaign,
  fundingStream,
  listChanges,
  sharingOutStream,
  WithdrawGrant,
  type Campaign,
  type FieldChange,
  type FundingHistory,
  type FundingState,
  type SharingOutState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';
import { stateLoader } from '../../core/queries/states';

const loadCampaign = stateLoader<Campaign>(campaignStream);
const loadFund = stateLoader<FundingState>(fundingStream);
const loadAccountTotals = stateLoader<SharingOutState>(sharingOutStream);

/** @param state the state of the proposal's stream: the funding for a change of a grant, and otherwise the campaign */
async function describeBearers({ type, data }: RecordedEvent, state: unknown, models: ReadModels) {
  // `said` is the input of the command that waits for approval.
  const input = data['said'] as JsonObject;
  if (data['command'] === CorrectGrant.type || data['command'] === WithdrawGrant.type) {
    const fund = state as FundingHistory;
    if (fund.action.kind !== 'campaign') return {};
    return describeBearersWithGrant(await loadCampaign(fund.action.id, models), fund, input);
  }
  const isEnd = data['command'] === EndCampaign.type;
  if (!isEnd && type !== 'CampaignCostRecorded') return {};
  const campaign = state as Campaign;
  const { campaignId } = campaign;
  const known = { fund: await loadFund(campaignId, models), pool: await loadAccountTotals(campaignId, models) };
  return isEnd
    ? describeBearersAtEnd(campaign, known, input)
    : describeBearersWithCost(campaign, known, data['costId'] as string);
}

/** Returns the figures for a campaign's waiting end, cost or change of a grant, and none for any other proposal. */
export async function bearersOfCampaignCosts(
  event: RecordedEvent,
  state: unknown,
  models: ReadModels,
): Promise<FieldChange[]> {
  return listChanges({}, await describeBearers(event, state, models), {});
}
