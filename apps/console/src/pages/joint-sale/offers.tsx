import { orderBy } from 'es-toolkit';
import { Badge, present, Table, type Column } from '../../components';
import type { Money } from '../../texts/formatter';
import { describeRate } from '../../parts/money/exchange';
import { joinWithDots } from '../../texts/join';
import type { GradePrice, OfSale, StaffSale } from './staff.query';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { inGrade } from './grades';

interface Row {
  readonly name: string;
  readonly note: string;
  readonly prices: readonly GradePrice[];
  readonly value?: Money | null;
  readonly isContract?: boolean;
}

/** The offers with the highest value first. */
export const rankOffers = (offers: StaffSale['offers']) =>
  orderBy(offers, [(one) => Number(one.value?.amount ?? 0)], ['desc']);

/** The contract, then the offers, and at the end the price that members would get alone. */
function buildRows(visit: MemberVisit, { offers, contract, gatePrices, currency }: StaffSale): Row[] {
  const { t, format } = visit;
  const rowOf = ({ buyer, prices, exchange }: NonNullable<StaffSale['contract']>, until?: string): Row => ({
    name: format.name(buyer),
    note: joinWithDots(
      until && t('purchase.offers.validUntil', { day: format.lastDay(until) }),
      describeRate(visit, exchange, { of: currency, named: prices[0]?.unitPrice.currency ?? currency }),
    ),
    prices,
  });
  const alone = gatePrices.at(-1);
  return present<Row>([
    // A later offer of the same buyer does not change the contract.
    contract && { ...rowOf(contract), isContract: true },
    ...rankOffers(offers).map((offer) => ({
      ...rowOf(offer, offer.expiresAt),
      value: offer.value,
    })),
    alone && { name: t('sale.alone'), note: format.day(alone.notedAt), prices: alone.prices },
  ]);
}

/** Buyers' prices, with a column for each grade. */
export function Offers({ sale }: OfSale) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = buildRows(visit, sale);
  const grades = sale.terms.grades.map((grade, place): [string, Column<Row>] => {
    const cell = ({ prices }: Row) => {
      const price = inGrade(prices, grade)?.unitPrice;
      return price && `${format.quoted(price)} ${price.currency}`;
    };
    return [`grade${place}`, { label: grade, cell }];
  });
  return (
    <Table
      title={t('purchase.offers.title')}
      note={t('sale.pricePerUnit', { unit: sale.item.unit })}
      rows={rows}
      empty={false}
      pageSize={Infinity}
      columns={{
        buyer: {
          label: t('sale.fields.buyer'),
          cell: ({ name, isContract }) => (
            <>
              {name} {isContract && <Badge tone="good">{t('sale.contract')}</Badge>}
            </>
          ),
          note: ({ note }) => note,
        },
        ...Object.fromEntries(grades),
        value: rows.some(({ value }) => value) && {
          label: t('sale.offerValue'),
          value: 'value',
          place: 'full',
        },
      }}
    />
  );
}
