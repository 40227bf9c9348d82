// The lines of a round's invoices and baskets have only codes. Whoever approves them also needs the names.
import { resolveArticleCode, type FieldChange, type TypedValue } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadRound } from './reading';

/** Adds the name and the unit to each row that has the code of an article. */
export async function withArticleNames(
  changes: readonly FieldChange[],
  roundId: string,
  models: ReadModels,
): Promise<FieldChange[]> {
  const { articles } = await loadRound(roundId, models);
  const withName = (row: readonly TypedValue[]): readonly TypedValue[] => {
    const code = row.find(({ field }) => field === 'article')?.value as string;
    const article = articles.get(resolveArticleCode(articles, code));
    if (!article) return row;
    return [
      ...row,
      { field: 'name', type: 'TEXT', value: article.name },
      { field: 'unit', type: 'TEXT', value: article.unit },
    ];
  };
  return changes.map(({ field, before, after }) => ({ field, before: withName(before), after: withName(after) }));
}
