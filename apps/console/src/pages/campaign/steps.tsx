import { maySend } from '../../api/mutations';
import { CheckboxList, Input, Stack } from '../../components';
import { useVisit } from '../../visit';
import { CreditorField } from '../../parts/funding/creditor';
import { isFunded, isOpen, offered } from '../../parts/funding/steps';
import { NextSteps } from '../../parts/tasks/next-steps';
import { BudgetFields } from './budget';
import type { Campaign, CampaignData } from './query';

export const isOver = ({ phase }: Campaign): boolean => ['SETTLING', 'CLOSED', 'CANCELLED'].includes(phase);

/**
 * Whether raising money is the next step. It is not once there are costs without a funding: the association pays those.
 */
export const needsMoney = (campaign: Campaign): boolean =>
  campaign.phase === 'UNDERWAY' && !isFunded(campaign) && campaign.costs.length === 0;

/** The budget comes first. Costs are then recorded until each line has one, and the campaign ends. */
function chooseNextStep(campaign: Campaign) {
  const { budget, proposedBudget, costs } = campaign;
  if (isOver(campaign)) return undefined;
  if (!budget) return proposedBudget ? undefined : 'proposeCampaignBudget';
  if (isOpen(campaign) || needsMoney(campaign)) return undefined;
  const isSpent = budget.lines.every(({ name }) =>
    costs.some(({ line, status }) => line === name && status !== 'VOIDED'),
  );
  return isSpent ? 'endCampaign' : 'recordCampaignCost';
}

/** What the people who run a campaign can do: its next step, or all the others. */
export function CampaignSteps({ data, show }: { readonly data: CampaignData; readonly show: 'next' | 'others' }) {
  const campaign = data.campaign!;
  const possible = offered({
    recordCampaignCost: campaign.budget !== null && maySend(campaign, 'recordCampaignCost'),
    proposeCampaignBudget: !isOver(campaign) && maySend(campaign, 'proposeCampaignBudget'),
    // It can be repeated to include later bills.
    endCampaign: maySend(campaign, 'endCampaign'),
  });
  const next = chooseNextStep(campaign);
  const fields = {
    proposeCampaignBudget: <BudgetFields data={data} />,
    recordCampaignCost: <CostFields data={data} />,
    endCampaign: <EndFields campaign={campaign} />,
  };
  const forms = { values: { campaignId: campaign.id }, fieldsOf: (step: keyof typeof fields) => fields[step] };
  if (show === 'next') return <NextSteps steps={possible.filter((step) => step === next)} {...forms} />;
  const others = possible.filter((step) => step !== next);
  // What was done before has other words: a budget is changed, and shares are calculated again.
  const isRepeated = (step: string) => isOver(campaign) || step === 'proposeCampaignBudget';
  return (
    <Stack isTight>
      <NextSteps also={others.filter(isRepeated)} isRepeated {...forms} />
      <NextSteps also={others.filter((step) => !isRepeated(step))} {...forms} />
    </Stack>
  );
}

function CostFields({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { currency, budget, costs } = data.campaign!;
  // Budget lines have no ids: a cost names its line.
  const lines = budget!.lines.map(({ name }) => ({ id: name, name }));
  const unspent = lines.find(({ name }) => !costs.some(({ line }) => line === name));
  return (
    <>
      <Input name="line" label={t('campaign.line')} options={lines} value={unspent?.id} />
      <Input
        name="amount"
        currency={currency}
        expected={{ by: 'line', of: Object.fromEntries(budget!.lines.map(({ name, amount }) => [name, amount])) }}
      />
      <CreditorField suppliers={data.suppliers?.nodes} />
      <Input name="evidence" label={t('funding.invoice')} />
    </>
  );
}

/** Only members who had what each would otherwise have paid for alone, such as a stand at a fair, saved something. */
function EndFields({ campaign: { budget, fundings } }: { readonly campaign: Campaign }) {
  const { t } = useVisit();
  const called = fundings.flatMap(({ pledges }) => pledges.filter((pledge) => pledge.called));
  const members = called.flatMap(({ enterprise }) => enterprise ?? []);
  return (
    <>
      {members.length > 0 && budget?.lines.some(({ alone }) => alone) && (
        <CheckboxList name="enterpriseIds" label={t('campaign.membersWithOwnStand')} options={members} />
      )}
      <Input name="reason" label={t('campaign.cancelReason')} hint={t('campaign.cancelHelp')} />
    </>
  );
}
