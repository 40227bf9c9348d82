// The goods of a round are split among the places at which members collect them. This file loads the total of each
// article for each place, and prints these totals as a packing list.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { PrintSheet, Table } from '../../../components';
import { joinWithDots } from '../../../texts/join';
import { nameOfBook, useMemberVisit, type MemberVisit } from '../../../visit';
import { articleColumn, quantityColumn } from '../article-lines';
import type { Round } from '../fields.query';
import { nameOfPlace } from './words';

const document = graphql(`
  query GoodsByPlace($id: ID!) {
    orderRound(id: $id) {
      goodsByPlace {
        basketCount
        place {
          placeId
          name
          details
        }
        lines {
          quantity
          article {
            code
            name
            unit
          }
        }
      }
    }
  }
`);

/** Loads the goods for each place. Returns an empty list if the viewer may not see all baskets. */
export async function loadGoodsByPlace({ query }: MemberVisit, id: string) {
  const { orderRound } = await query(document, { id });
  return unlessWithheld(() => orderRound?.goodsByPlace) ?? [];
}
export type PlaceGoods = Awaited<ReturnType<typeof loadGoodsByPlace>>[number];

export function PackingList({ round, goods }: { readonly round: Round; readonly goods: PlaceGoods }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const title = t('round.places.goodsFor', { name: nameOfPlace(visit, goods.place) });
  const baskets = t('round.places.baskets', { count: goods.basketCount });
  return (
    <PrintSheet
      from={nameOfBook(visit)}
      title={title}
      details={joinWithDots(round.reference, baskets, goods.place?.details)}
    >
      <Table
        name={title}
        rows={goods.lines}
        pageSize={Infinity}
        isBare
        columns={{ article: articleColumn(visit), quantity: quantityColumn(t('round.toCollect'), 'quantity', 'key') }}
      />
    </PrintSheet>
  );
}
