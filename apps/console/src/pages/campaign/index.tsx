import { PageHeader } from '../../frame';
import { jointActionList } from '../joint-actions/list';
import type { Page } from '../../page';
import { StageBar } from '../../pictures/stage-bar';
import { isStaff } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { Gain, provenSaving } from '../gain';
import { FindSupplier, searchedSupplier } from '../parties/find-supplier';
import { Contribution, SalesReport } from './give';
import { Budget, Raised } from './money';
import { campaignDocument } from './query';
import { campaignProgress } from './stage';
import { Steps } from './steps';

/** `/campaigns/…`: what the member pays, how the money is spent, who contributes, and what was saved. */
export const campaign: Page = async (visit, id) => {
  const { t, format, linkTo } = visit;
  if (id === undefined) return jointActionList(visit, 'campaigns');
  // The member whose own part the page shows. Officers see only the campaign as a whole.
  const firm = isStaff(visit) ? undefined : visit.firm;
  const data = await visit.query(campaignDocument, {
    id,
    firm: firm?.id ?? null,
    // Whether the viewer runs the campaign, and needs the suppliers for its forms.
    runs: firm === undefined,
    supplier: searchedSupplier(visit),
  });
  const { campaign: found, proposals } = data;
  if (!found) return undefined;
  const { title, purpose, fundings, savings } = found;
  const funding = fundings.at(-1);
  const realised = provenSaving(savings)?.realised;
  const isBudgetProposed = proposalsAbout(id, proposals).some(({ kind }) => kind === 'BUDGET');
  const subsidy = realised?.subsidy && format.whole(realised.subsidy, 'floor');
  return {
    title,
    body: (
      <>
        <PageHeader back={[linkTo('campaigns'), t('navigation.to.campaigns')]} title={title}>
          <p class="small">{purpose}</p>
        </PageHeader>
        <StageBar {...campaignProgress({ ...found, dueAt: funding?.closesAt }, visit)} />
        <div class="two">
          <div>
            <ProposalsToDecide visit={visit} all={proposalsAbout(id, proposals)} />
            <FindSupplier visit={visit} of={data.suppliers} />
            {firm ? <Contribution firm={firm} action={found} funding={funding} /> : <Steps visit={visit} data={data} />}
            <Gain
              of={realised}
              title={t('campaign.saved')}
              comparison="campaign.comparison"
              note={subsidy && subsidy !== '0' ? t('campaign.subsidy', { subsidy }) : undefined}
            />
            {firm && <SalesReport firm={firm} campaign={found} />}
          </div>
          <div>
            {funding && <Raised visit={visit} funding={funding} />}
            <Budget visit={visit} campaign={isBudgetProposed ? { ...found, budget: found.proposedBudget } : found} />
          </div>
        </div>
      </>
    ),
  };
};
