// A member's baskets with all suppliers. Each shows the figure that stands at the top of its own page.
import type { ResultOf } from 'gql.tada';
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { Card, EmptyState, Facts, Stat, Stats } from '../../../components';
import type { Page } from '../../../page';
import { withHeader } from '../../../parts/page-content';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit } from '../../../visit';
import { basketFields } from '../fields.query';
import { describePlace } from '../places/words';
import { explainMostToPay } from '../basket/most-to-pay';

const ownBasketFields = graphql(
  `
    fragment OwnBasketFields on Basket {
      ...BasketFields
      round {
        id
        title
        phase
        closesAt
        deliveryAt
        pickUp
        supplier {
          name
        }
      }
    }
  `,
  [basketFields],
);

const document = graphql(
  `
    query OwnBaskets($id: ID!) {
      enterprise(id: $id) {
        basketOverview {
          open {
            ...OwnBasketFields
          }
          mostToPay {
            amount
            currency
          }
          ordered {
            ...OwnBasketFields
          }
          orderedTotal {
            amount
            currency
          }
        }
      }
    }
  `,
  [ownBasketFields],
);

function OwnBasket({
  basket,
  isOrdered,
}: {
  readonly basket: ResultOf<typeof ownBasketFields>;
  readonly isOrdered?: boolean;
}) {
  const visit = useMemberVisit();
  const { t, format, linkAs, firm } = visit;
  const { id, title, supplier, phase, closesAt, deliveryAt, pickUp } = orThrow(basket.round, 'the round of a basket');
  const note = joinWithDots(
    format.name(supplier),
    phase === 'OPEN' && t('pickup.openUntil', { time: format.shortDayAndTime(closesAt) }),
    phase === 'CLOSED' && t('pickup.closed'),
    deliveryAt && t('pickup.due', { day: format.day(deliveryAt) }),
    basket.place && describePlace(visit, basket.place),
    pickUp,
  );
  return (
    <Card title={<a href={linkAs(firm?.id, 'rounds', id)}>{title}</a>} note={note}>
      <Facts
        of={basket.lines.map(({ article: { name, unit }, taken, quantity }) => [
          name,
          format.quantity({ value: taken ?? quantity, unit }),
        ])}
        total={
          isOrdered ? [t('round.basket.yourGoods'), basket.goods] : [t('round.basket.youPayAtMost'), basket.mostToPay]
        }
      />
    </Card>
  );
}

export const ownBasketsPage: Page = async ({ t, firm, query, linkTo }) => {
  const overview = firm && (await query(document, { id: firm.id })).enterprise?.basketOverview;
  if (!overview) return undefined;
  const { open, mostToPay, ordered, orderedTotal } = overview;
  const areAllOpen = open.every(({ round }) => round?.phase === 'OPEN');
  return withHeader(
    { title: t('pickup.ownBaskets'), back: [linkTo('rounds'), t('navigation.to.rounds')], isNarrow: true },
    <>
      {open.length > 0 && (
        <Stats>
          <Stat
            label={t(areAllOpen ? 'pickup.openTotal' : 'pickup.waitingTotal', { count: open.length })}
            value={mostToPay}
            note={explainMostToPay(t, open)}
          />
        </Stats>
      )}
      {open.map((basket) => (
        <OwnBasket basket={basket} />
      ))}
      {ordered.length > 0 && (
        <Stats>
          <Stat
            label={t('pickup.orderedTotal', { count: ordered.length })}
            value={orderedTotal}
            note={t('round.basket.beforeCosts')}
          />
        </Stats>
      )}
      {ordered.map((basket) => (
        <OwnBasket basket={basket} isOrdered />
      ))}
      {open.length + ordered.length === 0 && (
        <Card>
          <EmptyState icon="basket" title={t('pickup.noBaskets')}>
            {t('pickup.noBasketsHint')}
          </EmptyState>
        </Card>
      )}
    </>,
  );
};
