// The API’s queries for the cash book.
import { ArgsType, PickType } from '@nestjs/graphql';
import type { ReadModels } from '@jointly/installation';
import { described, ifSet, money, moneySchema, orThrow } from '@jointly/kernel';
import {
  accounts,
  defineDocument,
  directory,
  cashBookLineShape,
  moneyAccountSchema,
  type MoneyAccount,
} from '@jointly/read-models';
import { mapValues } from 'es-toolkit';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';
import { BookPageArgs, inBook } from './book.args';
import { withinPermit } from './book-rights';
import { checkBankAccount } from './bank-accounts';

class CashBookArgs extends BookPageArgs {
  @OptionalArg(moneyAccountSchema, 'Only this place. BANK covers all bank accounts. Absent for all three.')
  account?: MoneyAccount | null;

  @OptionalArg(String, 'Only this one of `bankAccounts`.')
  bankAccount?: string | null;
}

@ArgsType()
class TotalsArgs extends PickType(CashBookArgs, ['book', 'account', 'bankAccount', 'periodStartsAt', 'periodEndsAt']) {
  @OptionalArg(
    Boolean,
    'Whether transfers with the book’s other accounts of money count in `transfers`, and not in `moneyIn` or `moneyOut`. Absent for true with `bankAccount`, and otherwise for false.',
  )
  transfersApart?: boolean | null;
}

async function toRequest(viewer: Viewer, args: TotalsArgs, models: ReadModels) {
  const permittedArgs = await withinPermit(viewer, args);
  await checkBankAccount(args, models);
  return { ...inBook(permittedArgs), ...ifSet({ account: args.account, bankAccount: args.bankAccount }) };
}

export const cashBook = defineField('Query', 'cashBook', {
  description:
    'Each movement of money in the bank, in cash and on a phone, the earliest first. Balances include the lines before a period. `trialBalance` with `periodEndsAt` has the opening and closing balances.',
  type: connectionType(cashBookLineShape),
  args: CashBookArgs,
  cost: 200,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    return pageToConnection(await models.accounts.cashBook(pageRequest(args), await toRequest(viewer, args, models)));
  },
});

const totalsShape = defineDocument('CashBookTotals', 'The sums of a cash book’s lines.', {
  received: described(moneySchema, 'All lines that raised the balances, including opening balances and reversals.'),
  paid: described(moneySchema, 'All lines that lowered them.'),
  moneyIn: described(
    moneySchema,
    'The money that came in, without opening balances, reversals and what they took back. A closed year keeps its figure.',
  ),
  moneyOut: described(moneySchema, 'The money that went out, counted in the same way.'),
  openingBalances: described(moneySchema, 'The opening balances that are dated in the period.'),
  transfers: described(
    moneySchema,
    'What came from the book’s other accounts of money, less what went to them. Zero without `transfersApart`.',
  ),
  corrections: described(
    moneySchema,
    'What reversals and reversed entries changed. It is zero if both are in the period. The balances change by `openingBalances` + `moneyIn` − `moneyOut` + `transfers` + `corrections`.',
  ),
});

export const cashBookTotals = defineField('Query', 'cashBookTotals', {
  description: 'The sums of all pages of `cashBook`. Without `account`, transfers between the three do not count.',
  type: totalsShape,
  args: TotalsArgs,
  cost: 200,
  waitsFor: [accounts, directory],
  async answer(viewer, args, models) {
    const { currency } = orThrow(await models.directory.association(), 'the association');
    const transfersApart = args.transfersApart ?? Boolean(args.bankAccount);
    const totals = await models.accounts.cashBookTotals(await toRequest(viewer, args, models), transfersApart);
    return mapValues(totals, (minor) => money(minor, currency));
  },
});
