// A correction replaces a whole payment, expense or transfer. If it names no bank account, as with an older program, it
// keeps that of the entry which it `replaces`. An item's `against` and `to` are its ledger accounts.
import { EnterIncomeOrExpense, EnterPayment, EnterTransfer } from '../../accounts';
import { isAddedBankAccount, isBankAccount } from '../../accounts/chart';
import { accountOfReplaced } from '../../accounts/commands/replacing';
import { findItem } from '../../accounts/state/account';
import { keeps } from './keeping';

/** Returns the earlier bank account, unless it is the main one, or the correction moves the entry out of the bank. */
const ifStillInBank = (earlierAccount: string | undefined, place = 'BANK') =>
  place === 'BANK' && isAddedBankAccount(earlierAccount) ? earlierAccount : undefined;

export const ofAccounts = [
  keeps(EnterPayment, {
    fields: ['bankAccount'],
    findEarlier(account, { data }, known) {
      const replaced = findItem(accountOfReplaced(account, known), data.replaces);
      return { bankAccount: ifStillInBank(replaced?.against, data.through) };
    },
  }),
  keeps(EnterIncomeOrExpense, {
    fields: ['bankAccount'],
    findEarlier(account, { data }) {
      const replaced = data.isUnpaid ? undefined : findItem(account, data.replaces);
      return { bankAccount: ifStillInBank(replaced?.against, data.through) };
    },
  }),
  keeps(EnterTransfer, {
    fields: ['fromBankAccount', 'toBankAccount'],
    findEarlier(account, { data: { from, to, replaces, fromBankAccount, toBankAccount } }) {
      // A sender that names one account knows both fields, so the other side is the main account.
      if (fromBankAccount ?? toBankAccount) return undefined;
      const replaced = findItem(account, replaces);
      const sides = [replaced?.against, replaced?.to];
      // If only one side was in the bank, a correction of the direction takes its account to the other side.
      const banks = sides.filter(isBankAccount);
      const [source, target] = from === to ? sides : [banks.at(0), banks.at(-1)];
      return { fromBankAccount: ifStillInBank(source, from), toBankAccount: ifStillInBank(target, to) };
    },
  }),
];
