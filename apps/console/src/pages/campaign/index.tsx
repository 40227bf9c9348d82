import { Badge, Columns, MoreActions, PageHeader, Stack, Stat, Stats, Steps } from '../../components';
import { isStaff, useVisit, useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, Raised } from '../../parts/funding/raised';
import { FundingSteps, isOpen, membersToPledgeFor } from '../../parts/funding/steps';
import { Gain, provenSaving } from '../../parts/money/gain';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Budget, spentOn, toBudgetMoney } from './budget';
import { campaignDocument, type Campaign, type CampaignData } from './query';
import { Costs, Sales, SalesReport } from './records';
import { campaignProgress } from './stage';
import { startCampaign } from './start';
import { CampaignSteps, isOver, needsMoney } from './steps';
import { campaignList } from './list';
import { route, forCoordinators } from '../../page';
import type { PageContent } from '../../frame';
import { isAboveZero } from '../../parts/money/amounts';

/** `/campaigns/…`: what the member pays, how the money is spent, who contributes, and what was saved. */
export const campaign = route({ '': campaignList, new: forCoordinators(startCampaign) }, oneCampaign);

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
  const body = (
    <>
      <Header campaign={data.campaign} />
      {firm ? <ForMember data={data} firm={firm} /> : await forOfficers(visit, data)}
    </>
  );
  return { title: data.campaign.title, body, isNarrow: firm !== undefined };
}

function Header({ campaign: found }: { readonly campaign: Campaign }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const phase = needsMoney(found) ? 'FUNDING' : found.phase;
  const { stages, current, timeLeft } = campaignProgress(
    { phase, dueAt: isOpen(found) ? found.fundings.at(-1)?.closesAt : null },
    visit,
  );
  return (
    <>
      <PageHeader
        back={[linkTo('campaigns'), t('navigation.to.campaigns')]}
        title={found.title}
        note={found.purpose}
        actions={<MoreActions of={found} />}
        badge={
          (phase === 'CANCELLED' || phase === 'CLOSED') && (
            <Badge tone={phase === 'CLOSED' ? 'good' : 'bad'}>{t(`campaign.ended.${phase}`)}</Badge>
          )
        }
      />
      {phase !== 'CANCELLED' && <Steps steps={stages} current={current} note={timeLeft} />}
    </>
  );
}

function ForMember({ data, firm }: { readonly data: CampaignData; readonly firm: Firm }) {
  const found = data.campaign!;
  const funding = found.fundings.at(-1);
  return (
    <>
      <ProposalsToDecide all={proposalsAbout(found.id, data.proposals)} />
      <Saved campaign={found} />
      <Contribution firm={firm} action={found} />
      <RejectedPapers of={found} />
      <SalesReport firm={firm} campaign={found} />
      {funding && <Raised funding={funding} />}
      <Budget campaign={found} />
      <Contributors action={found} />
    </>
  );
}

async function forOfficers(visit: MemberVisit, data: CampaignData) {
  const found = data.campaign!;
  const funding = found.fundings.at(-1);
  const members = await membersToPledgeFor(visit, found);
  const target = found.budget ? toBudgetMoney(found, found.budget.lines).amount : undefined;
  const isAboutMoney = needsMoney(found) || isOpen(found);
  const fundingSteps = <FundingSteps action={found} members={members} needsMoney={needsMoney(found)} target={target} />;
  return (
    <>
      {isOver(found) && <Saved campaign={found} />}
      <Figures campaign={found} />
      <ProposalsToDecide all={proposalsAbout(found.id, data.proposals)} />
      <RejectedPapers of={found} />
      <Columns hasAside>
        <Stack>
          {funding && isOpen(found) && <Raised funding={funding} />}
          {isAboutMoney && fundingSteps}
          <CampaignSteps data={data} show="next" />
          <Budget campaign={found} />
          <Contributors action={found} />
          <Costs campaign={found} />
          <Sales campaign={found} />
        </Stack>
        <Stack>
          {funding && !isOpen(found) && <Raised funding={funding} />}
          <FindSupplier of={data.suppliers} />
          <CampaignSteps data={data} show="others" />
          {!isAboutMoney && fundingSteps}
        </Stack>
      </Columns>
    </>
  );
}

function Figures({ campaign: found }: { readonly campaign: Campaign }) {
  const { t } = useVisit();
  if (!found.budget) return null;
  const [planned, spent] = [toBudgetMoney(found, found.budget.lines), spentOn(found)];
  const isOverspent = Number(spent.amount) > Number(planned.amount);
  const [more, less] = isOverspent ? [spent, planned] : [planned, spent];
  const difference = toBudgetMoney(found, [{ amount: more }, { amount: { ...less, amount: `-${less.amount}` } }]);
  return (
    <Stats>
      <Stat label={t('campaign.budget')} value={planned} />
      <Stat label={t('campaign.spent')} value={spent} />
      <Stat label={t(isOverspent ? 'campaign.overBudget' : 'campaign.unspent')} value={difference} />
      {found.sales.length > 0 && <Stat label={t('campaign.sales')} value={toBudgetMoney(found, found.sales)} />}
    </Stats>
  );
}

function Saved({ campaign: { savings } }: { readonly campaign: Campaign }) {
  const { t, format } = useVisit();
  const realised = provenSaving(savings)?.realised;
  const subsidy = realised?.subsidy && isAboveZero(realised.subsidy) ? format.money(realised.subsidy) : undefined;
  return (
    <Gain
      of={realised}
      title={t('campaign.saved')}
      comparison="campaign.comparison"
      note={subsidy && t('campaign.subsidy', { subsidy })}
    />
  );
}
