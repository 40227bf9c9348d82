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
  const form = {
    suggestion: await loadSuggestionToOpen(visit, 'FAIR'),
    values: bookValue(visit),
    cancel: linkTo('campaigns'),
  };
  const cluster = <Cluster label={t('purchase.open.cluster')} of={await loadClusters(visit)} />;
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
        {isFair ? (
          <OpeningForm
            mutation="openFair"
            submit={t('common.sendForApproval')}
            then={linkTo('campaigns', '{id}')}
            {...form}
          >
            <NewFairFields />
            {cluster}
          </OpeningForm>
        ) : (
          <OpeningForm
            mutation="openCampaign"
            submit={t('campaign.start.submit')}
            then={linkTo('campaigns', '{id}')}
            {...form}
          >
            <PurposeFields />
            {cluster}
          </OpeningForm>
        )}
      </Card>
    </>,
  );
}

function PurposeFields() {
  const { t } = useVisit();
  return (
    <>
      <Input name="title" label={t('common.name')} />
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
      <FairFields>
        <Input name="title" label={t('common.name')} />
      </FairFields>
      <LineFields currency={who.association?.currency ?? ''} />
      <Input name="evidence" label={t('campaign.quotes')} />
      <Hidden values={{ 'same.purpose': 'title', salesRule: t('campaign.start.usualSalesRule') }} />
    </>
  );
}
