// The prices that a proposed version of a supply agreement changes, as changes of its proposal.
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

/** A list can have 10,000 articles. `PriceList.changedArticles` and `editedRows` have all. */
const maxRows = 20;

const toRow = (article: Article | null) =>
  article
    ? {
        article: article.code,
        name: article.name,
        unit: article.unit,
        unitPrice: listPriceOf(article),
        taxRate: article.taxRate,
        ...ifSet({ deposit: article.deposit }),
      }
    : {};

const textSchema = Type.String({ format: 'visible' });
const schemas = {
  editedRows: editedRowsSchema,
  changedArticles: Type.Array(
    Type.Object({ article: textSchema, name: textSchema, unit: textSchema, taxRate: shareSchema }),
  ),
};

/**
 * Lists how many articles differ from the approved list, and the first of them, higher prices first. It then does the
 * same for the rows that were edited, and so differ from the supplier's file.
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
  const edited = editedRows && {
    editedRowCount: editedRows.length,
    editedRows: editedRowsShown(editedRows.slice(0, maxRows)),
  };
  return [
    ...listChanges({}, { changedArticleCount: changes.length }, {}),
    ...rows,
    ...listChanges({}, edited ?? {}, schemas),
  ];
}
