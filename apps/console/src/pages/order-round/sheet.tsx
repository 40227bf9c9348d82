// Who gets how much of each article: to print, and to enter what the scales show.
import { groupBy } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { EmptyState, Hidden, LinkButton, PrintSheet, Table, type Column } from '../../components';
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

/** The articles by their names, each with its members by their names. `at` is a share's place in the hand-out. */
async function loadArticles(visit: MemberVisit, round: SheetRound) {
  const { query, format } = visit;
  const asked = { id: round.id, ...readAskedPlace(visit, round) };
  const baskets = await loadAll(
    async (after) => (await query(basketsDocument, { ...asked, after })).orderRound?.baskets,
  );
  const shares = baskets.flatMap(({ enterprise, place, lines }, row) =>
    lines.flatMap(({ article, planned, taken }, position) => {
      if (!isPositive(planned) && !isPositive(taken)) return [];
      const at = { member: `members.${row}`, line: `members.${row}.lines.${position}` };
      const quantity = { value: taken!, unit: article.unit };
      return {
        article,
        at,
        place,
        quantity,
        expected: isPositive(planned) ? planned : null,
        enterpriseId: enterprise!.id,
        name: format.name(enterprise),
      };
    }),
  );
  const { compare } = format;
  return [...groupBy(shares, ({ article }) => article.code).values()].sort(([first], [second]) =>
    compare(first?.article.name ?? '', second?.article.name ?? ''),
  );
}

/** The shares of one article. */
type Shares = Awaited<ReturnType<typeof loadArticles>>[number];

interface SheetProps {
  readonly round: SheetRound;
  readonly articles: readonly Shares[];
}

const articleColumn = ({ t, format }: MemberVisit): Column<Shares> => ({
  label: t('round.article'),
  value: (shares) => shares[0]!.article.name,
  note: (shares) => writeValue(sumValues(shares.map(({ quantity }) => quantity)), format),
});

function Sheet({
  articles,
  title,
  where,
}: Pick<SheetProps, 'articles'> & { readonly title: string; readonly where: string | null }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const list = (shares: Shares) => (
    <ul class={shares[0]!.article.unitDecimals > 0 ? 'goods weighed' : 'goods'}>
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
          members: { label: t('round.toCollect'), cell: list, place: 'full', isSelfExplanatory: true },
        }}
      />
    </PrintSheet>
  );
}

/** Each place has a sheet of its own, which starts a page. */
function Printed({ round, articles }: SheetProps) {
  const visit = useMemberVisit();
  if (round.places.length === 0) return <Sheet title={round.title} articles={articles} where={round.pickUp} />;
  if (articles.length === 0) return <EmptyState icon="basket" title={visit.t('round.places.noGoods')} />;
  return placesWithNone(round).map((place) => {
    const here = articles.map((shares) => shares.filter(isAt(place))).filter((shares) => shares.length > 0);
    const title = `${round.title}: ${nameOfPlace(visit, place)}`;
    return (
      here.length > 0 && <Sheet title={title} articles={here} where={joinWithDots(place?.details, round.pickUp)} />
    );
  });
}

export const requireQuantity: Check = (form) =>
  [...form.keys()].some((name) => name.endsWith('.quantity') && readText(form, name).trim())
    ? form
    : unclear('NO_QUANTITY', {});

/** About the most fields on one page. */
const mostFields = 1500;

/** The fields begin empty. So only what is typed is recorded, and two officers can weigh at the same time. */
function Weights({ round, articles }: SheetProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const count = articles.flat().length;
  const fields = (shares: Shares) => (
    <div class="weights">
      {shares.map(({ article, at, name, quantity, expected }) => (
        <div>
          <LineInput
            at={at.line}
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
  const members = articles.flat().map(({ at, enterpriseId }) => [`${at.member}.enterpriseId`, enterpriseId] as const);
  return (
    <Table
      name={t('round.sheet.title')}
      rows={articles}
      pageSize={Math.ceil((articles.length * mostFields) / count)}
      {...(count > mostFields && { hasSearch: true, title: t('round.articles'), note: t('table.saveEachPage') })}
      form={{ mutation: 'recordRoundHandOut', values: { roundId: round.id }, then: linkToSamePlace(visit, round) }}
      columns={{
        article: articleColumn(visit),
        members: { label: t('round.slips.taken'), cell: fields, place: 'full' },
      }}
      buttons={
        <>
          <Hidden values={Object.fromEntries(members)} />
          <SlipInput />
          <TreasurerWarning />
          <button class="primary">{t('round.handOut.submit')}</button>
        </>
      }
    />
  );
}

/** Members get it only where they see all baskets. */
export const sheetPage: Page = async (visit, id = '') => {
  const { t, query, address } = visit;
  const round = (await query(roundDocument, { id })).orderRound;
  if (!round?.orderedAt || isCalledOff(round) || !(isStaff(visit) || round.disclosure === 'OPEN')) return undefined;
  const sheet = { round, articles: await loadArticles(visit, round) };
  const title = t('round.sheet.title');
  const isForm =
    maySend(round, 'recordRoundHandOut') && sheet.articles.length > 0 && !address.searchParams.has('paper');
  const tabs = <PlaceTabs round={round} />;
  const note = !round.receivedAt && t('round.slips.early');
  if (!isForm) return subpage(visit, round, { title, note }, [tabs, <Printed {...sheet} />]);
  const actions = (
    <LinkButton href={withParameter(visit, 'paper', '1')} icon="print">
      {t('round.sheet.paper')}
    </LinkButton>
  );
  return subpage(visit, round, { title, note: t('round.sheet.about'), actions }, [tabs, <Weights {...sheet} />]);
};
