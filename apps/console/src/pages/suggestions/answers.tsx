import { graphql } from '../../api/graphql';
import { loadPage, Table } from '../../components';
import { writeQuantity, type Suggestion } from '../../parts/suggestions/suggestion';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query SuggestionAnswers($id: ID!, $first: Int!, $after: String) {
    suggestion(id: $id) {
      answers(first: $first, after: $after) {
        nodes {
          enterprise {
            name
          }
          quantity
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  }
`);

/** Who is interested, for those who may see all answers. */
export async function loadAnswers(visit: MemberVisit, suggestion: Suggestion, totalQuantity: string) {
  const { t, format, query } = visit;
  const { id, unit } = suggestion;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await query(document, { id, first, after })).suggestion?.answers ?? null,
  );
  const total = writeQuantity(visit, suggestion, totalQuantity);
  return (
    <Table
      name={t('suggestion.answers')}
      title={total ? t('suggestion.total', { total }) : t('suggestion.answers')}
      rows={rows}
      columns={{
        member: { label: t('common.member'), value: ({ enterprise }) => format.name(enterprise) },
        quantity: unit !== null && {
          label: t('common.quantity'),
          value: ({ quantity }) => writeQuantity(visit, suggestion, quantity),
          place: 'key',
        },
      }}
    />
  );
}
