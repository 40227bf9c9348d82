// The bank accounts of a book. Each is a ledger account, such as "bank:savings", so renaming one changes no entry.
import { inputRefusal, optional, recordAs, type Policy, type Refusal } from '@jointly/kernel';
import { noSuch } from '../../framework/refusals';
import type { FieldValues } from '../../framework/schemas';
import { bankAccountSchema, isAddedBankAccount } from '../chart';
import type { Item } from '../state/account';
import type { CategoryLookups } from './categories';
import { bankAccountFields } from './events';
import { refusal } from './refusals';
import type { YearsState } from './state';
import { yearCommand } from './year-command';

const mostAdded = 30;

type Rule = Policy<FieldValues<typeof bankAccountFields>, YearsState, unknown>;

const hasOwnName: Rule = ({ data }, { bankAccounts = {} }) => {
  const isTaken = Object.entries(bankAccounts).some(
    ([account, { name }]) => account !== data.account && name.toLowerCase() === data.name.toLowerCase(),
  );
  return isTaken ? refusal('BANK_ACCOUNT_EXISTS') : undefined;
};

const isWithinLimit: Rule = ({ data }, { bankAccounts }) => {
  const addedAccounts = Object.keys({ ...bankAccounts, [data.account]: data }).filter(isAddedBankAccount);
  return addedAccounts.length > mostAdded ? refusal('TOO_MANY_BANK_ACCOUNTS', { most: mostAdded }) : undefined;
};

const keepsMainAccount: Rule = ({ data: { account, isHidden } }) =>
  account === 'bank' && isHidden ? inputRefusal('isHidden', 'must be false for the main bank account') : undefined;

export const SetBankAccount = yearCommand({
  type: 'SetBankAccount',
  description:
    'A treasurer or coordinator adds a bank account to a book, such as a savings account, or renames or hides one. One person is enough: no amount changes.',
  fields: bankAccountFields,
  rules: [hasOwnName, isWithinLimit, keepsMainAccount],
  decide: recordAs('BankAccountSet'),
});

/** The field that says which bank account is meant where the field `placeField` is BANK. */
export const bankAccountFor = (placeField: string) =>
  optional(bankAccountSchema, `If \`${placeField}\` is BANK: one of \`bankAccounts\`. Null for the main one.`);

/** Where money is kept, as an input names it. */
interface Place {
  readonly through?: string | undefined;
  readonly bankAccount?: string | undefined;
}

export const accountOfPlace = ({ through = 'BANK', bankAccount }: Place): string =>
  bankAccount ?? through.toLowerCase();

export function bankAccountRefusal(place: Place, field: string, { years }: CategoryLookups): Refusal | undefined {
  const { through = 'BANK', bankAccount } = place;
  if (bankAccount === undefined) return undefined;
  if (through !== 'BANK') return inputRefusal(field, 'must be left out unless the money is in the bank');
  return bankAccount === 'bank' || years.state.bankAccounts?.[bankAccount] ? undefined : noSuch('bank account', field);
}

export const bankAccountExists = ({ data }: { readonly data: Place }, _state: unknown, known: CategoryLookups) =>
  bankAccountRefusal(data, 'bankAccount', known);

type Moving = Pick<Item, 'kind' | 'against' | 'to'>;

/** Returns the field `bankNames` for an entry, so that its approver sees which bank accounts change. */
export function bankNamesField({ years }: CategoryLookups, entry: Moving, replacedItem: Moving = entry) {
  const accounts = [entry, replacedItem]
    .filter(({ kind }) => kind === 'PAYMENT' || kind === 'TRANSFER')
    .flatMap(({ against = 'bank', to }) => [against, to]);
  const bankNames = Object.entries(years.state.bankAccounts ?? {})
    .filter(([account]) => accounts.includes(account))
    .map(([account, { name }]) => ({ account, name }));
  return bankNames.length > 0 ? { bankNames } : {};
}
