import { Card, Hidden, Input, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, useMemberVisit, useVisit, withParameter, type MemberVisit } from '../../visit';
import { Cluster, loadClusters } from '../../parts/pickers/clusters';
import { LineFields } from './budget';
import { FairFields } from './fair';
import { bookValue } from '../../parts/joint-actions/book';
import { withHeader } from '../../parts/page-content';
import { loadSuggestionToOpen, OpeningForm } from '../../parts/suggestions/opening';

/**
 * The page that opens a fair, whose members pay equal shares. With `?way=pledges`, it opens another kind of campaign,
 * whose own page then asks for the budget and for pledges.
 */
export async function startCampaign(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, address } = visit;
  const isFair = isCoordinator(visit) && address.searchParams.get('way') !== 'pledges';
  const ways = [
    { label: t('fair.title'), href: withParameter(visit, 'way', 'fair'), isCurrent: isFair },
    { label: t('campaign.start.other'), href: withParameter(visit, 'way', 'pledges'), isCurrent: !isFair },
  ];
  return withHeader(
    {
      back: [linkTo('campaigns'), t('navigation.to.campaigns')],
      title: t('campaign.start.title'),
      note: t('campaign.start.help'),
      isNarrow: true,
    },
    <>
      {isCoordinator(visit) && <Tabs label={t('campaign.start.title')} tabs={ways} />}
      <Card>
        <OpeningForm
          mutation={isFair ? 'openFair' : 'openCampaign'}
          suggestion={await loadSuggestionToOpen(visit, 'FAIR')}
          values={bookValue(visit)}
          submit={t(isFair ? 'common.sendForApproval' : 'campaign.start.submit')}
          then={linkTo('campaigns', '{id}')}
          cancel={linkTo('campaigns')}
        >
          <Input name="title" label={t('common.name')} />
          {isFair ? <NewFairFields /> : <PurposeFields />}
          <Cluster label={t('purchase.open.cluster')} of={await loadClusters(visit)} />
        </OpeningForm>
      </Card>
    </>,
  );
}

function PurposeFields() {
  const { t } = useVisit();
  return (
    <>
      <Input name="purpose" type="textarea" label={t('campaign.start.purpose')} />
      <Input
        name="salesRule"
        type="textarea"
        label={t('campaign.start.salesRule')}
        hint={t('campaign.start.salesRuleHelp')}
        value={t('campaign.start.usualSalesRule')}
      />
    </>
  );
}

function NewFairFields() {
  const { t, who } = useMemberVisit();
  return (
    <>
      <FairFields />
      <LineFields currency={who.association?.currency ?? ''} />
      <Input name="evidence" label={t('campaign.quotes')} />
      <Hidden values={{ 'same.purpose': 'title', salesRule: t('campaign.start.usualSalesRule') }} />
    </>
  );
}
