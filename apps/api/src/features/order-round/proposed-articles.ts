// A proposed invoice or basket names its articles only by their codes. The person who approves it also needs the names.
// A proposal is shown as a list of changes, and each change has a row of values `before` and `after`.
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
