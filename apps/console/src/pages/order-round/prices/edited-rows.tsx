// Lists the rows in which a price list differs from the supplier's file.
import { graphql } from '../../../api/graphql';
import { loadPage, Table } from '../../../components';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query EditedPriceRows($id: ID!, $first: Int!, $after: String) {
    priceList(id: $id) {
      editedRows(first: $first, after: $after) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          row
          inFile
          corrected
        }
      }
    }
  }
`);

/** Renders the table of the rows that were corrected or left out during the import. It is hidden if there are none. */
export async function editedRowsTable(visit: MemberVisit, id: string) {
  const { t, query } = visit;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await query(document, { id, first, after })).priceList?.editedRows,
    'edited',
  );
  return (
    <Table
      id="edited"
      title={t('change.field.editedRows')}
      rows={rows}
      empty={false}
      columns={{
        row: { label: t('change.field.row'), value: 'row' },
        inFile: { label: t('change.field.inFile'), value: 'inFile' },
        corrected: { label: t('round.import.imported'), value: (row) => row.corrected ?? t('round.import.leftOut') },
      }}
    />
  );
}
