// `/suggestions`: the members' suggestions that still take answers.
import { graphql } from '../../api/graphql';
import { EmptyState, loadPage, Table } from '../../components';
import type { Page } from '../../page';
import { withHeader } from '../../parts/page-content';
import { findOwnFirm, suggestionFields, writeOwnAnswer, writeQuestion } from '../../parts/suggestions/suggestion';

const document = graphql(
  `
    query Suggestions($first: Int!, $after: String, $firm: ID) {
      suggestions(first: $first, after: $after) {
        totalCount
        nodes {
          ...SuggestionFields
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [suggestionFields],
);

export const suggestionList: Page = async (visit) => {
  const { t, linkTo, query } = visit;
  const firm = findOwnFirm(visit)?.id ?? null;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await query(document, { first, after, firm })).suggestions,
  );
  const title = t('suggestion.title');
  return withHeader(
    { title, back: [linkTo(), t('navigation.to.home')], isNarrow: true },
    <Table
      name={title}
      rows={rows}
      empty={<EmptyState icon="people" title={t('suggestion.none')} />}
      columns={{
        question: {
          label: t('suggestion.question'),
          value: (suggestion) => writeQuestion(visit, suggestion),
          note: (suggestion) => writeOwnAnswer(visit, suggestion),
          href: ({ id }) => linkTo('suggestions', id),
        },
        answerCount: { label: t('suggestion.answers'), value: 'answerCount' },
      }}
    />,
  );
};
