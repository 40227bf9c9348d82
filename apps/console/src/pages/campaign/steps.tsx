import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { CheckboxList, Input } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import { CreditorField } from '../../parts/funding/creditor';
import { offered } from '../../parts/funding/steps';
import { ownSteps } from '../../parts/tasks/due';
import { NextSteps } from '../../parts/tasks/next-steps';
import { BudgetFields } from './budget';
import type { Campaign, CampaignData, CampaignProps } from './query';

const isOver = ({ phase }: Campaign): boolean => ['SETTLING', 'CLOSED', 'CANCELLED'].includes(phase);

/** Whether raising money is the next step. */
export const needsMoney = ({ dueSteps }: Campaign): boolean =>
  dueSteps.some(({ command }) => command === 'openFunding');

/** What the people who run a campaign can do: what is due to them, or all the rest. */
export function CampaignSteps({ data, show }: { readonly data: CampaignData; readonly show: 'next' | 'others' }) {
  const visit = useMemberVisit();
  const campaign = data.campaign!;
  const fields = {
    proposeCampaignBudget: <BudgetFields data={data} />,
    recordCampaignCost: <CostFields data={data} />,
    endCampaign: <EndFields campaign={campaign} />,
  };
  const due = ownSteps(visit, campaign, fields);
  const others = offered({
    recordCampaignCost: campaign.budget !== null,
    proposeCampaignBudget: !isOver(campaign),
    // It can be repeated to include later bills.
    endCampaign: true,
  }).filter((step) => maySend(campaign, step) && !due.includes(step));
  // What was done before has other words: a budget is changed, and shares are calculated again.
  const isRepeated = (step: string) => isOver(campaign) || (step === 'proposeCampaignBudget' && show === 'others');
  return (
    <NextSteps
      {...(show === 'next' ? { steps: due } : { also: others })}
      values={{ campaignId: campaign.id }}
      fieldsOf={(step) => fields[step]}
      textOf={(step, name) => (isRepeated(step) ? visit.t.optional(`stepAgain.${step}.${name}`) : undefined)}
    />
  );
}

function CostFields({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { currency, budget, costs } = data.campaign!;
  // Budget lines have no ids: a cost names its line.
  const lines = budget!.lines.map(({ name }) => ({ id: name, name }));
  const unspent = budget!.lines.find(
    ({ name }) => !costs.some(({ line, status }) => line === name && status !== 'VOIDED'),
  );
  return (
    <>
      <Input name="line" label={t('campaign.line')} options={lines} value={unspent?.name} />
      <Input
        name="amount"
        currency={currency}
        value={unspent?.amount}
        expected={{ by: 'line', of: Object.fromEntries(budget!.lines.map(({ name, amount }) => [name, amount])) }}
      />
      <CreditorField suppliers={data.suppliers?.nodes} />
      <Input name="evidence" label={t('funding.invoice')} />
    </>
  );
}

/**
 * Only members who had what each would otherwise have paid for alone, such as a stand at a fair, saved something. Usually
 * all who contributed did. When the shares are calculated again, an empty list keeps those named before.
 */
function EndFields({ campaign }: CampaignProps) {
  const { t } = useVisit();
  const { budget, fundings } = campaign;
  const called = fundings.flatMap(({ pledges }) => pledges.filter((pledge) => pledge.called));
  const members = uniqBy(
    called.flatMap(({ enterprise }) => enterprise ?? []),
    ({ id }) => id,
  );
  return (
    <>
      {members.length > 0 && budget?.lines.some(({ alone }) => alone) && (
        <CheckboxList
          name="enterpriseIds"
          label={t('campaign.membersWithOwnStand')}
          options={members}
          ticked={isOver(campaign) ? [] : members}
        />
      )}
      <Input name="reason" label={t('campaign.cancelReason')} hint={t('campaign.cancelHelp')} />
    </>
  );
}
