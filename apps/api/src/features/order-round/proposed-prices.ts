// Lists the prices that a proposed version of a supply agreement changes, for the person who has to approve it.
import { Type } from '@sinclair/typebox';
import {
  editedRowsSchema,
  editedRowsShown,
  listChanges,
  listPriceOf,
  shareSchema,
  type Article,
  type FieldChange,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, type RecordedEvent } from '@jointly/kernel';
import { findListChanges } from './list-changes.fields';
import { loadPriceList } from './reading';

/**
 * The most rows that are shown, since a list can have 10,000 articles. The fields `changedArticles` and `editedRows` of
 * `PriceList` have all rows.
 */
const maxRows = 20;

const toRow = (article: Article | null) =>
  article
    ? {
        article: article.code,
        name: article.name,
        unit: article.unit,
        unitPrice: listPriceOf(article),
        taxRate: article.taxRate,
        ...ifSet({ deposit: article.deposit, limit: article.limit && { value: article.limit, unit: article.unit } }),
      }
    : {};

const textSchema = Type.String({ format: 'visible' });
/** `listChanges` compares two objects. These schemas give it the types of the values in their fields. */
const schemas = {
  editedRows: editedRowsSchema,
  changedArticles: Type.Array(
    Type.Object({ article: textSchema, name: textSchema, unit: textSchema, taxRate: shareSchema }),
  ),
};

/**
 * Lists the changes of a proposed version in two parts. The first has the number of articles that differ from the
 * approved list, and the first 20 of them, beginning with higher prices. The second has the number of rows that were
 * edited and so differ from the supplier's file, and the first 20 of those.
 */
export async function proposedPrices({ type, data }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (type !== 'SupplyTermsProposed') return [];
  const { changes } = await findListChanges(data['priceListId'] as string, models);
  const rows = changes
    .slice(0, maxRows)
    .flatMap(({ before, after }) =>
      listChanges({ changedArticles: [toRow(before)] }, { changedArticles: [toRow(after)] }, schemas),
    );
  const { editedRows } = await loadPriceList(data['priceListId'] as string, models);
  const editedRowValues = editedRows && {
    editedRowCount: editedRows.length,
    editedRows: editedRowsShown(editedRows.slice(0, maxRows)),
  };
  return [
    ...listChanges({}, { changedArticleCount: changes.length }, {}),
    ...rows,
    ...listChanges({}, editedRowValues ?? {}, schemas),
  ];
}
