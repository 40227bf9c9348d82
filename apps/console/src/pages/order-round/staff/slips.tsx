// The slips that are printed for a round, one for each member. A slip lists the member's goods, and the member signs it
// when collecting them.
import { orThrow } from '@jointly/kernel';
import { EmptyState, LinkButton, PrintSheet, Table } from '../../../components';
import { nameOfBook, useMemberVisit, type MemberVisit } from '../../../visit';
import { basketFields, type Basket } from '../fields.query';
import { loadGoodsByPlace, PackingList } from '../places/goods';
import { PlaceTabs, readAskedPlace } from '../places/tabs';
import { describePlace, isAt } from '../places/words';
import { isCalledOff } from '../progress';
import { joinWithDots } from '../../../texts/join';
import { subpage, type RoundPage } from './head';
import type { StaffProps, StaffRound } from './query';
import { linkToNextPage } from '../../../api/all';
import { articleColumn, quantityColumn } from '../article-lines';
import { graphql } from '../../../api/graphql';

const slipsDocument = graphql(
  `
    query RoundSlips($id: ID!, $after: String, $placeId: ID, $withoutPlace: Boolean) {
      orderRound(id: $id) {
        baskets(
          first: 100
          after: $after
          status: FILLED
          placeId: $placeId
          withoutPlace: $withoutPlace
          byPlace: true
        ) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            ...BasketFields
          }
        }
      }
    }
  `,
  [basketFields],
);

/** Renders one member's slip. Each member signs a slip of its own, and so sees no other member's quantities. */
function Slip({ round, basket }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const name = format.name(basket.enterprise);
  const details = joinWithDots(
    round.reference,
    basket.number !== null && t('round.slips.number', { number: basket.number }),
    round.places.length > 0 && describePlace(visit, basket.place),
    round.pickUp,
  );
  return (
    <PrintSheet
      from={nameOfBook(visit)}
      title={name}
      details={details}
      signatures={[t('round.slips.receivedBy'), t('round.slips.handedOutBy')]}
    >
      <Table
        name={name}
        rows={basket.lines}
        pageSize={Infinity}
        isBare
        columns={{
          article: articleColumn(visit),
          wanted: quantityColumn(t('round.wanted'), 'quantity'),
          planned: quantityColumn(t('round.toCollect'), 'taken', 'key'),
          // This column stays blank, to be filled in by hand.
          taken: { label: t('round.slips.taken') },
        }}
      />
    </PrintSheet>
  );
}

/**
 * Renders the slips of these baskets. If the round has places of collection, the slips are grouped by place, and each
 * group begins with the packing list of that place.
 */
async function listSlips(visit: MemberVisit, round: StaffRound, baskets: readonly Basket[]) {
  const renderSlip = (basket: Basket) => <Slip round={round} basket={basket} />;
  if (round.places.length === 0) return baskets.map(renderSlip);
  if (baskets.length === 0) return <EmptyState icon="basket" title={visit.t('round.places.noGoods')} />;
  return (await loadGoodsByPlace(visit, round.id)).map((goods) => {
    const basketsOfPlace = baskets.filter(isAt(goods.place));
    return basketsOfPlace.length > 0 && [<PackingList round={round} goods={goods} />, basketsOfPlace.map(renderSlip)];
  });
}

export const slipsPage: RoundPage = async (visit, round) => {
  const { t, linkTo, address } = visit;
  if (!round.orderedAt || isCalledOff(round)) return undefined;
  const variables = { id: round.id, after: address.searchParams.get('after'), ...readAskedPlace(visit, round) };
  const { orderRound } = await visit.query(slipsDocument, variables);
  const page = orThrow(orderRound, 'the round').baskets;
  const nextPageLink = linkToNextPage(visit, page);
  const actions = (
    <>
      {round.receivedAt && (
        <LinkButton href={linkTo('rounds', round.id, 'baskets')}>{t('round.slips.differences')}</LinkButton>
      )}
      {nextPageLink && <LinkButton href={nextPageLink}>{t('round.slips.next')}</LinkButton>}
    </>
  );
  const header = {
    title: t('round.slips.title'),
    note: t(round.receivedAt ? 'round.slips.about' : 'round.slips.early'),
    actions,
  };
  return subpage(visit, round, header, [<PlaceTabs round={round} />, await listSlips(visit, round, page.nodes)]);
};
