// The mutation that enters a list of payments, such as the rows of a bank statement. Each row becomes one command.
import { Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { omit } from 'es-toolkit';
import { MalformedCommand } from '@jointly/event-store';
import {
  categoryAccountSchema,
  EnterExpense,
  EnterIncome,
  EnterIncomeOrExpense,
  EnterPayment,
  EnterTransfer,
  evidenceSchema,
  expenseCategorySchema,
  idSchema,
  incomeCategorySchema,
  newItemId,
  nonEmptyListSchema,
  objectSchema,
  RejectItem,
  bankAccountSchema,
  type Evidence,
} from '@jointly/domain';
import {
  described,
  ifSet,
  inputRefusal,
  named,
  optional,
  orThrow,
  type AnyCommandDefinition,
  type JsonObject,
} from '@jointly/kernel';
import { asSignedList } from '@jointly/papers';
import { proposalOn } from '@jointly/read-models';
import { decodeText, findChosenEncoding, isWorkbook, type ListChoices } from '@jointly/tables';
import { defineMutation } from '../../core/commands/define-mutation';
import { carryOutEach } from '../../core/commands/each';
import { allOrNothing, type Answer, type MutationHandler } from '../../core/commands/handler';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { listChoicesSchema } from '../../core/fields/list-choices';
import type { FieldRequest } from '../../core/fields/resolver';
import { EvidenceFiles } from '../papers/evidence-files.service';
import { evidenceAccess } from '../papers/evidence.fields';
import { withFormerParty } from './former-party';
import { findInList, type ListedPayment } from './listed-payments.queries';
import { otherBook, type Paid } from './other-book.queries';
import { partyOfBill } from './party-of-bill.queries';

/** The input leaves out `counterpart` and `formerParty`, since the server looks them up. */
const paymentFields = omit(EnterPayment.input.properties, ['counterpart', 'formerParty']);

const paymentSchema = named(
  'Payment',
  'A payment, such as a row of the bank’s statement.',
  objectSchema({
    ...paymentFields,
    account: optional(
      categoryAccountSchema,
      'Enters it in this category as `enterIncomeOrExpense` does, as a refund if it goes the other way. The party must be BOOK.',
    ),
    transferWith: optional(
      orThrow(EnterTransfer.input.properties['to'], 'the field `to` of EnterTransfer'),
      'Enters it as `enterTransfer` does, between `through` and this account, such as CASH for cash paid into the bank.',
    ),
    transferBankAccount: optional(
      bankAccountSchema,
      'If `transferWith` is BANK: one of `bankAccounts`. Null for the main one.',
    ),
    incomeCategory: optional(
      incomeCategorySchema,
      'Enters money that came in as `enterIncome` does. The party must be BOOK.',
    ),
    expenseCategory: optional(
      expenseCategorySchema,
      'Enters money that went out as `enterExpense` does. The party must be BOOK.',
    ),
  }),
);

/**
 * Enters the payment of a party. A payment between two books, such as the association's and a consortium's, gets a
 * counterpart in the other book. If the other book has entered the payment first, an item for it already waits in this
 * book. That item is rejected, so that the money counts only once.
 */
const enterPayment: MutationHandler = async (context, data) => {
  const payment = data as JsonObject & Paid;
  // In a consortium's book, the bill decides whose account gets the payment. Without a valid id of a book, nothing is
  // looked up. The command itself refuses an invalid id, and names the field.
  const party = Value.Check(idSchema, payment.book) ? await context.ask(partyOfBill, payment) : payment.party;
  const { counterpart, waitingId: waitingItemId } = (await context.ask(otherBook, { ...payment, party })) ?? {};
  const entry = await withFormerParty(context, { ...data, party, ...ifSet({ counterpart }) }, party.id);
  if (!waitingItemId) return context.send(EnterPayment, entry);
  const replaceWaitingItem = allOrNothing(async ({ send }) => {
    await send(RejectItem, {
      party,
      ...ifSet({ book: payment.book }),
      itemId: waitingItemId,
      reason: 'It was entered by hand.',
    });
    return send(EnterPayment, entry);
  });
  return replaceWaitingItem(context, data);
};

/** Enters a row as a party's payment, as a transfer or, if it has a category, as the book's own income or expense. */
const enterRow: MutationHandler = (context, row) => {
  const { incomeCategory, expenseCategory, transferWith, transferBankAccount, ...data } = row;
  if (transferBankAccount && !transferWith)
    throw new MalformedCommand([inputRefusal('transferWith', 'must be BANK with `transferBankAccount`')]);
  const { party, direction, ...entry } = omit(data, ['isPartOfRow']);
  const { account, reference, paidAt: datedAt, through = 'BANK', bankAccount, ...transferFields } = entry;
  const isPaymentOfParty = !(incomeCategory ?? expenseCategory ?? account ?? transferWith);
  if (isPaymentOfParty) return enterPayment(context, data);

  const isIn = direction === 'IN';
  const contradictingCategory = isIn ? expenseCategory : incomeCategory;
  if (contradictingCategory)
    throw new MalformedCommand([inputRefusal('direction', 'must be IN for income, and OUT for an expense')]);
  if ((party as JsonObject)['kind'] !== 'BOOK')
    throw new MalformedCommand([inputRefusal('party', 'must be BOOK for income, an expense or a transfer')]);

  // The bank's text says what the money was for, so it serves as the reason.
  const send = (command: AnyCommandDefinition, fields: object) =>
    context.send(command, { ...fields, reason: orThrow(reference, 'the reference of a payment') });
  if (transferWith) {
    const route = isIn
      ? { from: transferWith, to: through, fromBankAccount: transferBankAccount, toBankAccount: bankAccount }
      : { from: through, to: transferWith, fromBankAccount: bankAccount, toBankAccount: transferBankAccount };
    return send(EnterTransfer, { ...transferFields, ...ifSet(route), datedAt });
  }
  if (account) {
    const isExpense = (account as string).startsWith('expense');
    // An expense that comes in is a refund, and so is income that goes out.
    const isRefund = isExpense ? isIn : !isIn;
    return send(EnterIncomeOrExpense, { ...entry, isRefund });
  }
  return send(isIn ? EnterIncome : EnterExpense, { ...entry, category: incomeCategory ?? expenseCategory });
};

/** One payment of the input, as far as this mutation reads it. */
interface PaymentInput extends ListedPayment {
  readonly book?: string;
  readonly through?: string;
  readonly evidence?: Evidence;
  readonly correctedFrom?: string;
}

interface Input {
  readonly idempotencyKey: string;
  readonly payments: readonly PaymentInput[];
  readonly evidence?: Evidence;
  readonly bankList?: string;
  readonly bankFile?: string;
  readonly choices?: object;
  readonly leftOutRows?: string;
}

const description =
  'A treasurer or coordinator enters payments that were received, such as those of a bank statement, or orders payments. Each counts once another person confirms it. One of the sender’s own enterprise usually needs two other people. Payments that `userErrors` does not name were entered.';

const input = Type.Object({
  payments: described(nonEmptyListSchema(paymentSchema, 50), 'The payments, 50 at most.'),
  evidence: optional(
    evidenceSchema,
    'The evidence of all payments that name none, such as the photo of a cash sheet. Members can’t open it.',
  ),
  bankList: optional(
    Type.String({ minLength: 1 }),
    'The text of the bank’s list that the payments are from, as `bankRows` read it. Without `evidence`, it is stored as the evidence of each payment for which it has a row: with that day, amount and direction, and no other member’s name. A row is also the evidence of smaller payments with its `reference`, up to its amount. A payment with `correctedFrom` has none.',
  ),
  bankFile: optional(Type.String({ minLength: 1 }), 'In place of `bankList`: the bank’s file, as Base64.'),
  choices: optional(listChoicesSchema, 'The choices with which `bankRows` read the list. Corrected cells are ignored.'),
  leftOutRows: orThrow(EnterPayment.input.properties['leftOutRows'], 'the field `leftOutRows` of EnterPayment'),
});

export const enterPayments = defineMutation(
  { type: 'EnterPayments', description, input },
  {
    cost: 2_000,
    inject: [EvidenceFiles],
    async resolve({ idempotencyKey, payments, leftOutRows, ...sources }: Input, request, papers): Promise<Answer> {
      const evidence = await storeCommonEvidence(sources, request, papers);
      // A bank's list is evidence only of the payments that it has. The photo of a cash sheet serves all payments.
      const isBankList = evidence && !sources.evidence;
      const listings = isBankList ? await request.ask(findInList, toListQuery(sources, payments)) : undefined;
      const getsCommonEvidence = (payment: PaymentInput, index: number) => {
        if (payment.evidence) return false;
        if (!listings) return true;
        return listings[index] !== 'UNLISTED' && !payment.correctedFrom;
      };
      const items = payments.map((payment, index) => ({
        ...payment,
        ...(evidence && getsCommonEvidence(payment, index) && { evidence }),
        ...(listings?.[index] === 'PART' && { isPartOfRow: true }),
        // Each payment names the left-out rows, since any payment can be refused, or be hidden from an approver.
        ...(leftOutRows && { leftOutRows }),
      }));
      // Payments of one party are entered in their order, the others at the same time. If cash or mobile money goes
      // out, all keep their order. Otherwise a payout could overtake the money that covers it, and be doubted.
      const paysFromTill = payments.some(
        ({ direction, through }) => direction === 'OUT' && (through ?? 'BANK') !== 'BANK',
      );
      const list = {
        field: 'payments',
        items,
        idempotencyKey,
        // The index is part of each payment's idempotency key, so a retry must keep the order.
        nameOf: (_payment: object, index: number) => `${index}`,
        groupOf: ({ party }: PaymentInput) => (paysFromTill ? 'all' : party.id),
      };
      // `path` is the payment's place in the input, such as "payments.3", which errors name.
      const enterOne = (item: PaymentInput, itemEnvelope: Envelope, path: string): Promise<Answer> =>
        request.run(itemEnvelope, { ...item }, enterRow, {
          created: newItemId,
          within: path,
          keptFields: listKeptOfRow(item, (field) => request.keptFields.includes(`${path}.${field}`)),
        });
      const { answer, created } = await carryOutEach(list, enterOne);
      // Each entered payment is a proposal until another person confirms it. The answer shows these proposals.
      return { ...answer, decidedOn: created.map(proposalOn) };
    },
  },
);

/** Lists the bank accounts that a corrected row keeps, under their names in a payment and in a transfer. */
function listKeptOfRow({ direction }: PaymentInput, isKept: (field: string) => boolean): string[] {
  const ownSide = direction === 'IN' ? 'toBankAccount' : 'fromBankAccount';
  const otherSide = direction === 'IN' ? 'fromBankAccount' : 'toBankAccount';
  const ownFields = isKept('bankAccount') ? ['bankAccount', ownSide] : [];
  return isKept('transferBankAccount') ? [...ownFields, otherSide] : ownFields;
}

type EvidenceSources = Pick<Input, 'evidence' | 'bankList' | 'bankFile' | 'choices'>;

/** Builds the arguments of `findInList`. Corrected cells and a typed day are left out, since the stored list lacks them. */
function toListQuery(sources: EvidenceSources, payments: readonly PaymentInput[]) {
  const { bankFile: file = null, bankList = null } = sources;
  const choices: ListChoices = sources.choices ?? {};
  const book = payments[0]?.book ?? null;
  const answers = (choices.answers ?? []).filter(({ question }) => question !== 'ALL:day');
  return { file, text: file ? null : bankList, book, choices: { ...choices, cells: [], answers }, payments };
}

/** Returns a workbook unchanged, and decodes a text file, so that it is stored as UTF-8 whatever its encoding was. */
const readableFile = (bytes: Buffer, choices: ListChoices) =>
  isWorkbook(bytes) ? bytes : decodeText(bytes, findChosenEncoding(choices));

/**
 * Returns the evidence that all payments share. If that is the bank's list, the list is stored first, which needs the
 * right to upload papers. The evidence shows what many members paid, so `asSignedList` hides it from members.
 */
async function storeCommonEvidence(
  { evidence, bankList, bankFile, choices }: EvidenceSources,
  { ask, context }: FieldRequest,
  papers: EvidenceFiles,
) {
  if (evidence) return asSignedList(evidence);
  const list = bankFile ? readableFile(Buffer.from(bankFile, 'base64'), choices ?? {}) : bankList;
  if (!list) return undefined;
  const { reader } = await ask(evidenceAccess, {});
  return asSignedList(await papers.keepFile(context.holder, reader.association, Buffer.from(list)));
}
