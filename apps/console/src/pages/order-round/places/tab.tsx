// A round's tab about the places at which members collect their goods. Its three tables list the places, the place of
// each member, and the goods for each place. An `Answer` is one member's response to the round: usually a basket.
import { withQuery } from '../../../address/with-query';
import { Input, Notice, Row, Table } from '../../../components';
import { nameColumn } from '../../../parts/members/member-column';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { articleColumn, quantityColumn } from '../article-lines';
import { isCalledOff } from '../progress';
import { tabPage, type RoundPage } from '../staff/head';
import { overviewPage } from '../staff/overview';
import { loadAnswers } from '../staff/answers.query';
import type { StaffProps, StaffRound } from '../staff/query';
import { isPositive } from '../words';
import { mayAssignPlaces } from './choice';
import { loadGoodsByPlace, type PlaceGoods } from './goods';
import { isAt, keyOfPlace, nameOfPlace, placeColumn, placesWithNone } from './words';

type Answer = Awaited<ReturnType<typeof loadAnswers>>[number];
type GoodsProps = StaffProps & { readonly goods: readonly PlaceGoods[] };

/** Builds a table's filters: one for all rows, one for each place, and one for the rows without a place. */
function filtersByPlace(visit: MemberVisit, round: StaffRound) {
  const filters = placesWithNone(round).map((place) => {
    const filter = { label: nameOfPlace(visit, place), keeps: isAt(place) };
    return [keyOfPlace(place), filter] as const;
  });
  return { all: visit.t('round.places.all'), ...Object.fromEntries(filters) };
}

function Places({ round, goods }: GoodsProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const printLinks = ({ place, basketCount }: PlaceGoods) =>
    basketCount > 0 && (
      <div>
        <Row>
          <a href={withQuery(linkTo('rounds', round.id, 'sheet'), { place: keyOfPlace(place) })}>
            {t('round.sheet.title')}
          </a>
          <a href={withQuery(linkTo('rounds', round.id, 'slips'), { place: keyOfPlace(place) })}>
            {t('round.slips.title')}
          </a>
        </Row>
      </div>
    );
  // `goods` is empty if the viewer may not see all baskets. The table then lists the places without their counts.
  const seesAllBaskets = goods.length > 0;
  const rows = seesAllBaskets ? goods : round.places.map((place) => ({ place, basketCount: 0, lines: [] }));
  const hasPapersToPrint = round.orderedAt !== null && !isCalledOff(round);
  return (
    <Table
      id="places"
      title={t('round.places.title')}
      rows={rows}
      columns={{
        place: {
          label: t('round.places.place'),
          value: ({ place }) => nameOfPlace(visit, place),
          note: ({ place }) => place?.details,
        },
        baskets: seesAllBaskets && { label: t('round.baskets'), value: 'basketCount', place: 'key' },
        papers: hasPapersToPrint && { label: t('round.slips.title'), cell: printLinks, place: 'end' },
      }}
    />
  );
}

function Members({ round, answers }: StaffProps & { readonly answers: readonly Answer[] }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const options = round.places.map(({ placeId, name }) => ({ id: placeId, name }));
  return (
    <Table
      id="members"
      title={t('round.places.who')}
      rows={answers}
      hasSearch={answers.length > 8}
      filters={filtersByPlace(visit, round)}
      download="placeMembers"
      empty={false}
      columns={{
        member: {
          ...nameColumn(visit),
          href: ({ enterprise }) => enterprise && linkTo('rounds', round.id, 'members', enterprise.id),
        },
        place: placeColumn(visit),
        goods: { label: t('round.sum.goods'), value: 'goods', total: true, place: 'key' },
      }}
      {...(mayAssignPlaces(visit, round) && {
        // A tick box with the name `each..*.` sends the mutation once for each ticked row, and adds the fields in its
        // value to that request. forms/requests.ts explains such names.
        select: { name: 'each..*.', value: ({ enterprise }: Answer) => `enterpriseId=${enterprise?.id}` },
        form: { mutation: 'assignRoundPlace', values: { roundId: round.id } },
        buttons: (
          <>
            <Input
              name="placeId"
              label={t('round.places.forTicked')}
              blank={t('round.places.pick')}
              options={options}
              required
            />
            <button>{t('round.places.savePlace')}</button>
          </>
        ),
      })}
    />
  );
}

function Goods({ round, goods }: GoodsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const rows = goods.flatMap(({ place, lines }) => lines.map((line) => ({ ...line, place })));
  return (
    <Table
      id="goods"
      title={t('round.places.goods')}
      note={!round.receivedAt && t('round.slips.early')}
      rows={rows}
      filters={filtersByPlace(visit, round)}
      download="placeGoods"
      empty={false}
      fileCells={{
        code: ({ article }) => article.code,
        quantity: ({ quantity }) => Number(quantity),
        unit: ({ article }) => article.unit,
      }}
      columns={{
        article: articleColumn(visit),
        place: { label: t('round.places.place'), value: ({ place }) => nameOfPlace(visit, place), place: 'brief' },
        quantity: quantityColumn(t('round.toCollect'), 'quantity', 'key'),
      }}
    />
  );
}

/** Whether a member has goods to collect, or a basket from paper that waits for approval. */
function hasGoodsToCollect({ status, goods, paperWaits }: Answer): boolean {
  if (status === 'FILLED' || paperWaits) return true;
  // A member with an empty basket can have taken other goods, such as leftovers.
  return status === 'EMPTY' && isPositive(goods.amount);
}

export const placesPage: RoundPage = async (visit, round) => {
  if (round.places.length === 0) return overviewPage(visit, round);
  const goods = await loadGoodsByPlace(visit, round.id);
  const answers = (await loadAnswers(visit, round, { orderBy: 'NAME' })).filter(hasGoodsToCollect);
  const hasNoPlace = isAt(null);
  const countWithoutPlace = answers.filter(hasNoPlace).length;
  return tabPage(
    visit,
    round,
    <>
      {countWithoutPlace > 0 && (
        <Notice tone="wait">{visit.t('round.places.missing', { count: countWithoutPlace })}</Notice>
      )}
      <Places round={round} goods={goods} />
      <Members round={round} answers={answers} />
      {round.orderedAt && <Goods round={round} goods={goods} />}
    </>,
  );
};
