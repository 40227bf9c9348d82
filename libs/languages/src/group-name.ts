import type { Translate } from './translator';

/** What a group of accounts is called. Those of income and expenses have the names of their categories. */
export function groupName(t: Translate, group: string): string {
  // The group "EXPENSE_RENT" has the side "EXPENSE" and the category "RENT".
  const [, side, category] = /^(INCOME|EXPENSE)_(.+)$/.exec(group) ?? [];
  const key = side ? `code.${side.toLowerCase()}Category.${category}` : `year.groups.${group}`;
  return t.optional(key) ?? group;
}

/** The account "revenue:dues" is in the group "INCOME_DUES". */
const toGroup = (account: string): string => account.replace('revenue', 'income').replace(':', '_').toUpperCase();

/** The name that the book gave a category, or else its standard name. */
export const categoryName = (t: Translate, account: string, name?: string | null): string =>
  name ?? groupName(t, toGroup(account));

type StatementRow = { readonly group: string } & Record<
  'categoryAccount' | 'categoryName' | 'actionTitle',
  string | null
>;

/** What a row is called in a section of an annual statement, such as "assets". */
export function nameStatementRow(t: Translate, section: string, row: StatementRow): string {
  const { group, categoryAccount, actionTitle } = row;
  const name = categoryAccount
    ? categoryName(t, categoryAccount, row.categoryName)
    : (t.optional(`year.${section}.${group}`) ?? groupName(t, group));
  return actionTitle ? t('year.ofAction', { name, action: actionTitle }) : name;
}
