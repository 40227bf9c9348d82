// The sheet says who gets how much of each article. It can be printed, or used as the form in which officers enter what
// they weigh and hand out.
import { groupBy, orThrow } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Button, EmptyState, Hidden, LinkButton, PrintSheet, Table, type Column } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { unclear } from '../../texts/typed';
import type { Page } from '../../page';
import { nameOfBook, isStaff, useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { sumValues, writeValue } from '../../components/table/columns';
import { isCalledOff } from './progress';
import { subpage } from './staff/head';
import { roundFields } from './fields.query';
import { linkToSamePlace, PlaceTabs, readAskedPlace } from './places/tabs';
import { isAt, nameOfPlace, placesWithNone } from './places/words';
import { joinWithDots } from '../../texts/join';
import { isPositive } from './words';
import { LineInput, SlipInput, TreasurerWarning } from './article-lines';

const roundDocument = graphql(
  `
    query RoundOfSheet($id: ID!) {
      orderRound(id: $id) {
        ...RoundFields
        disclosure
        viewerActions {
          command
          refusal {
            code
          }
        }
      }
    }
  `,
  [roundFields],
);

const basketsDocument = graphql(`
  query BasketsOfSheet($id: ID!, $after: String, $placeId: ID, $withoutPlace: Boolean) {
    orderRound(id: $id) {
      baskets(first: 100, after: $after, orderBy: NAME, placeId: $placeId, withoutPlace: $withoutPlace) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          enterprise {
            id
            name
          }
          place {
            placeId
          }
          lines {
            planned
            taken
            article {
              code
              name
              unit
              unitDecimals
            }
          }
        }
      }
    }
  }
`);

type SheetRound = ResultField<typeof roundDocument, 'orderRound'>;

type SheetBasket = ResultField<typeof basketsDocument, 'orderRound'>['baskets']['nodes'][number];

/** Lists a member's shares. A share is what one member gets of one article. */
function listShares({ format }: MemberVisit, { enterprise, place, lines }: SheetBasket, row: number) {
  return lines.flatMap(({ article, planned, taken }, position) => {
    if (!isPositive(planned) && !isPositive(taken)) return [];
    return {
      article,
      // These are the paths in the input of the mutation that records the hand-out.
      memberPath: `members.${row}`,
      linePath: `members.${row}.lines.${position}`,
      place,
      quantity: { value: orThrow(taken, 'the taken quantity of an ordered line'), unit: article.unit },
      expected: isPositive(planned) ? planned : null,
      enterpriseId: orThrow(enterprise, 'the enterprise of a basket').id,
      name: format.name(enterprise),
    };
  });
}

/** The shares of one article. There is at least one. */
type Shares = Readonly<ReturnType<typeof listShares>>;

const articleOf = (shares: Shares) => orThrow(shares[0], 'the first share of an article').article;

/** Loads the shares, grouped by article. Articles are sorted by name, and so are the members of each article. */
async function loadArticles(visit: MemberVisit, round: SheetRound) {
  const { query, format } = visit;
  const variables = { id: round.id, ...readAskedPlace(visit, round) };
  const baskets = await loadAll(
    async (after) => (await query(basketsDocument, { ...variables, after })).orderRound?.baskets,
  );
  const shares = baskets.flatMap((basket, row) => listShares(visit, basket, row));
  const articles = [...groupBy(shares, ({ article }) => article.code).values()];
  const { compare } = format;
  return articles.sort((first, second) => compare(articleOf(first).name, articleOf(second).name));
}

interface SheetProps {
  readonly round: SheetRound;
  readonly articles: readonly Shares[];
}

/** The column with the article's name, and below it the total of its shares. */
const articleColumn = ({ t, format }: MemberVisit): Column<Shares> => ({
  label: t('round.article'),
  value: (shares) => articleOf(shares).name,
  note: (shares) => writeValue(sumValues(shares.map(({ quantity }) => quantity)), format),
});

function Sheet({
  articles,
  title,
  where,
}: Pick<SheetProps, 'articles'> & { readonly title: string; readonly where: string | null }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const renderShares = (shares: Shares) => (
    <ul class={articleOf(shares).unitDecimals > 0 ? 'goods weighed' : 'goods'}>
      {shares.map(({ name, quantity }) => (
        <li>
          {name}: <b>{format.quantity(quantity)}</b>
        </li>
      ))}
    </ul>
  );
  return (
    <PrintSheet from={nameOfBook(visit)} title={title} details={where}>
      <Table
        name={t('round.sheet.title')}
        rows={articles}
        pageSize={Infinity}
        isBare
        columns={{
          article: articleColumn(visit),
          members: { label: t('round.toCollect'), cell: renderShares, place: 'full', isSelfExplanatory: true },
        }}
      />
    </PrintSheet>
  );
}

/** Prints one sheet for each place at which members collect their goods. A round without places has a single sheet. */
function PrintedSheets({ round, articles }: SheetProps) {
  const visit = useMemberVisit();
  if (round.places.length === 0) return <Sheet title={round.title} articles={articles} where={round.pickUp} />;
  if (articles.length === 0) return <EmptyState icon="basket" title={visit.t('round.places.noGoods')} />;
  return placesWithNone(round).map((place) => {
    const articlesOfPlace = articles.map((shares) => shares.filter(isAt(place))).filter((shares) => shares.length > 0);
    const title = `${round.title}: ${nameOfPlace(visit, place)}`;
    return (
      articlesOfPlace.length > 0 && (
        <Sheet title={title} articles={articlesOfPlace} where={joinWithDots(place?.details, round.pickUp)} />
      )
    );
  });
}

/** Refuses a hand-out in which no quantity was typed. */
export const requireQuantity: Check = (form) => {
  const hasQuantity = [...form.keys()].some((name) => name.endsWith('.quantity') && readText(form, name).trim());
  return hasQuantity ? form : unclear('NO_QUANTITY', {});
};

/** A page has about this many inputs at most. */
const mostFields = 1500;

/**
 * The form in which officers enter what they hand out. Its fields begin empty, and only what is typed is recorded. So
 * two officers can weigh at the same time.
 */
function HandOutForm({ round, articles }: SheetProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const shareCount = articles.flat().length;
  const articlesPerPage = Math.ceil((articles.length * mostFields) / shareCount);
  const hasSeveralPages = shareCount > mostFields;
  const renderInputs = (shares: Shares) => (
    <div class="weights">
      {shares.map(({ article, linePath, name, quantity, expected }) => (
        <div>
          <LineInput
            path={linePath}
            code={article.code}
            label={`${name}: ${article.name}`}
            hint={`${name}: ${format.quantity(quantity)}`}
            isLabelHidden
            expected={expected}
            unit={article.unit}
            required={false}
            enterKeyHint="next"
          />
        </div>
      ))}
    </div>
  );
  // These hidden fields say which member each row of the input is about.
  const memberIdFields = articles
    .flat()
    .map(({ memberPath, enterpriseId }) => [`${memberPath}.enterpriseId`, enterpriseId] as const);
  return (
    <Table
      name={t('round.sheet.title')}
      rows={articles}
      pageSize={articlesPerPage}
      {...(hasSeveralPages && { hasSearch: true, title: t('round.articles'), note: t('table.saveEachPage') })}
      form={{ mutation: 'recordRoundHandOut', values: { roundId: round.id }, then: linkToSamePlace(visit, round) }}
      columns={{
        article: articleColumn(visit),
        members: { label: t('round.slips.taken'), cell: renderInputs, place: 'full' },
      }}
      buttons={
        <>
          <Hidden values={Object.fromEntries(memberIdFields)} />
          <SlipInput />
          <TreasurerWarning />
          <Button look="primary">{t('round.handOut.submit')}</Button>
        </>
      }
    />
  );
}

/** The page of the sheet. Members get it only if the round lets them see all baskets (`disclosure` is `OPEN`). */
export const sheetPage: Page = async (visit, id = '') => {
  const { t, query, address } = visit;
  const round = (await query(roundDocument, { id })).orderRound;
  if (!round?.orderedAt || isCalledOff(round)) return undefined;
  const seesAllBaskets = isStaff(visit) || round.disclosure === 'OPEN';
  if (!seesAllBaskets) return undefined;
  const sheet = { round, articles: await loadArticles(visit, round) };
  const title = t('round.sheet.title');
  const isForm =
    maySend(round, 'recordRoundHandOut') && sheet.articles.length > 0 && !address.searchParams.has('paper');
  const tabs = <PlaceTabs round={round} />;
  const note = !round.receivedAt && t('round.slips.early');
  if (!isForm) return subpage(visit, round, { title, note }, [tabs, <PrintedSheets {...sheet} />]);
  const actions = (
    <LinkButton href={withParameter(visit, 'paper', '1')} icon="print">
      {t('round.sheet.paper')}
    </LinkButton>
  );
  return subpage(visit, round, { title, note: t('round.sheet.about'), actions }, [tabs, <HandOutForm {...sheet} />]);
};
