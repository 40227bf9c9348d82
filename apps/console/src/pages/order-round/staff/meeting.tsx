// The page on which an officer enters the baskets from a meeting, in a grid of members and articles. The grid lists
// only the members that have not answered. It has only some of the articles, so saving it would wipe out the other
// lines of an existing basket.
import { orThrow } from '@jointly/kernel';
import { uniq } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import {
  Button,
  EmptyState,
  Hidden,
  Input,
  LinkButton,
  loadPage,
  PrintSheet,
  rowsPerForm,
  Table,
  type Column,
  Unmerged,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { nameOfBook, withParameter, useMemberVisit, type MemberVisit } from '../../../visit';
import { articleFields, type Article } from '../fields.query';
import { getListPrice, describePack } from '../words';
import { subpage } from './head';
import { loadAnswers } from './answers.query';
import type { StaffProps, StaffRound } from './query';

const document = graphql(
  `
    query MeetingArticles($id: ID!, $first: Int!, $after: String, $search: String, $chosen: [BasketLineInput!]!) {
      orderRound(id: $id) {
        articles(first: $first, after: $after, search: $search) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            ...ArticleFields
          }
        }
        basketQuote(lines: $chosen) {
          lines {
            article {
              ...ArticleFields
            }
          }
        }
      }
    }
  `,
  [articleFields],
);

const mostColumns = 8;

/**
 * Builds the address of this page with these articles as columns. Their codes share one parameter, since a table's
 * search keeps only one value of each parameter.
 */
const linkWithColumns = (visit: MemberVisit, codes: readonly string[]) =>
  withParameter(visit, 'columns', codes.join('\n'));

/** Reads the codes that `linkWithColumns` has put into the address. */
function readColumnCodes({ address }: MemberVisit): string[] {
  const codes = address.searchParams.get('columns')?.split(/\r?\n/) ?? [];
  return uniq(codes.filter(Boolean)).slice(0, mostColumns);
}

/** Returns the table in which the officer chooses the articles that become columns. `codes` are those chosen so far. */
async function articleChooser(visit: MemberVisit, { id }: StaffRound, codes: readonly string[]) {
  const { t, query } = visit;
  const rows = await loadPage(
    visit,
    async (page) => (await query(document, { id, chosen: [], ...page })).orderRound?.articles,
    'articles',
  );
  const link = ({ code }: Article) => {
    if (codes.includes(code)) {
      const remainingCodes = codes.filter((chosenCode) => chosenCode !== code);
      return <a href={linkWithColumns(visit, remainingCodes)}>{t('round.meeting.takeOff')}</a>;
    }
    if (codes.length >= mostColumns) return false;
    return <a href={linkWithColumns(visit, [...codes, code])}>{t('round.meeting.add')}</a>;
  };
  return (
    <Table
      id="articles"
      name={t('round.articles')}
      title={t('round.meeting.choose')}
      note={t('round.meeting.chooseHint', { most: mostColumns })}
      rows={rows}
      hasSearch
      columns={{
        article: { label: t('round.article'), value: 'name', note: (article) => describePack(visit, article) },
        price: { label: t('common.price'), value: getListPrice, place: 'key' },
        choose: { label: t('round.meeting.add'), cell: link, place: 'end' },
      }}
    />
  );
}

type Member = { readonly id: string; readonly name: string; readonly row: number };
type GridProps = StaffProps & { readonly members: readonly Member[]; readonly articles: readonly Article[] };

function Grid({ round: { id, version }, members, articles }: GridProps) {
  const { t, linkTo, address } = useMemberVisit();
  const isLong = members.length > rowsPerForm;
  const column = ({ code, name, unit }: Article, index: number): Column<Member> => ({
    label: `${name} (${unit})`,
    cell: (member) => (
      <>
        <Hidden
          values={{
            [`baskets.${member.row}.lines.${index}.article`]: code,
            [`baskets.${member.row}.enterpriseId`]: index === 0 ? member.id : undefined,
            [`baskets.${member.row}.about`]: index === 0 ? member.name : undefined,
          }}
        />
        <Input
          name={`baskets.${member.row}.lines.${index}.quantity`}
          label={`${member.name}: ${name}`}
          isLabelHidden
          size={3}
        />
      </>
    ),
  });
  return (
    <Table
      name={t('round.meeting.title')}
      rows={members}
      pageSize={rowsPerForm}
      {...(isLong && { hasSearch: true, title: t('round.meeting.title'), note: t('table.saveEachPage') })}
      form={{
        mutation: 'setBaskets',
        values: { roundId: id, isSignedList: 'true' },
        then: isLong ? address.pathname + address.search : linkTo('rounds', id),
      }}
      columns={{
        member: { label: t('common.member'), value: 'name' },
        ...Object.fromEntries(articles.map((article, index) => [`article${index}`, column(article, index)])),
      }}
      buttons={
        <>
          <Unmerged>
            <Hidden values={{ version }} />
          </Unmerged>
          <Input name="evidence" label={t('round.paper.signed')} required />
          <Button look="primary">{t('round.meeting.submit')}</Button>
        </>
      }
      empty={<EmptyState icon="check" title={t('round.remind.nobody')} />}
    />
  );
}

/** Renders the empty grid as a sheet to print. Members write their quantities on the sheet and sign it. */
function ListToSign({ round, members, articles }: GridProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const headings = [
    ...articles.map((article) => `${article.name}, ${format.exact(getListPrice(article))} / ${article.unit}`),
    t('round.signature'),
  ];
  const blankColumns = Object.fromEntries(headings.map((label, index) => [`blank${index}`, { label }]));
  return (
    <PrintSheet
      from={nameOfBook(visit)}
      title={round.title}
      footer={t('round.meeting.promise', { currency: round.currency })}
    >
      <Table
        name={round.title}
        rows={members}
        pageSize={Infinity}
        isBare
        columns={{ member: { label: t('common.member'), value: 'name' }, ...blankColumns }}
      />
    </PrintSheet>
  );
}

export async function meetingPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, format, address, query } = visit;
  // A refused form is shown again with what was typed, even if the round has closed meanwhile.
  if (round.phase !== 'OPEN' && !visit.refused) return undefined;
  const showsAllArticles = round.articles.nodes.length <= mostColumns;
  const codes = showsAllArticles ? round.articles.nodes.map(({ code }) => code) : readColumnCodes(visit);
  // The chosen articles are looked up by their codes, by asking for the quote of a basket with zero of each.
  const chosenLines = codes.map((article) => ({ article, quantity: '0' }));
  const { orderRound } = await query(document, { id: round.id, first: 1, chosen: chosenLines });
  const articles = orThrow(orderRound, 'the round').basketQuote.lines.map(({ article }) => article);
  const shownCodes = articles.map(({ code }) => code);

  const unansweredBaskets = await loadAnswers(visit, round, { status: 'NO_ANSWER', orderBy: 'NAME' });
  const members = unansweredBaskets
    .filter(({ paperWaits }) => !paperWaits)
    .map(({ enterprise }, row) => ({
      id: orThrow(enterprise, 'the enterprise of a basket').id,
      name: format.name(enterprise),
      row,
    }));
  const grid = { round, members, articles };
  const title = t('round.meeting.title');
  if (address.searchParams.has('paper')) return subpage(visit, round, { title }, <ListToSign {...grid} />);
  const actions = articles.length > 0 && (
    <LinkButton href={withParameter(visit, 'paper', '1')} icon="print">
      {t('common.listToSign')}
    </LinkButton>
  );
  return subpage(
    visit,
    round,
    { title, note: t('round.meeting.about'), actions },
    <>
      {articles.length > 0 && <Grid {...grid} />}
      {!showsAllArticles && (await articleChooser(visit, round, shownCodes))}
    </>,
  );
}
