import { Columns, LinkButton, MenuLink, Meter, Row, Stack, Stat, Stats } from '../../components';
import { sumValues } from '../../components/table/columns';
import type { PageContent } from '../../frame';
import type { Money } from '../../texts/formatter';
import { isCoordinator, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { ActionSavings } from '../../parts/results/action-savings';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Waiting } from '../../parts/tasks/due';
import { Costs } from './costs';
import { Deliveries } from './deliveries';
import { showInvoicing } from './invoices';
import { Lots } from './lots';
import { chooseMainTable } from './main-table';
import { Members, Shares } from './members';
import { WaitingGatePrices } from './offer-mending';
import { Offers } from './offers';
import { PartPayments } from './part-payments';
import { loadStaffData, type OfSale, type StaffData } from './staff.query';
import { SaleStages } from './stage';
import { listDueSteps, Steps } from './steps';
import { CorrectTerms, TermFacts } from './terms';
import { withHeader } from '../../parts/page-content';
import { WhyEstimated } from './gain-proof';
import { PromiseDeadline } from './promise-deadline';
import { withQuery } from '../../address/with-query';
import { RejectedPrices } from './rejected-prices';
import { UncoveredShares } from './uncovered-shares';
import { describeSale } from '../../parts/deals/deal';
import { GroupMessage } from '../../parts/deals/group-message';

/** A sale for officers: where it stands, the next step, the buyers' offers, and who still has to deliver. */
export async function staffSale(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const data = await loadStaffData(visit, id);
  if (!data) return undefined;
  const { sale } = data;
  const mainTable = chooseMainTable(sale);
  // Only a sale that was opened with a known buyer has `promisesDueAt`. It has no offers to compare.
  const comparesOffers = !sale.contract && !sale.promisesDueAt;
  return withHeader(
    {
      back: [linkTo('sales'), t('navigation.to.sales')],
      title: sale.title,
      note: sale.item.name,
    },
    <>
      <SaleStages of={sale} />
      <Figures sale={sale} />
      <WhyEstimated sale={sale} />
      {isCoordinator(visit) && <Repeat sale={sale} />}
      {showInvoicing(visit, sale)}
      {comparesOffers && <Offers {...data} />}
      <PresentStage {...data} />
      {mainTable !== 'shares' && <Shares sale={sale} isFolded />}
      {mainTable !== 'lots' && <Lots sale={sale} isFolded />}
      <Costs {...data} />
      <Deliveries {...data} />
      {mainTable !== 'members' && <Members sale={sale} isFolded />}
      {!comparesOffers && <Offers {...data} />}
      <TermFacts terms={sale.terms} />
      <CorrectTerms sale={sale} />
    </>,
  );
}

/** "Do this again" is a button once the sale is over, and in the menu until then. */
function Repeat({ sale: { id, phase } }: OfSale) {
  const { t, book, linkTo } = useMemberVisit();
  const href = withQuery(book ? linkTo('sales', book.id, 'new') : linkTo('sales', 'new'), { from: id });
  const label = t('purchase.known.again');
  if (phase !== 'CLOSED' && phase !== 'CANCELLED') return <MenuLink href={href} label={label} />;
  return (
    <Row>
      <LinkButton href={href}>{label}</LinkButton>
    </Row>
  );
}

/** What has to be done now, with the table of the present stage. The narrow table of members stands beside a form. */
function PresentStage(data: StaffData) {
  const { sale } = data;
  const visit = useMemberVisit();
  const mainTable = chooseMainTable(sale);
  const proposals = proposalsAbout(sale.id, data.proposals);
  const [nextStep] = listDueSteps(visit, sale);
  const hasWork = proposals.length > 0 || nextStep !== undefined;
  // The card of a contract or a weighing sheet has tables and papers, and needs the whole width.
  const hasWideCard = proposals.some(({ kind, evidence }) => kind !== 'WORD' && evidence);
  // The form for weights lists the members itself.
  const foldsMembers = hasWideCard || nextStep === 'recordSaleDeliveries';
  const isSideBySide = hasWork && !foldsMembers && mainTable === 'members' && sale.parts.length > 0;
  const takesPromises = sale.phase === 'OPEN' && (!sale.promisesDueAt || sale.promisesDueAt > visit.format.now);
  const content = (
    <>
      <Stack>
        <ProposalsToDecide all={proposals} />
        <RejectedPapers of={sale} />
        <RejectedPrices sale={sale} />
        <UncoveredShares sale={sale} />
        <PartPayments sale={sale} />
        <WaitingGatePrices sale={sale} />
        <Waiting of={sale} />
        <PromiseDeadline sale={sale} />
        <Steps {...data} approvesFirst={proposals.length > 0} />
        {takesPromises && <GroupMessage deal={describeSale(visit, sale)} />}
      </Stack>
      {mainTable === 'members' && <Members sale={sale} isFolded={foldsMembers} />}
      {mainTable === 'lots' && <Lots sale={sale} />}
      {mainTable === 'shares' && <Shares sale={sale} />}
    </>
  );
  return isSideBySide ? <Columns wraps>{content}</Columns> : content;
}

/** What members gained, and what was sold, delivered and promised. */
function Figures({ sale: { terms, promised, handedOver, contract, lots, results } }: OfSale) {
  const { t, format } = useVisit();
  if (!promised) return null;
  const soldAmount = sumValues(lots.map(({ result }) => result?.amount)) as Money | undefined;
  return (
    <Stats>
      <ActionSavings of={results} label={t('results.sale.saved')} isTotal />
      {soldAmount && <Stat label={t('sale.sold')} value={soldAmount} note={contract?.buyer?.name} />}
      {contract && handedOver && (
        <Stat
          label={t('sale.deliveredTotal')}
          value={format.quantity(handedOver)}
          note={`${t('sale.promisedTotal')} ${format.quantity(promised)}`}
        >
          <Meter value={handedOver} of={promised} tone="gold" />
        </Stat>
      )}
      <Stat
        label={t('sale.promisedTotal')}
        value={format.quantity(promised)}
        note={t('sale.target', { quantity: format.quantity(terms.target) })}
      >
        {!contract && <Meter value={promised} of={terms.target} tone="gold" />}
      </Stat>
    </Stats>
  );
}
