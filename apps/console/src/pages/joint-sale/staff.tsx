import { PageHeader, type PageContent } from '../../frame';
import { StageBar } from '../../pictures/stage-bar';
import type { MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { rateOf } from '../exchange';
import { Lines, type Line } from '../lines';
import { FindSupplier, searchedSupplier } from '../parties/find-supplier';
import { membersByName } from '../parties/members-by-name';
import { RejectedPapers } from '../rejected-papers';
import { CorrectCosts } from './correct-costs';
import { saleProgress } from './stage';
import { staffDocument, type GradePrice, type StaffSale } from './staff.query';
import { Steps } from './steps';
import { joinWithCommas } from '../../texts/join-with-commas';

/** A sale for officers: the next step, the buyers' offers, and the members that still have to deliver. */
export async function staffSale(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const found = await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) });
  const sale = found.jointSale;
  if (!sale) return undefined;
  const members = await membersByName(visit);
  // A former member still hands over what a contract binds it to.
  const former = sale.parts.nodes.flatMap(({ enterprise }) =>
    enterprise && !members.some(({ id }) => id === enterprise.id) ? [enterprise] : [],
  );
  const data = { ...found, members: [...members, ...former] };
  const { title, item, terms, promised, handedOver, contract } = sale;
  const amount = contract ? handedOver : promised;
  return {
    title,
    body: (
      <>
        <PageHeader back={[linkTo('sales'), t('navigation.to.sales')]} title={title}>
          <p class="small">{item.name}</p>
        </PageHeader>
        <StageBar {...saleProgress(sale, visit)} />
        <div class="side">
          <div>
            {amount && (
              <section>
                <h2>{contract ? t('sale.deliveredTotal') : t('sale.promisedTotal')}</h2>
                <p class="big">
                  <b>{format.number(amount.value)}</b> {item.unit}
                </p>
                <p class="small">
                  {t('common.ofTotal', { figure: format.quantity(contract && promised ? promised : terms.target) })}
                </p>
              </section>
            )}
            <Lines lines={[...saleLines(visit, sale), ...offerLines(visit, sale)]} />
          </div>
          <div>
            <ProposalsToDecide visit={visit} all={proposalsAbout(id, data.proposals)} />
            <RejectedPapers visit={visit} of={sale} />
            <FindSupplier visit={visit} of={data.suppliers} />
            <Steps sale={sale} data={data} />
            <CorrectCosts sale={sale} />
            {contract && <Missing visit={visit} sale={sale} />}
          </div>
        </div>
      </>
    ),
  };
}

const saleLines = ({ t, format }: MemberVisit, { lots, costs }: StaffSale): Line[] => [
  ...(costs ?? []).map(({ what, amount }) => ({ what, figure: `−${format.exact(amount)}` })),
  ...lots.map(({ reference, grade, deliveries, result }) => ({
    what: `${t('sale.fields.lot')} ${reference}`,
    figure: result ? format.exact(result.amount) : undefined,
    note: result?.accepted
      ? `${grade}, ${t('purchase.history.accepted', { amount: format.quantity(result.accepted) })}`
      : `${grade}, ${format.number(totalOf(deliveries))}`,
  })),
];

/** The contract, then the offers with the highest price first, and at the end the price that members would get alone. */
function offerLines(visit: MemberVisit, { offers, contract, gatePrices, currency }: StaffSale): Line[] {
  const { t, format } = visit;
  const priceRows = (prices: readonly GradePrice[]) =>
    prices.map(({ grade, unitPrice }) => [grade, `${format.price(unitPrice)} ${unitPrice.currency}`] as const);
  const byPrice = [...offers].sort((a, b) => Number(b.value?.amount ?? 0) - Number(a.value?.amount ?? 0));
  const alone = gatePrices.at(-1);
  return [
    // A later offer of the same buyer does not change the contract.
    ...(contract ? [contract] : []).map(({ buyer, prices, exchange }) => ({
      what: t('sale.contractWith', { buyer: buyer?.name ?? t('common.erasedName') }),
      note: rateOf(visit, exchange, { of: currency, named: prices[0]?.unitPrice.currency ?? currency }) ?? undefined,
      prices: priceRows(prices),
    })),
    ...byPrice.map(({ buyer, value, prices, expiresAt, exchange }) => ({
      what: t('purchase.history.offer', {
        supplier: buyer?.name ?? t('common.erasedName'),
      }),
      figure: value ? format.money(value) : undefined,
      note: joinWithCommas(
        t('purchase.history.validUntil', { day: format.lastDay(expiresAt) }),
        rateOf(visit, exchange, { of: currency, named: prices[0]?.unitPrice.currency ?? currency }),
      ),
      prices: priceRows(prices),
    })),
    ...(alone
      ? [{ what: t('saving.costAlone'), note: format.day(alone.notedAt), prices: priceRows(alone.prices) }]
      : []),
  ];
}

const totalOf = (all: readonly { readonly quantity: { readonly value: string } }[]): number =>
  all.reduce((sum, { quantity }) => sum + Number(quantity.value), 0);

/** Members to call, because a part of their quantity is missing. A member is excused if its harvest was lost. */
function Missing({ visit: { t, format, linkTo }, sale }: { readonly visit: MemberVisit; readonly sale: StaffSale }) {
  const { contract } = sale;
  // The buyer's price in the sale's currency, in which members state their least price. If the buyer takes no goods of
  // this grade, the price is -1, and no promise of it is binding.
  const priceFor = (grade: string) =>
    Number(contract?.prices.find((one) => one.grade === grade)?.unitPrice.amount ?? -1) *
    Number(contract?.exchange?.rate ?? 1);
  const incompleteParts = sale.parts.nodes.flatMap(({ enterprise, isExcused, promised, deliveries }) => {
    const bindingPromises = promised.filter(
      ({ grade, leastPrice }) => priceFor(grade) >= Number(leastPrice?.amount ?? 0),
    );
    const [owedQuantity, deliveredQuantity] = [totalOf(bindingPromises), totalOf(deliveries)];
    return deliveredQuantity < owedQuantity && !isExcused ? [{ enterprise, owedQuantity, deliveredQuantity }] : [];
  });
  if (incompleteParts.length === 0) return null;
  return (
    <section>
      <h2>{t('sale.notDeliveredCount', { count: incompleteParts.length })}</h2>
      <ul class="rows">
        {incompleteParts.map(({ enterprise, owedQuantity, deliveredQuantity }) => (
          <li>
            <a href={linkTo('members', enterprise?.id ?? '')}>{enterprise?.name ?? t('common.erasedName')}</a>
            <b>{format.number(deliveredQuantity)}</b>
            <small>{t('common.ofTotal', { figure: `${format.number(owedQuantity)} ${sale.item.unit}` })}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
