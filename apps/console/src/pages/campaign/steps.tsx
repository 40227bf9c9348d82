import { partition, uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { CheckboxList, Input } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import { isCountedPledge } from '../../parts/funding/query';
import { offered } from '../../parts/funding/steps';
import { ownSteps } from '../../parts/tasks/due';
import { NextSteps } from '../../parts/tasks/next-steps';
import { BudgetFields } from './budget';
import { CostFields, FinalCostFields } from './costs';
import { isOver } from './stage';
import type { Campaign, CampaignData, CampaignProps } from './query';

/** Whether raising money is the next step. */
export const needsMoney = ({ dueSteps }: Campaign): boolean =>
  dueSteps.some(({ command }) => command === 'openFunding');

/** Shows the steps that are due for an officer. The other steps that run a campaign go into the page's menu. */
export function CampaignSteps({ data }: { readonly data: CampaignData }) {
  const visit = useMemberVisit();
  const { campaign } = data;
  const fields = {
    proposeCampaignBudget: <BudgetFields data={data} />,
    recordCampaignCost: <CostFields campaign={campaign} suppliers={data.suppliers?.nodes} />,
    endCampaign: (
      <>
        {campaign.fair && !isOver(campaign) && (
          <FinalCostFields campaign={campaign} suppliers={data.suppliers?.nodes} />
        )}
        <EndFields campaign={campaign} />
      </>
    ),
  };
  const dueSteps = ownSteps(visit, campaign, fields);
  const fittingSteps = offered({
    recordCampaignCost: campaign.budget !== null,
    // A budget that exists is changed with `CorrectBudget`.
    proposeCampaignBudget: !isOver(campaign) && !campaign.budget && !campaign.proposedBudget,
    // A campaign can be ended again, to name other members or to include what the accounts have lost.
    endCampaign: campaign.budget !== null && !(campaign.fair && campaign.phase === 'FUNDING'),
  });
  const otherSteps = fittingSteps.filter((step) => maySend(campaign, step) && !dueSteps.includes(step));
  // While the campaign runs, costs are everyday work, even if every line has one already.
  const [everydaySteps, rareSteps] = partition(
    otherSteps,
    (step) => step === 'recordCampaignCost' && campaign.phase === 'UNDERWAY' && !campaign.fair,
  );
  return (
    <NextSteps
      steps={dueSteps}
      buttons={everydaySteps}
      also={rareSteps}
      values={{ campaignId: campaign.id }}
      fieldsOf={(step) => fields[step]}
      textOf={(step, name) => {
        if (isOver(campaign)) return visit.t.optional(`stepAgain.${step}.${name}`);
        return campaign.fair ? visit.t.optional(`fair.step.${step}.${name}`) : undefined;
      }}
    />
  );
}

/**
 * The fields that end a campaign. The officer ticks the members who got something that they would otherwise have paid
 * for alone, such as a stand at a fair, since only these members saved money. At first, all contributors are ticked.
 * When the campaign is ended again, the members that were named before are ticked.
 */
function EndFields({ campaign }: CampaignProps) {
  const { t } = useVisit();
  const { budget, fundings, participants } = campaign;
  const earlierParticipants = participants.flatMap(({ enterprise }) => enterprise ?? []);
  // A pledge is called when the member is asked to pay it. `isCountedPledge` leaves out pledges that were withdrawn.
  const calledPledges = fundings.flatMap(({ pledges }) =>
    pledges.filter((pledge) => pledge.called && isCountedPledge(pledge)),
  );
  const contributors = calledPledges.flatMap(({ enterprise }) => enterprise ?? []);
  const members = uniqBy([...contributors, ...earlierParticipants], ({ id }) => id);
  const usualDayHint = campaign.fair ? 'fair.lastDayHint' : 'campaign.lastDayHint';
  const hasPricesAlone = budget?.lines.some(({ alone }) => alone);
  return (
    <>
      {members.length > 0 && hasPricesAlone && (
        <CheckboxList
          name="enterpriseIds"
          label={t('campaign.membersWithOwnStand')}
          {...(campaign.fair && !isOver(campaign) && { hint: t('fair.standsHint') })}
          options={members}
          ticked={isOver(campaign) ? earlierParticipants : members}
        />
      )}
      <Input
        name="happenedAt"
        day="start"
        label={t('campaign.lastDay')}
        hint={t(isOver(campaign) ? 'common.keepsDay' : usualDayHint)}
      />
      {isOver(campaign) && <Input name="reason" label={t('campaign.cancelReason')} hint={t('campaign.cancelHelp')} />}
    </>
  );
}
