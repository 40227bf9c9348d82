// Who bears a campaign's costs follows from the campaign, its funding and its accounts. So the proposal's own stream
// can't say it.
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
const loadPool = stateLoader<SharingOutState>(sharingOutStream);

async function describeBearers({ type, data }: RecordedEvent, state: unknown, models: ReadModels) {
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
  const known = { fund: await loadFund(campaignId, models), pool: await loadPool(campaignId, models) };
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
