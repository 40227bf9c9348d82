import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Table } from '../../components';
import type { Page } from '../../page';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  query ListRecords($after: String) {
    recordedActions(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
      }
    }
  }
`);

export const recordList: Page = async (visit) => {
  const { t } = visit;
  const rows = await loadAll(async (after) => (await visit.query(document, { after })).recordedActions);
  const title = t('navigation.to.recorded');
  return withHeader(
    { title },
    <Table name={title} rows={rows} columns={{ title: { label: t('common.title'), value: 'title' } }} />,
  );
};
