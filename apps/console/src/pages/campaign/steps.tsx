import { maySend } from '../../api/mutations';
import { Field, MoneyField, SelectByName, EvidenceField, Checkbox } from '../../forms';
import { useVisit, type MemberVisit } from '../../visit';
import { NextSteps } from '../next-steps';
import type { Campaign, CampaignData } from './query';

/**
 * Asks which members had something that each would otherwise have paid for by itself, such as a stand at a fair. Only
 * these members saved something.
 */
function MembersWithStand({ campaign: { fundings } }: { readonly campaign: Campaign }) {
  const { t } = useVisit();
  const calledPledges = fundings.flatMap(({ pledges }) => pledges.filter((pledge) => pledge.called));
  const members = new Map(
    calledPledges.flatMap(({ enterprise }) => (enterprise ? [[enterprise.id, enterprise.name]] : [])),
  );
  return (
    <fieldset class="wide">
      <legend>{t('campaign.membersWithOwnStand')}</legend>
      {[...members].map(([id, name]) => (
        <Checkbox name="enterpriseIds" value={id}>
          {name ?? t('common.erasedName')}
        </Checkbox>
      ))}
    </fieldset>
  );
}

/** The next steps for people who run a campaign. */
export function Steps({ visit: { t }, data }: { readonly visit: MemberVisit; readonly data: CampaignData }) {
  const { id, currency, budget, fundings } = data.campaign!;
  const conditions = {
    closeFunding: fundings.at(-1)?.outcome === null,
    recordCampaignCost: budget !== null,
    // It can be repeated to include later bills.
    endCampaign: true,
  };
  const isOffered = (step: keyof typeof conditions): boolean => conditions[step] && maySend(data.campaign!, step);
  return (
    <NextSteps
      steps={(['closeFunding', 'recordCampaignCost'] as const).filter(isOffered)}
      also={(['endCampaign'] as const).filter(isOffered)}
      textsAt="campaign.steps"
      // Every form sends both. The mutation `closeFunding` takes `actionId`, and the others `campaignId`.
      values={{ campaignId: id, actionId: id }}
      fieldsOf={(step) => {
        if (step === 'closeFunding') return null;
        if (step === 'endCampaign')
          return (
            <>
              {/* `alone` is what a member would pay for the same thing without the others. */}
              {budget?.lines.some(({ alone }) => alone) && <MembersWithStand campaign={data.campaign!} />}
              <Field name="reason" label={t('campaign.cancelReason')} size={32} />
            </>
          );
        // The form for `recordCampaignCost`. Budget lines have no ids: a cost names its line.
        const lines = budget!.lines.map(({ name }) => ({ id: name, name }));
        const suppliers = data.suppliers?.nodes.filter(({ status }) => status === 'ACTIVE') ?? [];
        return (
          <>
            <SelectByName name="line" label={t('sale.fields.costPurpose')} of={lines} />
            <MoneyField name="amount" label={t('meeting.call.amount', { currency })} currency={currency} required />
            <SelectByName
              name="supplierId"
              label={t('sale.fields.owedTo')}
              of={[{ id: '', name: t('sale.fields.owedToUs') }, ...suppliers]}
            />
            <EvidenceField required />
          </>
        );
      }}
    />
  );
}
