import { Card, Input, Steps } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { Cluster, loadClusters } from '../../parts/pickers/clusters';
import { campaignProgress } from './stage';
import { bookValue } from '../../parts/joint-actions/book';
import { withHeader } from '../../parts/page-content';
import { loadSuggestionToOpen, OpeningForm } from '../../parts/suggestions/opening';

/** Starts a campaign. Its own page then asks for the budget, and for the money. */
export async function startCampaign(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  return withHeader(
    {
      back: [linkTo('campaigns'), t('navigation.to.campaigns')],
      title: t('campaign.start.title'),
      note: t('campaign.start.help'),
      isNarrow: true,
    },
    <>
      <Steps steps={campaignProgress('PLANNED', visit).stages} current={0} />
      <Card>
        <OpeningForm
          mutation="openCampaign"
          suggestion={await loadSuggestionToOpen(visit, 'FAIR')}
          values={bookValue(visit)}
          then={linkTo('campaigns', '{id}')}
          submit={t('campaign.start.submit')}
          cancel={linkTo('campaigns')}
        >
          <Input name="title" label={t('common.name')} />
          <Input name="purpose" type="textarea" label={t('campaign.start.purpose')} />
          <Input
            name="salesRule"
            type="textarea"
            label={t('campaign.start.salesRule')}
            hint={t('campaign.start.salesRuleHelp')}
            value={t('campaign.start.usualSalesRule')}
          />
          <Cluster label={t('purchase.open.cluster')} of={await loadClusters(visit)} />
        </OpeningForm>
      </Card>
    </>,
  );
}
