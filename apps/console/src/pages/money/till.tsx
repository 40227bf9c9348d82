// A till is an account in which a book keeps money. Forms name it by one value: BANK for the main bank account, CASH,
// MOBILE, or the ledger account of an added bank account, such as "bank:savings".
import { Field } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { isDownload, useVisit, type Visit } from '../../visit';
import type { Book } from './book';
import { withFields } from './correct/checks';

/** The tills that every book has. */
export const tills = ['BANK', 'CASH', 'MOBILE'] as const;

export const isAddedTill = (till: string): boolean => till.startsWith('bank:');

/** Turns a ledger account, such as "cash", into its value in a form. */
export const toTill = (account: string): string => (isAddedTill(account) ? account : account.toUpperCase());

export const nameBankAccount = ({ t }: Visit, book: Book, wanted: string): string =>
  book.bankAccounts.find(({ account }) => account === wanted)?.name ?? t('money.banks.main');

/** Returns undefined for a value that is no till, such as LOAN. */
export function nameTill(visit: Visit, book: Book | undefined, till: string): string | undefined {
  const isOneOfSeveralBanks = book?.hasSeveralBanks && (till === 'BANK' || isAddedTill(till));
  return isOneOfSeveralBanks
    ? nameBankAccount(visit, book, till.toLowerCase())
    : visit.t.optional(`money.till.${till}`);
}

type Route = Partial<Record<'fromAccount' | 'toAccount', string | null | undefined>>;

/** Names a transfer between a till and the tax office. Returns undefined for any other entry. */
export function nameTaxTransfer(visit: Visit, { fromAccount, toAccount }: Route): string | undefined {
  // Programs read downloads, so these call every transfer the same.
  if (!fromAccount || !toAccount || isDownload(visit)) return undefined;
  const { t } = visit;
  const from = toTill(fromAccount);
  const to = toTill(toAccount);
  const isTill = (account: string) => isAddedTill(account) || tills.some((till) => till === account);
  if (isTill(from) && to === 'TAX') return t('money.tax.payment');
  return from === 'TAX' && isTill(to) ? t('money.tax.refund') : undefined;
}

/** Returns the names of the tills by their values. A hidden bank account is listed only if it is `chosen`. */
export function listTills(visit: Visit, book: Book | undefined, chosen?: string): Record<string, string> {
  const banks = book?.bankAccounts.filter(({ account, isHidden }) => !isHidden || account === chosen) ?? [];
  const values = ['BANK', ...banks.map(({ account }) => account).filter(isAddedTill), 'CASH', 'MOBILE'];
  return Object.fromEntries(values.map((till) => [till, nameTill(visit, book, till) ?? till]));
}

interface TillProps {
  /** Absent for a member, who is not shown the book's bank accounts. */
  readonly book?: Book;
  readonly name: string;
  readonly label?: string;
  readonly value?: string | undefined;
}

/** The field that chooses a till. If a form has no such field, the API books its payment into the main bank account. */
export function TillField({ book, name, label, value = 'BANK', ...attributes }: TillProps) {
  const visit = useVisit();
  return (
    <Field
      name={name}
      label={label ?? visit.t(book?.hasSeveralBanks ? 'money.transfer.account' : 'money.till.label')}
      options={listTills(visit, book, value)}
      value={value}
      {...attributes}
    />
  );
}

/** Matches the field of a till. With "same.", its value is the name of the field that has the till. */
const tillFieldPattern = /^(same\.)?(.+\.)?(through|from|to)$/;

/**
 * The API takes an added bank account as two fields. So `through=bank:savings` becomes `through=BANK` and
 * `bankAccount=bank:savings`. The fields `from` and `to` get `fromBankAccount` and `toBankAccount`.
 */
export const splitAddedTills: Check = (form) => {
  const fields: Record<string, string | undefined> = {};
  for (const name of form.keys()) {
    const [, isCopy, prefix = '', field] = tillFieldPattern.exec(name) ?? [];
    if (!field) continue;
    const till = readText(form, isCopy ? readText(form, name) : name);
    if (!isAddedTill(till)) continue;
    fields[name] = undefined;
    fields[prefix + field] = 'BANK';
    fields[prefix + (field === 'through' ? 'bankAccount' : `${field}BankAccount`)] = till;
  }
  return Object.keys(fields).length > 0 ? withFields(form, fields) : form;
};
