import type { Translate } from '@jointly/languages';

/** What a group of accounts is called. Those of income and expenses have the names of their categories. */
export function groupName(t: Translate, group: string): string {
  const [, side, category] = /^(INCOME|EXPENSE)_(.+)$/.exec(group) ?? [];
  return t.optional(side ? `code.${side.toLowerCase()}Category.${category}` : `year.groups.${group}`) ?? group;
}

/** The name that the book gave a category, or else its standard name. */
export const categoryName = (t: Translate, account: string, name?: string | null): string =>
  name ?? groupName(t, account.replace('revenue', 'income').replace(':', '_').toUpperCase());
