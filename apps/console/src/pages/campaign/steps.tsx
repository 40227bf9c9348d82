import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { CheckboxList, Input } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import { counts } from '../../parts/funding/query';
import { offered } from '../../parts/funding/steps';
import { ownSteps } from '../../parts/tasks/due';
import { NextSteps } from '../../parts/tasks/next-steps';
import { BudgetFields } from './budget';
import { CostFields } from './costs';
import { isOver } from './stage';
import type { Campaign, CampaignData, CampaignProps } from './query';
import { isOpened } from '../../parts/corrections/row-forms';

/** Whether raising money is the next step. */
export const needsMoney = ({ dueSteps }: Campaign): boolean =>
  dueSteps.some(({ command }) => command === 'openFunding');

/** What the people who run a campaign can do: what is due to them, or all the rest. */
export function CampaignSteps({ data, show }: { readonly data: CampaignData; readonly show: 'next' | 'others' }) {
  const visit = useMemberVisit();
  const campaign = data.campaign!;
  const fields = {
    proposeCampaignBudget: <BudgetFields data={data} />,
    recordCampaignCost: <CostFields campaign={campaign} suppliers={data.suppliers?.nodes} />,
    endCampaign: <EndFields campaign={campaign} />,
  };
  // A correction that is open has the same mutation, and its refusal would show in both forms.
  const due = ownSteps(visit, campaign, fields).filter((step) => !isOpened(visit, step));
  const others = offered({
    recordCampaignCost: campaign.budget !== null,
    // A budget that exists is corrected from its table.
    proposeCampaignBudget: !isOver(campaign) && !campaign.budget && !campaign.proposedBudget,
    // It can be repeated, to name other members or to include what the accounts have lost.
    endCampaign: campaign.budget !== null,
  }).filter((step) => maySend(campaign, step) && !due.includes(step) && !isOpened(visit, step));
  return (
    <NextSteps
      {...(show === 'next' ? { steps: due } : { also: others })}
      values={{ campaignId: campaign.id }}
      fieldsOf={(step) => fields[step]}
      textOf={(step, name) => (isOver(campaign) ? visit.t.optional(`stepAgain.${step}.${name}`) : undefined)}
    />
  );
}

/**
 * Only members who had what each would otherwise have paid for alone, such as a stand at a fair, saved something. Usually
 * all who contributed did. When the shares are calculated again, those named before are ticked.
 */
function EndFields({ campaign }: CampaignProps) {
  const { t } = useVisit();
  const { budget, fundings, participants } = campaign;
  const named = participants.flatMap(({ enterprise }) => enterprise ?? []);
  const called = fundings.flatMap(({ pledges }) => pledges.filter((pledge) => pledge.called && counts(pledge)));
  const members = uniqBy([...called.flatMap(({ enterprise }) => enterprise ?? []), ...named], ({ id }) => id);
  return (
    <>
      {members.length > 0 && budget?.lines.some(({ alone }) => alone) && (
        <CheckboxList
          name="enterpriseIds"
          label={t('campaign.membersWithOwnStand')}
          options={members}
          ticked={isOver(campaign) ? named : members}
        />
      )}
      {isOver(campaign) && <Input name="reason" label={t('campaign.cancelReason')} hint={t('campaign.cancelHelp')} />}
    </>
  );
}
