import { maySend } from '../../api/mutations';
import { MoneyField, MutationForm } from '../../forms';
import type { Translate } from '@jointly/languages';
import type { Formatter } from '../../texts/formatter';
import { useVisit, type Firm } from '../../visit';
import type { Campaign, Funding } from './query';

type Pledge = Funding['pledges'][number];

interface OfMember {
  readonly firm: Firm;
  readonly campaign: Campaign;
}

interface GiveProps {
  readonly firm: Firm;
  /** The campaign or the asset that the money is for. */
  readonly action: Pick<Campaign, 'id' | 'currency' | 'viewerActions'>;
  readonly funding: Funding | undefined;
}

/**
 * The member's contribution: the most that it may be until the funding is complete, and the exact amount afterwards.
 */
export function Contribution({ firm, action, funding }: GiveProps) {
  const { t, format } = useVisit();
  // A pledge is not called if too little money came together, or enough without it.
  const ownPledge = funding?.pledges.find(
    ({ enterprise, status }) => enterprise?.id === firm.id && !['WITHDRAWN', 'NOT_CALLED'].includes(status),
  );
  const mayChange = funding && maySend(action, 'pledge');
  if (!ownPledge && !mayChange) return funding?.outcome === 'FAILED' ? <p>{t('campaign.failed')}</p> : null;
  // What the member bore in the end; before that, what it was asked to pay, or what it pledged.
  const amount = ownPledge && (ownPledge.borne ?? ownPledge.called ?? ownPledge.amount);
  const ids = { actionId: action.id, enterpriseId: firm.id };
  return (
    <section>
      {ownPledge && amount && (
        <>
          <h2>{statusInWords(t, format, ownPledge)}</h2>
          <p class="big">
            <b>{ownPledge.called ? format.exact(amount) : format.whole(amount, 'ceil')}</b> {amount.currency}
          </p>
        </>
      )}
      {mayChange && (
        <>
          {!ownPledge && <h2>{t('campaign.myPledge')}</h2>}
          <MutationForm mutation="pledge" values={ids} class="line">
            <MoneyField
              name="amount"
              label={t('meeting.call.amount', { currency: action.currency })}
              currency={action.currency}
              required
            />
            <button class={ownPledge ? undefined : 'do'}>{t('campaign.submitPledge', { firm: firm.name })}</button>
            <p class="small wide">{t('campaign.pledgeTerms', { day: format.lastDay(funding.closesAt) })}</p>
          </MutationForm>
        </>
      )}
      {ownPledge && maySend(action, 'withdrawPledge') && (
        <MutationForm mutation="withdrawPledge" values={ids}>
          <button class="link">{t('purchase.answer.withdraw')}</button>
        </MutationForm>
      )}
    </section>
  );
}

/** Once the rest of the money went back, the amount is the member's part of the costs, whether it has paid or not. */
function statusInWords(t: Translate, format: Formatter, { status, dueAt }: Pledge): string {
  if (status === 'RETURNED') return t('campaign.myFinalShare');
  if (status === 'RECEIVED') return t('campaign.myPayment');
  return dueAt ? t('money.bill.payBy', { day: format.lastDay(dueAt) }) : t('purchase.price.maximum');
}

/** The member reports what it sold because of the campaign. */
export function SalesReport({ firm, campaign }: OfMember) {
  const { t, format } = useVisit();
  if (campaign.phase === 'PLANNED' || campaign.phase === 'FUNDING' || !maySend(campaign, 'reportCampaignSales'))
    return null;
  const reportedAmount = campaign.sales.find(({ enterprise }) => enterprise?.id === firm.id)?.amount;
  return (
    <section>
      <h2>{t('campaign.reportedSales')}</h2>
      <p class="small">{campaign.salesRule}</p>
      <MutationForm
        mutation="reportCampaignSales"
        values={{ campaignId: campaign.id, enterpriseId: firm.id }}
        class="line"
      >
        <MoneyField
          name="amount"
          label={t('meeting.call.amount', { currency: campaign.currency })}
          currency={campaign.currency}
          value={reportedAmount && format.typed(reportedAmount.amount)}
          required
        />
        <button>{t('common.save')}</button>
      </MutationForm>
    </section>
  );
}
