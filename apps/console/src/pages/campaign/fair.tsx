// A fair is a campaign in which all members pay equal shares. A member joins by pledging a fixed amount. Each attempt
// to raise the money is a funding, and the last one is the current one.
import { DealCard, FieldRow, Form, Input, Notice, type Deal, type WithChildren } from '../../components';
import { JoinButton } from '../../parts/funding/join';
import { SinceLastChange } from '../../parts/funding/pledge-forms';
import { isCountedPledge } from '../../parts/funding/query';
import { useVisit, type Firm } from '../../visit';
import type { Campaign, CampaignProps } from './query';

/** The fields of a new fair or, if `fair` is given, of its correction. The children stand beside the place. */
export function FairFields({ fair, children }: WithChildren & { readonly fair?: Campaign['fair'] }) {
  const { t } = useVisit();
  const prefix = fair ? 'fair.' : '';
  return (
    <>
      <FieldRow areWide>
        {children}
        <Input name={`${prefix}place`} value={fair?.place} required />
      </FieldRow>
      <FieldRow>
        <Input name={`${prefix}heldAt`} day="start" value={fair?.heldAt} required />
        <Input name={`${prefix}closesAt`} day="end" label={t('fair.deadline')} value={fair?.closesAt} required />
        <Input name={`${prefix}minimumMembers`} value={fair?.minimumMembers} required />
      </FieldRow>
      <small>{t(fair ? 'fair.correctionEffect' : 'fair.minimumHelp')}</small>
    </>
  );
}

/** Lists a member's pledges that still count. */
export const listOwnPledges = (fundings: Campaign['fundings'], firm: Firm) =>
  fundings
    .flatMap(({ pledges }) => pledges)
    .filter((pledge) => pledge.enterprise?.id === firm.id && isCountedPledge(pledge));

/** Shows a member the fair's price, with the button to join or to leave. */
export function FairOffer({ campaign, firm, deal }: CampaignProps & { readonly firm: Firm; readonly deal: Deal }) {
  const { t } = useVisit();
  const fixedPledge = campaign.fundings.at(-1)?.fixedPledge;
  const hasJoined = listOwnPledges(campaign.fundings.slice(-1), firm).length > 0;
  return (
    <DealCard deal={deal}>
      {hasJoined ? (
        <Form
          mutation="withdrawPledge"
          values={{ actionId: campaign.id, enterpriseId: firm.id }}
          submit={t('fair.leave')}
          done={t('fair.left')}
          look="plain"
        >
          <Notice tone="good">{t('fair.takesPart', { firm: firm.name })}</Notice>
          <SinceLastChange action={campaign} />
        </Form>
      ) : (
        fixedPledge && <JoinButton firm={firm} action={campaign} share={fixedPledge} look="primary" />
      )}
    </DealCard>
  );
}
