import { Table } from '../../../components';
import { useVisit } from '../../../visit';
import type { Basket } from '../fields.query';
import { ToFill } from './to-fill';
import { priced } from '../../../parts/money/amounts';
import { isPositive, shownCode, toQuantity } from '../words';

interface LinesProps {
  readonly lines: Basket['lines'];
  readonly title?: string;
  readonly isBare?: boolean;
}

/** What a member wants and, after the order, what it gets. */
export function BasketLines({ lines, ...look }: LinesProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const isOrdered = lines.some(({ taken }) => taken !== null);
  return (
    <Table
      {...look}
      name={look.title ?? t('round.basket.title')}
      rows={lines}
      pageSize={Infinity}
      columns={{
        article: {
          label: t('round.article'),
          value: ({ article }) => article.name,
          cell: ({ article }) => (
            <>
              {article.name}
              <ToFill article={article} />
            </>
          ),
          note: ({ article }) => shownCode(visit, article),
        },
        price: { label: t('common.price'), value: (one) => priced(one.unitPrice), place: 'brief' },
        wanted: {
          label: t('round.wanted'),
          value: (one) => toQuantity(one.quantity, one.article),
          note: ({ most, quantity }) => most !== quantity && t('round.basket.upTo', { most: format.number(most) }),
          place: 'brief',
        },
        taken: isOrdered && {
          label: t('round.toCollect'),
          value: (one) => toQuantity(one.taken, one.article),
          note: ({ unsigned, article: { unit } }) =>
            isPositive(unsigned) &&
            t('round.basket.unsigned', { quantity: format.quantity({ value: unsigned!, unit }) }),
          place: 'brief',
        },
        amount: { label: t('common.amount'), value: (one) => one.amount, total: true, place: 'key' },
      }}
    />
  );
}
