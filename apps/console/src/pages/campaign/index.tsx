import { Badge, Columns, ReasonField, Stack, Stat, Stats, Steps } from '../../components';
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
import { Budget, BudgetFields, budgetFigures, sumAmounts } from './budget';
import { campaignDocument, type CampaignData, type CampaignProps } from './query';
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

/** `/campaigns/…`: what the member pays, how the money is spent, who contributes, and what was saved. */
export const campaign = route({ '': campaignList, new: forOfficersOfBook(startCampaign) }, oneCampaign);

async function oneCampaign(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  // The member whose own part the page shows. Officers see only the campaign as a whole.
  const firm = isStaff(visit) ? undefined : visit.firm;
  const data = await visit.query(campaignDocument, {
    id,
    firm: firm?.id ?? null,
    runs: firm === undefined,
    supplier: searchedSupplier(visit),
  });
  if (!data.campaign) return undefined;
  const found = data.campaign;
  const { t, linkTo } = visit;
  const phase = needsMoney(found) ? 'FUNDING' : found.phase;
  const { stages, current } = campaignProgress(phase, visit);
  const callOff = [!firm && callOffForm(visit, found)];
  return withHeader(
    {
      back: [linkTo('campaigns'), t('navigation.to.campaigns')],
      title: found.title,
      note: found.purpose,
      actions: <FormLinks row={found} forms={callOff} />,
      badge: (phase === 'CANCELLED' || phase === 'CLOSED') && (
        <Badge tone={phase === 'CLOSED' ? 'good' : 'bad'}>{t(`campaign.ended.${phase}`)}</Badge>
      ),
      isNarrow: firm !== undefined,
    },
    <>
      {phase !== 'CANCELLED' && <Steps steps={stages} current={current} />}
      <OpenedForm rows={[found]} formsOf={() => callOff} />
      <Saved campaign={found} />
      <ChangedBills of={await loadBillChanges(visit, id, firm?.id)} />
      {!firm && <Figures campaign={found} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <RejectedPapers of={found} />
      <Waiting of={found} />
      {firm ? <ForMember campaign={found} firm={firm} /> : await forOfficers(visit, data)}
    </>,
  );
}

const callOffForm = (visit: MemberVisit, found: CampaignProps['campaign']): RowForm | false =>
  !isOver(found) &&
  maySend(found, 'endCampaign') && {
    ...mendingWords(visit, 'callOff', found.title),
    mutation: 'endCampaign',
    note: visit.t('campaign.callOffHelp'),
    values: { campaignId: found.id },
    fields: <ReasonField />,
    done: visit.t(isFunded(found) && !isOpen(found) ? 'frame.saved' : 'campaign.calledOff'),
  };

function ForMember({ campaign: found, firm }: CampaignProps & { readonly firm: Firm }) {
  return (
    <>
      <Contribution firm={firm} action={found} />
      <SalesReport firm={firm} campaign={found} />
      <Raised action={found} />
      <Budget campaign={found} />
      <Contributors action={found} />
    </>
  );
}

async function forOfficers(visit: MemberVisit, data: CampaignData) {
  const found = data.campaign!;
  const members = await membersToPledgeFor(visit, found);
  const target = found.budget ? sumAmounts(found, found.budget.lines).amount : undefined;
  const isAboutMoney = needsMoney(found) || isOpen(found);
  const fundingSteps = (
    <FundingSteps
      action={found}
      members={members}
      needsMoney={needsMoney(found)}
      target={target}
      suppliers={data.suppliers?.nodes}
    />
  );
  return (
    <Columns hasAside>
      <Stack>
        {isOpen(found) && <Raised action={found} />}
        {isAboutMoney && fundingSteps}
        <CampaignSteps data={data} show="next" />
        <Budget campaign={found} fields={<BudgetFields data={data} />} />
        <Contributors action={found} options={await loadFormOptions(visit)} />
        <Costs campaign={found} suppliers={data.suppliers?.nodes} />
        <Sales campaign={found} />
      </Stack>
      <Stack>
        {!isOpen(found) && <Raised action={found} />}
        <FindSupplier of={data.suppliers} />
        <CampaignSteps data={data} show="others" />
        {!isAboutMoney && fundingSteps}
      </Stack>
    </Columns>
  );
}

function Figures({ campaign: found }: CampaignProps) {
  const figures = budgetFigures(useVisit(), found);
  if (figures.length === 0) return null;
  return (
    <Stats>
      {figures.map(([label, value]) => (
        <Stat label={label} value={value} />
      ))}
    </Stats>
  );
}

function Saved({ campaign: { results } }: CampaignProps) {
  const { t, format } = useVisit();
  const subsidy = results && isAboveZero(results.subsidy) ? format.money(results.subsidy) : undefined;
  return (
    <Gain
      of={realisedGain(results)}
      title={t('campaign.saved')}
      comparison="campaign.comparison"
      note={subsidy && t('campaign.subsidy', { subsidy })}
    />
  );
}
