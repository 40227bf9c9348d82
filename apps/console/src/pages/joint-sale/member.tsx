import Decimal from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Card, DealCard, Figure, Meter, Table } from '../../components';
import type { PageContent } from '../../frame';
import { useMemberVisit, useVisit, type MemberVisit, type Visit } from '../../visit';
import { noteOpenSale } from '../../parts/results/open-sale';
import { proposalsAbout, ProposalsToDecide } from '../../parts/approvals/decisions';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { Gain, realisedGain } from '../../parts/money/gain';
import { Waiting } from '../../parts/tasks/due';
import { MovedDate, MyPromise } from './promise';
import { saleDocument, type Sale } from './query';
import { SaleStages } from './stage';
import { TermFacts } from './terms';
import { withHeader } from '../../parts/page-content';
import { isAboveZero } from '../../parts/money/amounts';
import { findForGrade } from './grades';
import { EstimateCard } from '../../parts/results/calculation';
import { WhyEstimated } from './gain-proof';
import { describeSale } from '../../parts/deals/deal';
import { loadDismissButton } from '../../parts/tasks/dismissal';
import { loadAnsweredQuantity } from '../../parts/suggestions/opened.query';

/**
 * The page of a joint sale for a member. It shows the prices, the progress towards the target, and the member's own
 * `part`: its promise, its deliveries and its share of the proceeds.
 */
export async function memberSale(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, firm } = visit;
  const { jointSale: sale, savings, proposals } = await visit.query(saleDocument, { id, firm: firm?.id ?? null });
  if (!sale) return undefined;
  const { title, item, phase, progress, terms } = sale;
  // Until the member has a share of the proceeds, the page shows the gain that is expected from its promise and the
  // contract. After that, the page shows the realised gain, by the money that came.
  const actualGain = realisedGain(sale.results);
  const expectedGain = savings?.find(({ contracted }) => contracted)?.contracted;
  const hasShare = Boolean(sale.part?.share);
  const gainNote = hasShare && noteOpenSale(t, sale);
  const mayPromise = firm && maySend(sale, 'promiseToSell');
  return withHeader(
    {
      back: [linkTo('sales'), t('navigation.to.sales')],
      title,
      note: !mayPromise && item.name,
      isNarrow: true,
    },
    <>
      {mayPromise ? <DealCard deal={describeSale(visit, sale)} /> : <SaleStages of={sale} />}
      {mayPromise && <MyPromise firm={firm} sale={sale} answered={await loadAnsweredQuantity(visit, firm, id)} />}
      {mayPromise && !sale.part && (await loadDismissButton(visit, firm, id, 'invitation'))}
      <ProposalsToDecide all={proposalsAbout(id, proposals)} />
      <Waiting of={sale} />
      {firm && <MovedDate firm={firm} sale={sale} />}
      <Credited sale={sale} />
      <ChangedBills of={await loadBillChanges(visit, id, firm?.id)} />
      <Gain
        of={hasShare ? actualGain : (actualGain ?? expectedGain)}
        title={t(actualGain ? 'sale.gain' : 'sale.expectedGain')}
        comparison="sale.comparison"
      />
      {sale.results && <EstimateCard of={sale.results} />}
      {sale.part && <WhyEstimated sale={sale} />}
      {gainNote && <small>{gainNote}</small>}
      {phase === 'OPEN' && progress > 0 && (
        <Card
          title={t('sale.promisedShare', { percent: progress })}
          note={t('sale.target', { quantity: format.quantity(terms.target) })}
        >
          <Meter value={progress} of={100} tone="gold" isThick />
        </Card>
      )}
      <Grades sale={sale} />
      <Deliveries sale={sale} />
      <TermFacts terms={terms} isOpen={phase === 'OPEN'} />
    </>,
  );
}

interface SaleProps {
  readonly sale: Sale;
}

/** What the member was credited for its deliveries. */
function Credited({ sale: { id, part } }: SaleProps) {
  const { t, format, linkAs, firm } = useMemberVisit();
  if (!part || part.deliveries.length === 0) return null;
  const { credited, share } = part;
  const hasCosts = share && isAboveZero(share.costs);
  return (
    <Card
      title={t('sale.myCredit')}
      note={
        hasCosts && t('sale.myProceeds', { proceeds: format.exact(share.proceeds), costs: format.exact(share.costs) })
      }
      action={<Figure value={credited} />}
      footer={<a href={linkAs(firm?.id, 'disputes', id)}>{t('dispute.title')}</a>}
    />
  );
}

function Deliveries({ sale: { part } }: SaleProps) {
  const { t } = useVisit();
  return (
    part && (
      <Table
        title={t('sale.myDeliveries')}
        note={t('sale.wrongDelivery')}
        rows={part.deliveries}
        empty={false}
        columns={{
          day: {
            label: t('sale.fields.deliveredOn'),
            day: 'weighedAt',
            note: ({ grade }) => grade,
          },
          advance: part.deliveries.some(({ advance }) => isAboveZero(advance)) && {
            label: t('sale.advance'),
            value: 'advance',
            place: 'brief',
          },
          quantity: { label: t('common.quantity'), value: 'quantity', place: 'key' },
        }}
      />
    )
  );
}

type GradePrices = Sale['gatePrices'][number]['prices'];

/** Builds a table column with the price of each grade. `rate` converts a buyer's prices into the sale's currency. */
function buildPriceColumn({ format }: Visit, prices: GradePrices, currency: string, rate = '1') {
  const value = (grade: string) => {
    const price = findForGrade(prices, grade)?.unitPrice;
    return price && { amount: new Decimal(price.amount).times(rate).toFixed(), currency };
  };
  const cell = (grade: string) => {
    const convertedPrice = value(grade);
    return convertedPrice && format.quoted(convertedPrice);
  };
  return { value, cell };
}

/** Shows for each grade what the member promised, the price when selling alone, and the price in the joint sale. */
function Grades({ sale: { contract, gatePrices, part, terms, currency, item } }: SaleProps) {
  const visit = useVisit();
  const { t } = visit;
  // Gate prices are those that traders pay a member that sells alone.
  const latestGatePrices = gatePrices.at(-1);
  if (!latestGatePrices?.prices) return null;
  const hasPromise = part !== null && part.promised.length > 0;
  const hasUnsettledPromise = contract !== null && hasPromise && !part.share;
  const notes = [
    latestGatePrices.isCorrectedAfterOffer && t('sale.gateCorrected'),
    hasUnsettledPromise && t('sale.wrongPromise'),
  ];
  return (
    <Table
      title={t('sale.pricePerUnit', { unit: item.unit })}
      note={notes.filter(Boolean).join(' ')}
      rows={terms.grades}
      pageSize={Infinity}
      columns={{
        grade: { label: t('sale.fields.grade'), value: (grade) => grade },
        promised: part !== null && {
          label: t('sale.myPromise'),
          value: (grade) => findForGrade(part.promised, grade)?.quantity,
        },
        alone: { label: t('sale.alone'), ...buildPriceColumn(visit, latestGatePrices.prices, currency) },
        together: contract !== null && {
          label: t('sale.together'),
          ...buildPriceColumn(visit, contract.prices, currency, contract.exchange?.rate),
        },
      }}
    />
  );
}
