// The lines of a round's invoices and baskets have only codes. Whoever approves them also needs the names.
import { codeIn, type FieldChange, type TypedValue } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadRound } from './reading';

/** Adds the name and the unit to each row that has the code of an article. */
export async function withArticleNames(
  changes: readonly FieldChange[],
  roundId: string,
  models: ReadModels,
): Promise<FieldChange[]> {
  const { articles } = await loadRound(roundId, models);
  const named = (row: readonly TypedValue[]): readonly TypedValue[] => {
    const article = articles.get(codeIn(articles, row.find(({ field }) => field === 'article')?.value as string));
    if (!article) return row;
    return [
      ...row,
      { field: 'name', type: 'TEXT', value: article.name },
      { field: 'unit', type: 'TEXT', value: article.unit },
    ];
  };
  return changes.map(({ field, before, after }) => ({ field, before: named(before), after: named(after) }));
}
