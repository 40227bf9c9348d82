import { Table } from '../../../components';
import { joinWithDots } from '../../../texts/join';
import { useVisit } from '../../../visit';
import type { Basket } from '../fields.query';
import { ToFill } from './to-fill';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { hasProvenPrice, type Proof } from '../../../parts/prices-alone/proof';
import { describeLimit, isAboveLimit, isPositive, shownCode } from '../words';
import { articleColumn, quantityColumn } from '../article-lines';

interface LinesProps {
  readonly lines: Basket['lines'];
  readonly title?: string;
  /**
   * If this is set, the table has a column with the shop prices, against which a member can check its saving. The value
   * says which of these prices are proven. The others are marked as estimates.
   */
  readonly shopPrices?: Proof | undefined;
  readonly isBare?: boolean;
}

/** The table of a basket's lines. It shows what the member wants and, after the order, what it gets. */
export function BasketLines({ lines, shopPrices, ...tableProps }: LinesProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const isOrdered = lines.some(({ taken }) => taken !== null);
  // The unsigned part is what the member took beyond its basket without signing a slip.
  const describeParts = ({ unsigned, free, returned, article: { unit } }: Basket['lines'][number]) => {
    const describe = (text: 'round.basket.unsigned' | 'freeGoods.part' | 'returns.part', value: string | null) =>
      value !== null && isPositive(value) && t(text, { quantity: format.quantity({ value, unit }) });
    return joinWithDots(
      describe('round.basket.unsigned', unsigned),
      describe('freeGoods.part', free),
      describe('returns.part', returned),
    );
  };
  const describeWanted = ({ most, quantity, article }: Basket['lines'][number]) => {
    if (isAboveLimit(article, quantity)) return t('round.limit.exceeded');
    return most !== quantity && t('round.basket.upTo', { most: format.number(most) });
  };
  return (
    <Table
      {...tableProps}
      name={tableProps.title ?? t('round.basket.title')}
      note={lines.some(({ article }) => article.limit) && t('round.limit.shared')}
      rows={lines}
      pageSize={Infinity}
      columns={{
        article: {
          ...articleColumn(visit),
          cell: ({ article }) => (
            <>
              {article.name}
              <ToFill article={article} />
            </>
          ),
          note: ({ article }) => joinWithDots(shownCode(visit, article), describeLimit(visit, article)),
        },
        price: { label: t('common.price'), value: (line) => padToCurrencyDigits(line.unitPrice), place: 'brief' },
        alone: shopPrices &&
          lines.some(({ article }) => article.priceAlone) && {
            label: t('round.shopPrice'),
            value: ({ article }) => article.priceAlone && padToCurrencyDigits(article.priceAlone),
            note: ({ article }) =>
              article.priceAlone && !hasProvenPrice(shopPrices, article.code) && t('results.estimatedHelp'),
            place: 'brief',
          },
        wanted: {
          ...quantityColumn(t('round.wanted'), 'quantity'),
          note: describeWanted,
        },
        taken: isOrdered && {
          ...quantityColumn(t('round.toCollect'), 'taken'),
          note: describeParts,
        },
        amount: { label: t('common.amount'), value: 'amount', total: true, place: 'key' },
      }}
    />
  );
}
