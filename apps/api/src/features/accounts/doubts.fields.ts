// What a person should know before they make an entry, or approve it.
import { ID } from '@nestjs/graphql';
import { idSchema, paymentDirectionSchema, codeOfAccount, isAddedBankAccount } from '@jointly/domain';
import { moneySchema, nullable } from '@jointly/kernel';
import {
  accounts,
  defineDocument,
  itemShape,
  moneyAccountSchema,
  proposalShape,
  type MoneyAccount,
} from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DecimalText } from '../../core/graphql/types/scalars';
import { requireAssociation } from '../../core/queries/states';
import { BookArgs, toStoredBook } from './book.args';
import { keepsBook, requireBookkeeper } from './book-rights';
import { findDoubts, parseAmount, toEntry, type MovingItem } from './doubts';
import { itemsShownTo } from './item.queries';

const doubtsShape = defineDocument('EntryDoubts', 'What speaks against an entry. None of it prevents the entry.', {
  repeatsId: nullable(
    idSchema,
    'An entry with the same party and amount, and the same day, reference or paper. Or an unpaid bill or claim with the same amount and category. Or the same transfer within four days.',
  ),
  missing: nullable(moneySchema, 'By how much the cash or the mobile money would be below zero. Null if it is not.'),
  replacesId: nullable(idSchema, 'The entry that it corrects or reverses.'),
});

class EntryArgs extends BookArgs {
  @Arg(ID, 'The member or the supplier. For income, an expense or a transfer: the book, such as "association".')
  partyId!: string;

  @Arg(DecimalText, 'The amount, in the book’s currency.')
  amount!: string;

  @Arg(paymentDirectionSchema, 'The direction of the money.')
  direction!: 'IN' | 'OUT';

  @OptionalArg(moneyAccountSchema, 'The account of the money. Absent for the bank.')
  through?: MoneyAccount | null;

  @OptionalArg(String, 'For money in the bank: one of `bankAccounts`. Absent for the main one.')
  bankAccount?: string | null;

  @OptionalArg(String, 'The day of the payment, such as "2027-01-18". Without it, no repeated entry is looked for.')
  day?: string | null;

  @OptionalArg(String, 'The reference, or the number of the voucher.')
  reference?: string | null;

  @OptionalArg(String, 'The SHA-256 of its paper, in hexadecimal.')
  paper?: string | null;

  @OptionalArg(String, 'For income or an expense: its category, as `categories` lists it.')
  categoryAccount?: string | null;

  @OptionalArg(Boolean, 'True for a bill or a claim that is not paid yet.')
  isUnpaid?: boolean | null;

  @OptionalArg(ID, 'The wrong entry that it corrects. It is no repeat of that one, and gives back its money.')
  replacesId?: string | null;
}

export const entryDoubts = defineField('Query', 'entryDoubts', {
  description: 'What to ask a person before a payment, an expense, income or a transfer is entered. It enters nothing.',
  type: doubtsShape,
  args: EntryArgs,
  cost: 100,
  waitsFor: [accounts],
  async answer(viewer, args, models) {
    await requireBookkeeper(viewer, args.book);
    const amount = parseAmount(args.amount, await requireAssociation(models), 'amount');
    const minor = args.direction === 'IN' ? amount.minor : -amount.minor;
    const [replacedItem] = args.replacesId ? await itemsShownTo(viewer, [args.replacesId], models) : [];
    const replacesId = replacedItem?.id;
    const moneyAccount = args.bankAccount ?? args.through?.toLowerCase() ?? 'bank';
    const moved = args.isUnpaid ? {} : { [moneyAccount]: minor };
    return findDoubts({ ...args, ...amount, replacesId, bookId: toStoredBook(args.book), minor, moved }, models);
  },
});

export const proposalDoubts = defineField(proposalShape, 'doubts', {
  description:
    'For an entry of money, a bill, a claim or the correction of a write-off that waits: what speaks against it. Null if the viewer keeps no such book.',
  type: doubtsShape,
  nullable: true,
  cost: 5,
  waitsFor: [accounts],
  async answer(viewer, { id }, models) {
    // The id of a proposal is "proposal_" and the id of the item that is proposed.
    const [item] = (await models.accounts.itemsById([id.replace('proposal_', '')])) as MovingItem[];
    // Only an entry of money, a bill or a claim has `moved`. The status ENTERED means that it waits for approval.
    if (item?.status !== 'ENTERED' || !(await keepsBook(viewer, item.bookId))) return null;
    if (item.moved) return findDoubts(toEntry(item, models), models);
    const replacesId = item.replacesId ?? item.undoesId;
    return replacesId ? { repeatsId: null, missing: null, replacesId } : null;
  },
});

export const through = defineField(itemShape, 'through', {
  description: 'Where its money is kept; for a transfer, one of the two places. Null if it moves no money.',
  type: moneyAccountSchema,
  nullable: true,
  resolve: ({ moved = {} }: Partial<MovingItem>) => Object.keys(moved).map(codeOfAccount)[0],
});

export const bankAccount = defineField(itemShape, 'bankAccount', {
  description: 'If `through` is BANK: one of `bankAccounts`. Null for the main one.',
  type: String,
  nullable: true,
  resolve({ moved = {} }: Partial<MovingItem>) {
    const [account] = Object.keys(moved);
    return isAddedBankAccount(account) ? account : null;
  },
});

export const isCorrection = defineField(itemShape, 'isCorrection', {
  description: 'Whether it was entered to replace a wrong entry. False for the bills of batches and joint actions.',
  type: Boolean,
  resolve: ({ replacesId }: Partial<MovingItem>) => replacesId !== undefined,
});
