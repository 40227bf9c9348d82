import { Meter, Stat, Stats } from '../../components';
import { sumValues } from '../../components/table/columns';
import type { PageContent } from '../../frame';
import type { Money } from '../../texts/formatter';
import { useVisit, type MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { ActionSavings } from '../../parts/results/action-savings';
import { FindSupplier } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { Waiting } from '../../parts/tasks/due';
import { Costs } from './costs';
import { Deliveries } from './deliveries';
import { Lots } from './lots';
import { PromiseOnPaper } from './member-mending';
import { Members, Shares } from './members';
import { WaitingGatePrices } from './offer-mending';
import { Offers } from './offers';
import { PartPayments } from './part-payments';
import { loadStaffData, type OfSale } from './staff.query';
import { SaleStages } from './stage';
import { Steps } from './steps';
import { SaleTerms } from './terms';
import { withHeader } from '../../parts/page-content';

/** A sale for officers: where it stands, the next step, the buyers' offers, and who still has to deliver. */
export async function staffSale(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const data = await loadStaffData(visit, id);
  if (!data) return undefined;
  const { sale } = data;
  return withHeader(
    {
      back: [linkTo('sales'), t('navigation.to.sales')],
      title: sale.title,
      note: sale.item.name,
    },
    <>
      <SaleStages of={sale} />
      <Figures sale={sale} />
      {!sale.contract && <Offers {...data} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <RejectedPapers of={sale} />
      <FindSupplier of={data.suppliers} />
      <Shares sale={sale} />
      <PartPayments sale={sale} />
      <WaitingGatePrices sale={sale} />
      <Waiting of={sale} />
      <Steps {...data} />
      <PromiseOnPaper {...data} />
      <Lots sale={sale} />
      <Deliveries {...data} />
      <Costs {...data} />
      <Members sale={sale} />
      {sale.contract && <Offers {...data} />}
      <SaleTerms sale={sale} />
    </>,
  );
}

/** What members gained, and what was sold, delivered and promised. */
function Figures({ sale: { terms, promised, handedOver, contract, lots, results } }: OfSale) {
  const { t, format } = useVisit();
  if (!promised) return null;
  const soldAmount = sumValues(lots.map(({ result }) => result?.amount)) as Money | undefined;
  return (
    <Stats>
      <ActionSavings of={results} label={t('results.sale.saved')} />
      {soldAmount && <Stat label={t('sale.sold')} value={soldAmount} note={contract?.buyer?.name} />}
      {contract && handedOver && (
        <Stat
          label={t('sale.deliveredTotal')}
          value={format.quantity(handedOver)}
          unit={t('common.ofTotal', { figure: format.quantity(promised) })}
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
