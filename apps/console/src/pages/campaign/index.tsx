import {
  Badge,
  Card,
  Columns,
  DealCard,
  Facts,
  MenuFormWithReason,
  Notice,
  Stack,
  Stat,
  Stats,
  Steps,
} from '../../components';
import { isStaff, useVisit, type Firm, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, loadFormOptions } from '../../parts/funding/contributors';
import { Raised, waitsForWithdrawals } from '../../parts/funding/raised';
import type { Pledge } from '../../parts/funding/query';
import { maySend } from '../../api/mutations';
import { FundingSteps, isFunded, isOpen, membersToPledgeFor } from '../../parts/funding/steps';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { Gain, realisedGain } from '../../parts/money/gain';
import { searchedSupplier, WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Waiting } from '../../parts/tasks/due';
import { Budget, CorrectBudget, listBudgetFigures, sumAmounts } from './budget';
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
import { isAboveZero, subtract, sum } from '../../parts/money/amounts';
import { listAssociationLines } from '../../parts/results/associations-part';
import { describeFair } from '../../parts/deals/fair';
import { GroupMessage } from '../../parts/deals/group-message';
import { findShownStage } from '../../parts/joint-actions/shown-stage';
import { FairOffer, listOwnPledges } from './fair';
import { offerToDecline } from '../../parts/funding/decline';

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
  const { t, format, linkTo } = visit;
  const { fair } = campaign;
  // A fair is a campaign with equal shares. It has a `deal` while members can still join.
  const deal = firm && describeFair(visit, campaign);
  // `isFunded` is false if every attempt to raise the money failed or was cancelled. Such a fair is shown as still
  // raising money.
  const hasTooFewMembers = fair && campaign.phase === 'UNDERWAY' && !isFunded(campaign);
  const phase = needsMoney(campaign) || hasTooFewMembers ? 'FUNDING' : findShownStage(campaign, campaign.phase);
  const { stages, current } = campaignProgress(phase, visit);
  const ownPledges = firm ? listOwnPledges(campaign.fundings, firm) : [];
  const takesPart = firm && fair && phase === 'UNDERWAY' && ownPledges.length > 0;
  return withHeader(
    {
      back: [linkTo('campaigns'), t('navigation.to.campaigns')],
      title: campaign.title,
      note: fair ? !deal && `${fair.place}, ${format.day(fair.heldAt)}` : campaign.purpose,
      badge: (phase === 'CANCELLED' || phase === 'CLOSED') && (
        <Badge tone={phase === 'CLOSED' ? 'good' : 'bad'}>{t(`campaign.ended.${phase}`)}</Badge>
      ),
      isNarrow: !isOfficersView,
    },
    <>
      {deal ? (
        <FairOffer campaign={campaign} firm={firm} deal={deal} />
      ) : (
        phase !== 'CANCELLED' && !takesPart && <Steps steps={stages} current={current} />
      )}
      {await offerToDecline(visit, firm, campaign)}
      {takesPart && <Notice tone="good">{t('fair.takesPart', { firm: firm.name })}</Notice>}
      <Saved campaign={campaign} ownPledges={ownPledges} />
      <ChangedBills of={await loadBillChanges(visit, id, firm?.id)} />
      {isOfficersView && <Figures campaign={campaign} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <RejectedPapers of={campaign} />
      {firm ? <ForMember campaign={campaign} firm={firm} /> : await forOfficers(visit, data)}
    </>,
  );
}

function CallOff({ campaign }: CampaignProps) {
  const { t } = useVisit();
  if (isOver(campaign) || !maySend(campaign, 'endCampaign')) return null;
  // `isOpen` says whether money is still being raised.
  const hasRaisedMoney = isFunded(campaign) && !isOpen(campaign);
  return (
    <MenuFormWithReason
      title={t('campaign.callOff')}
      note={t('campaign.callOffHelp')}
      mutation="endCampaign"
      row={campaign.id}
      values={{ campaignId: campaign.id }}
      done={t(hasRaisedMoney ? 'frame.saved' : 'campaign.calledOff')}
      isDangerous
    />
  );
}

function ForMember({ campaign, firm }: CampaignProps & { readonly firm: Firm }) {
  // While members can still join a fair, only its budget follows the offer. `isFinished` folds it into one line.
  if (describeFair(useVisit(), campaign)) return <Budget campaign={campaign} isFinished />;
  const isBilledFair = campaign.fair && isFunded(campaign);
  return (
    <>
      {!isBilledFair && !waitsForWithdrawals(campaign) && <Waiting of={campaign} />}
      <Contribution firm={firm} action={campaign} />
      <SalesReport firm={firm} campaign={campaign} />
      {!isBilledFair && <Raised action={campaign} />}
      <Budget campaign={campaign} isFinished={isOver(campaign)} />
      <Contributors action={campaign} />
    </>
  );
}

async function forOfficers(visit: MemberVisit, data: CampaignData) {
  const { campaign } = data;
  const members = await membersToPledgeFor(visit, campaign);
  const target = campaign.budget ? sumAmounts(campaign, campaign.budget.lines).amount : undefined;
  const suppliers = data.suppliers?.nodes;
  const deal = describeFair(visit, campaign);
  const steps = (
    <Stack>
      {deal && (
        <DealCard deal={deal}>
          <GroupMessage deal={deal} />
        </DealCard>
      )}
      <FundingSteps action={campaign} needsMoney={needsMoney(campaign)} {...{ members, target, suppliers }} />
      <CampaignSteps data={data} />
      {!waitsForWithdrawals(campaign) && <Waiting of={campaign} />}
      <Raised action={campaign} />
    </Stack>
  );
  const records = (
    <Stack>
      <Budget campaign={campaign} isFinished={isOpen(campaign) || isOver(campaign)} />
      <CorrectBudget data={data} />
      <Contributors action={campaign} options={await loadFormOptions(visit)} />
      <Costs campaign={campaign} suppliers={suppliers} />
      <Sales campaign={campaign} />
    </Stack>
  );
  // The form for the first budget needs the whole width.
  return (
    <WithSupplierSearch of={data.suppliers} forms={['endCampaign', 'recordCampaignCost', 'recordGrant']}>
      {campaign.budget ? (
        <Columns hasAside isAsideFirst>
          {steps}
          {records}
        </Columns>
      ) : (
        [steps, records]
      )}
      <CallOff campaign={campaign} />
    </WithSupplierSearch>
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
function Saved({ campaign: { results }, ownPledges }: CampaignProps & { readonly ownPledges: readonly Pledge[] }) {
  const { t, format } = useVisit();
  const subsidy = results && isAboveZero(results.subsidy) ? format.money(results.subsidy) : undefined;
  const share = sum(ownPledges.flatMap(({ borne }) => borne ?? []));
  // The saving compares only costs that have a price alone. If the member bore 120, and 100 of that is compared, a note
  // names the other 20.
  const uncompared = share && results && subtract(share, results.costTogether);
  const notes = [
    subsidy && t('campaign.subsidy', { subsidy }),
    uncompared && isAboveZero(uncompared) && t('campaign.uncompared', { amount: format.money(uncompared) }),
  ];
  const associationLines = results ? listAssociationLines(t, results) : [];
  return (
    <>
      <Gain
        of={realisedGain(results)}
        title={t(associationLines.length > 0 ? 'saving.membersSaved' : 'campaign.saved')}
        comparison="campaign.comparison"
        note={notes.filter(Boolean).join(' ')}
      />
      {associationLines.length > 0 && (
        <Card>
          <Facts of={associationLines} />
        </Card>
      )}
    </>
  );
}
