// The categories of a book's own income and expenses. Each category is a ledger account, such as "expense:rent".
// Entries refer to that account, so renaming a category changes no entry.
import { ifSet, inputRefusal, recordAs, type Command, type Policy, type StreamState } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { categoryOfAccount, classOfAccount, standardCategories } from '../chart';
import { categoryFields } from './events';
import { refusal } from './refusals';
import type { YearsState } from './state';
import { yearCommand, yearsOfCommand } from './year-command';
import type { FieldValues } from '../../framework/schemas';

const mostCategories = 200;

type Category = FieldValues<typeof categoryFields>;

/**
 * A category needs a name, unless it is a standard one. Two categories can have the same name only if one is income and
 * the other an expense.
 */
const hasOwnName: Policy<Category, YearsState, unknown> = ({ data: { account, name } }, { categories = {} }) => {
  if (!name) return standardCategories.has(account) ? undefined : inputRefusal('name', 'is required');
  const otherCategories = Object.entries(categories).filter(([otherAccount]) => otherAccount !== account);
  if (otherCategories.length >= mostCategories) return refusal('TOO_MANY_CATEGORIES', { most: mostCategories });
  const isTaken = otherCategories.some(
    ([otherAccount, category]) =>
      category.name?.toLowerCase() === name.toLowerCase() && classOfAccount(otherAccount) === classOfAccount(account),
  );
  return isTaken ? refusal('CATEGORY_EXISTS') : undefined;
};

export const SetCategory = yearCommand({
  type: 'SetCategory',
  description:
    'A treasurer or coordinator adds a category of income or expenses under an account that the book does not have yet, or renames or hides one. One person is enough: no amount changes.',
  fields: categoryFields,
  rules: [hasOwnName],
  decide: recordAs('CategorySet'),
});

/** The lookups of a command that names a category or a bank account. The stream of a book's years keeps both. */
export type CategoryLookups = AssociationLookups & { readonly years: StreamState<YearsState> };

export const withCategories = (command: Pick<Command<unknown>, 'association' | 'data'>) => ({
  ...withAssociation(command),
  years: yearsOfCommand(command),
});

/** Returns the field `categoryName` for an event, if the book has named the category. The approver is shown it. */
export const categoryNameField = (account: string, { years }: CategoryLookups) =>
  ifSet({ categoryName: years.state.categories?.[account]?.name });

export const categoryExists: Policy<{ readonly account: string }, unknown, CategoryLookups> = (
  { data: { account } },
  _state,
  { years },
) => (standardCategories.has(account) || years.state.categories?.[account] ? undefined : noSuch('category', 'account'));

/** The code of a category as a field of a proposal, such as `expenseCategory`. */
export const categoryCodeField = (account: string) => ({
  [`${classOfAccount(account).toLowerCase()}Category`]: categoryOfAccount(account),
});
