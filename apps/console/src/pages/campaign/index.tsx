import { Badge, Card, Columns, Facts, ReasonField, Stack, Stat, Stats, Steps } from '../../components';
import { isStaff, useVisit, type Firm, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, loadFormOptions } from '../../parts/funding/contributors';
import { Raised } from '../../parts/funding/raised';
import { FormLinks, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { maySend } from '../../api/mutations';
import { FundingSteps, isFunded, isOpen, membersToPledgeFor } from '../../parts/funding/steps';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { Gain, realisedGain } from '../../parts/money/gain';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Waiting } from '../../parts/tasks/due';
import { Budget, BudgetFields, listBudgetFigures, sumAmounts } from './budget';
import { campaignDocument, hasCampaign, type CampaignData, type CampaignProps } from './query';
import { Costs } from './costs';
import { Sales, SalesReport } from './sales';
import { campaignProgress, isOver } from './stage';
import { startCampaign } from './start';
import { CampaignSteps, needsMoney } from './steps';
import { withHeader } from '../../parts/page-content';
import { campaignList } from './list';
import { forOfficersOfBook, route } from '../../page';
import type { PageContent } from '../../frame';
import { isAboveZero } from '../../parts/money/amounts';
import { listAssociationLines } from '../../parts/results/associations-part';

/** `/campaigns/…`: what the member pays, how the money is spent, who contributes, and what was saved. */
export const campaign = route({ '': campaignList, new: forOfficersOfBook(startCampaign) }, oneCampaign);

async function oneCampaign(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  // `firm` is the member whose contribution the page shows. It is undefined for officers, who see the whole campaign.
  const firm = isStaff(visit) ? undefined : visit.firm;
  const isOfficersView = firm === undefined;
  const data = await visit.query(campaignDocument, {
    id,
    firm: firm?.id ?? null,
    runs: isOfficersView,
    supplier: searchedSupplier(visit),
  });
  if (!hasCampaign(data)) return undefined;
  const { campaign } = data;
  const { t, linkTo } = visit;
  const phase = needsMoney(campaign) ? 'FUNDING' : campaign.phase;
  const { stages, current } = campaignProgress(phase, visit);
  const headerForms = [isOfficersView && buildCallOffForm(visit, campaign)];
  return withHeader(
    {
      back: [linkTo('campaigns'), t('navigation.to.campaigns')],
      title: campaign.title,
      note: campaign.purpose,
      actions: <FormLinks row={campaign} forms={headerForms} />,
      badge: (phase === 'CANCELLED' || phase === 'CLOSED') && (
        <Badge tone={phase === 'CLOSED' ? 'good' : 'bad'}>{t(`campaign.ended.${phase}`)}</Badge>
      ),
      isNarrow: !isOfficersView,
    },
    <>
      {phase !== 'CANCELLED' && <Steps steps={stages} current={current} />}
      <OpenedForm rows={[campaign]} formsOf={() => headerForms} />
      <Saved campaign={campaign} />
      <ChangedBills of={await loadBillChanges(visit, id, firm?.id)} />
      {isOfficersView && <Figures campaign={campaign} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <RejectedPapers of={campaign} />
      <Waiting of={campaign} />
      {firm ? <ForMember campaign={campaign} firm={firm} /> : await forOfficers(visit, data)}
    </>,
  );
}

function buildCallOffForm(visit: MemberVisit, campaign: CampaignProps['campaign']): RowForm | undefined {
  if (isOver(campaign) || !maySend(campaign, 'endCampaign')) return undefined;
  // `isOpen` says whether money is still being raised.
  const hasRaisedMoney = isFunded(campaign) && !isOpen(campaign);
  return {
    ...mendingWords(visit, 'callOff', campaign.title),
    mutation: 'endCampaign',
    note: visit.t('campaign.callOffHelp'),
    values: { campaignId: campaign.id },
    fields: <ReasonField />,
    done: visit.t(hasRaisedMoney ? 'frame.saved' : 'campaign.calledOff'),
  };
}

function ForMember({ campaign, firm }: CampaignProps & { readonly firm: Firm }) {
  return (
    <>
      <Contribution firm={firm} action={campaign} />
      <SalesReport firm={firm} campaign={campaign} />
      <Raised action={campaign} />
      <Budget campaign={campaign} />
      <Contributors action={campaign} />
    </>
  );
}

async function forOfficers(visit: MemberVisit, data: CampaignData) {
  const { campaign } = data;
  const members = await membersToPledgeFor(visit, campaign);
  const target = campaign.budget ? sumAmounts(campaign, campaign.budget.lines).amount : undefined;
  // While money is being raised, its steps come first. At other times, they stand in the side column.
  const isRaisingMoney = needsMoney(campaign) || isOpen(campaign);
  const fundingSteps = (
    <FundingSteps
      action={campaign}
      members={members}
      needsMoney={needsMoney(campaign)}
      target={target}
      suppliers={data.suppliers?.nodes}
    />
  );
  return (
    <Columns hasAside>
      <Stack>
        {isOpen(campaign) && <Raised action={campaign} />}
        {isRaisingMoney && fundingSteps}
        <CampaignSteps data={data} show="next" />
        <Budget campaign={campaign} fields={<BudgetFields data={data} />} />
        <Contributors action={campaign} options={await loadFormOptions(visit)} />
        <Costs campaign={campaign} suppliers={data.suppliers?.nodes} />
        <Sales campaign={campaign} />
      </Stack>
      <Stack>
        {!isOpen(campaign) && <Raised action={campaign} />}
        <FindSupplier of={data.suppliers} />
        <CampaignSteps data={data} show="others" />
        {!isRaisingMoney && fundingSteps}
      </Stack>
    </Columns>
  );
}

function Figures({ campaign }: CampaignProps) {
  const figures = listBudgetFigures(useVisit(), campaign);
  if (figures.length === 0) return null;
  return (
    <Stats>
      {figures.map(([label, value]) => (
        <Stat label={label} value={value} />
      ))}
    </Stats>
  );
}

/** Shows what the campaign saved, with a note if it had a subsidy, and what the association kept or bore. */
function Saved({ campaign: { results } }: CampaignProps) {
  const { t, format } = useVisit();
  const subsidy = results && isAboveZero(results.subsidy) ? format.money(results.subsidy) : undefined;
  const associationLines = results ? listAssociationLines(t, results) : [];
  return (
    <>
      <Gain
        of={realisedGain(results)}
        title={t(associationLines.length > 0 ? 'saving.membersSaved' : 'campaign.saved')}
        comparison="campaign.comparison"
        note={subsidy && t('campaign.subsidy', { subsidy })}
      />
      {associationLines.length > 0 && (
        <Card>
          <Facts of={associationLines} />
        </Card>
      )}
    </>
  );
}
