// The bank accounts of a book, for the queries that list them or ask about one.
import { associationBook, financialYearsStream, type YearsState } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { badInput } from '../../core/http/fault';

export async function listBankAccounts(book: string | null | undefined, models: ReadModels) {
  const { state } = await models.load<YearsState>(financialYearsStream(models.association, book ?? associationBook));
  return Object.entries({ bank: {}, ...state.bankAccounts }).map(([account, details]) => ({ account, ...details }));
}

type Args = Partial<Record<'book' | 'account' | 'bankAccount', string | null>>;

/** @throws Fault BAD_USER_INPUT if the arguments name a bank account that the book does not have */
export async function checkBankAccount({ book, account: place, bankAccount }: Args, models: ReadModels): Promise<void> {
  if (typeof bankAccount !== 'string') return;
  const field = 'bankAccount';
  if (place && place !== 'BANK') throw badInput('Leave out `bankAccount` unless `account` is BANK.', { field });
  const exists = (await listBankAccounts(book, models)).some(({ account }) => account === bankAccount);
  if (!exists) throw badInput('The book has no such bank account. Choose one of `bankAccounts`.', { field });
}
