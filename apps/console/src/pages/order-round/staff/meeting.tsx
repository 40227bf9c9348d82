// Baskets from a meeting, as a table of members and articles. A basket replaces the one before it, and the table has
// only some articles. So it lists only the members that have not answered.
import { uniq } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import {
  EmptyState,
  Hidden,
  Input,
  LinkButton,
  loadPage,
  PrintSheet,
  rowsPerForm,
  Table,
  type Column,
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
 * This page with other articles as columns. Their codes share one parameter, since a table's search keeps only one
 * value of each.
 */
const linkWith = (visit: MemberVisit, codes: readonly string[]) => withParameter(visit, 'columns', codes.join('\n'));

async function articleChooser(visit: MemberVisit, { id }: StaffRound, codes: readonly string[]) {
  const { t, query } = visit;
  const rows = await loadPage(
    visit,
    async (asked) => (await query(document, { id, chosen: [], ...asked })).orderRound?.articles,
    'articles',
  );
  const button = ({ code }: Article) =>
    codes.includes(code) ? (
      <LinkButton
        href={linkWith(
          visit,
          codes.filter((one) => one !== code),
        )}
        look="quiet"
      >
        {t('common.remove')}
      </LinkButton>
    ) : (
      codes.length < mostColumns && (
        <LinkButton href={linkWith(visit, [...codes, code])}>{t('round.meeting.add')}</LinkButton>
      )
    );
  return (
    <Table
      id="articles"
      name={t('round.articles')}
      title={t('round.meeting.choose')}
      note={t('round.meeting.chooseHint', { most: mostColumns })}
      rows={rows}
      hasSearch
      columns={{
        article: { label: t('round.article'), value: 'name', note: (one) => describePack(visit, one) },
        price: { label: t('common.price'), value: getListPrice, place: 'key' },
        choose: { label: t('round.meeting.add'), cell: button, place: 'end' },
      }}
    />
  );
}

type Member = { readonly id: string; readonly name: string; readonly row: number };
type GridProps = StaffProps & { readonly members: readonly Member[]; readonly articles: readonly Article[] };

function Grid({ round: { id, version }, members, articles }: GridProps) {
  const { t, linkTo, address } = useMemberVisit();
  const isLong = members.length > rowsPerForm;
  const column = ({ code, name, unit }: Article, place: number): Column<Member> => ({
    label: `${name} (${unit})`,
    cell: (member) => (
      <>
        <Hidden
          values={{
            [`baskets.${member.row}.lines.${place}.article`]: code,
            [`baskets.${member.row}.enterpriseId`]: place === 0 ? member.id : undefined,
          }}
        />
        <Input
          name={`baskets.${member.row}.lines.${place}.quantity`}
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
        values: { roundId: id, version: String(version), isSignedList: 'true' },
        then: isLong ? address.pathname + address.search : linkTo('rounds', id),
      }}
      columns={{
        member: { label: t('common.member'), value: 'name' },
        ...Object.fromEntries(articles.map((article, place) => [`article${place}`, column(article, place)])),
      }}
      buttons={
        <>
          <Input name="evidence" label={t('round.paper.signed')} required />
          <button class="primary">{t('round.meeting.submit')}</button>
        </>
      }
      empty={<EmptyState icon="check" title={t('round.remind.nobody')} />}
    />
  );
}

function ListToSign({ round, members, articles }: GridProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const headings = [
    ...articles.map((article) => `${article.name}, ${format.exact(getListPrice(article))} / ${article.unit}`),
    t('round.signature'),
  ];
  const blanks = Object.fromEntries(headings.map((label, place) => [`blank${place}`, { label }]));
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
        columns={{ member: { label: t('common.member'), value: 'name' }, ...blanks }}
      />
    </PrintSheet>
  );
}

export async function meetingPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, format, address, query } = visit;
  if (round.phase !== 'OPEN' && !visit.refused) return undefined;
  const isShort = round.articles.nodes.length <= mostColumns;
  const askedCodes = uniq(address.searchParams.get('columns')?.split(/\r?\n/).filter(Boolean) ?? []).slice(
    0,
    mostColumns,
  );
  // A quote for zero quantities looks up the articles by their codes.
  const chosen = (isShort ? round.articles.nodes.map(({ code }) => code) : askedCodes).map((article) => ({
    article,
    quantity: '0',
  }));
  const articles = (await query(document, { id: round.id, first: 1, chosen })).orderRound!.basketQuote.lines.map(
    ({ article }) => article,
  );
  const unanswered = (await loadAnswers(visit, round, 'NO_ANSWER', 'NAME')).filter(({ paperWaits }) => !paperWaits);
  const members = unanswered.map(({ enterprise }, row) => ({ id: enterprise!.id, name: format.name(enterprise), row }));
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
      {!isShort &&
        (await articleChooser(
          visit,
          round,
          articles.map(({ code }) => code),
        ))}
    </>,
  );
}
