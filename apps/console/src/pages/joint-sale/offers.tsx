// The table that compares buyers' offers in a joint sale. It also shows the gate prices, which are those that traders
// pay a member that sells alone.
import { orderBy } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { maySend } from '../../api/mutations';
import { Badge, present, Table, type Column } from '../../components';
import type { Money } from '../../texts/formatter';
import { describeRate } from '../../parts/money/exchange';
import { joinWithDots } from '../../texts/join';
import type { GradePrice, StaffData, StaffSale } from './staff.query';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { findForGrade } from './grades';
import { CorrectGatePrices, MendOffer, MoveDate } from './offer-mending';

interface Row {
  readonly name: string;
  readonly note: string;
  readonly prices: readonly GradePrice[];
  /** What the buyer would pay for everything that members promised. */
  readonly value?: Money | null;
  readonly badge?: ComponentChildren;
  readonly forms: ComponentChildren;
}

/** The offers with the highest value first. */
export const rankOffers = (offers: StaffSale['offers']) =>
  orderBy(offers, [(offer) => Number(offer.value?.amount ?? 0)], ['desc']);

/** Builds a row for the contract, then one for each offer, and then one for each set of gate prices, latest first. */
function buildRows(visit: MemberVisit, { sale, suppliers }: StaffData): Row[] {
  const { t, format } = visit;
  const { offers, contract, gatePrices, currency } = sale;
  const buildBuyerCells = ({ buyer, prices, exchange }: NonNullable<StaffSale['contract']>, date: string) => ({
    name: format.name(buyer),
    note: joinWithDots(
      date,
      describeRate(visit, exchange, { of: currency, named: prices[0]?.unitPrice.currency ?? currency }),
    ),
    prices,
  });
  return present<Row>([
    // The contract has a row of its own, since a later offer of the same buyer does not change it.
    contract && {
      ...buildBuyerCells(contract, t('sale.deliverBy', { day: format.lastDay(contract.deliveryDueAt) })),
      badge: <Badge tone="good">{t('sale.contract')}</Badge>,
      forms: <MoveDate sale={sale} />,
    },
    ...rankOffers(offers).map((offer) => ({
      ...buildBuyerCells(offer, t('purchase.offers.validUntil', { day: format.lastDay(offer.expiresAt) })),
      value: offer.value,
      forms: <MendOffer sale={sale} suppliers={suppliers} offer={offer} />,
    })),
    ...gatePrices.toReversed().map((noted) => ({
      name: t('sale.alone'),
      note: format.day(noted.notedAt),
      prices: noted.prices,
      badge: noted.isCorrectedAfterOffer && <Badge>{t('sale.correctedAfterOffer')}</Badge>,
      forms: <CorrectGatePrices sale={sale} noted={noted} />,
    })),
  ]);
}

/** Buyers' prices, with a column for each grade. */
export function Offers(data: StaffData) {
  const { sale } = data;
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = buildRows(visit, data);
  const mayMend = (['moveSaleDate', 'recordSaleOffer', 'noteGatePrices'] as const).some((step) => maySend(sale, step));
  const gradeColumns = sale.terms.grades.map((grade, index): [string, Column<Row>] => {
    const value = ({ prices }: Row) => {
      const price = findForGrade(prices, grade)?.unitPrice;
      return price && `${format.quoted(price)} ${price.currency}`;
    };
    const isOnlyUsualGrade = sale.promisesDueAt !== null && sale.terms.grades.length === 1;
    return [`grade${index}`, { label: isOnlyUsualGrade ? t('change.field.prices') : grade, value }];
  });
  return (
    <Table
      title={t('purchase.offers.title')}
      note={t('sale.pricePerUnit', { unit: sale.item.unit })}
      outcome={sale.contract !== null && t('sale.outcome.offers', { buyer: format.name(sale.contract.buyer) })}
      rows={rows}
      empty={false}
      pageSize={Infinity}
      columns={{
        buyer: {
          label: t('sale.fields.buyer'),
          value: 'name',
          cell: ({ name, badge }) => (
            <>
              {name} {badge}
            </>
          ),
          note: ({ note }) => note,
        },
        ...Object.fromEntries(gradeColumns),
        value: rows.some(({ value }) => value) && {
          label: t('sale.offerValue'),
          value: 'value',
          place: 'full',
        },
      }}
      menu={mayMend && (({ forms }) => forms)}
    />
  );
}
