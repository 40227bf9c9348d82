// The opening list of a book that existed before: its money, its open items, its capital and its loans.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  canonicalJson,
  described,
  groupBy,
  inputRefusal,
  named,
  optional,
  ifSet,
  type Refusal,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { spendingRefusal } from '../../book-owner/spending';
import { findFirstRefusal } from '../../framework/first-refusal';
import { bookOfCommand } from '../../framework/lookups';
import { absoluteAmount } from '../../framework/proposals';
import { instantSchema, nonEmptyListSchema, objectSchema, signedAmountSchema } from '../../framework/schemas';
import { editedRowsSchema } from '../../parts/edited-rows';
import type { AssociationState } from '../../party-states/association/state';
import { evidenceSchema } from '../../parts/evidence';
import { isMoneyAccount } from '../chart';
import { paidPartySchema } from '../commands/account-command';
import { entryAmountRefusal } from '../commands/entries';
import { dateRefusal } from '../state/dates';
import { batchCommand, newBatch, type BatchRule } from './batch-command';
import { documentNumberSchema, mostBatchLines, openingLineKindSchema, type BatchLine } from './events';
import { refusal } from './refusals';
import { listLines, type Batch } from './state';
import { mayBeNegative, totalOfLines } from './totals';
import { accountOfPlace, bankAccountFor, bankAccountRefusal } from '../years/bank-accounts';
import { withCategories, type CategoryLookups } from '../years/categories';

const lineSchema = named(
  'OpeningLine',
  'A line of an opening list.',
  objectSchema({
    kind: described(openingLineKindSchema, 'Its kind. Each value of the enum says what it means.'),
    bankAccount: bankAccountFor('kind'),
    party: optional(
      paidPartySchema,
      'The member or supplier. Required for RECEIVABLE and PAYABLE. For CAPITAL and LOAN it only says who gave it.',
    ),
    amount: described(
      signedAmountSchema,
      'What was there, or still open. Only an overdraft and a tax refund are below zero.',
    ),
    dueAt: optional(instantSchema, 'When it is or was due. Absent if it is due on the day of the approval.'),
    document: optional(documentNumberSchema, 'The number of the invoice or the contract.'),
  }),
);
type Line = Static<typeof lineSchema>;
type List = { readonly lines: readonly Line[] };

const isMoney = ({ kind }: Pick<BatchLine, 'kind'>): boolean => isMoneyAccount(kind.toLowerCase());

function lineRefusal(line: Line, path: string, association: AssociationState): Refusal | undefined {
  const { kind, party, amount } = line;
  const needsParty = kind === 'RECEIVABLE' || kind === 'PAYABLE';
  if (party?.kind === 'BOOK' || (needsParty && !party))
    return inputRefusal(`${path}.party`, 'must be a member or a supplier');
  if (party && isMoney(line)) return inputRefusal(`${path}.party`, 'must be left out for money');
  if (amount.minor === 0 || (amount.minor < 0 && !mayBeNegative(line)))
    return inputRefusal(`${path}.amount`, 'must be above zero');
  return entryAmountRefusal(association, { ...amount, minor: Math.abs(amount.minor) });
}

const hasValidLines: BatchRule<List> = ({ data: { lines } }, _state, { association }) =>
  findFirstRefusal(lines, (line, index) => lineRefusal(line, `lines.${index}`, association.state));

/** A line can name only a bank account that the book has, and that no earlier line names. */
const hasValidBankAccounts = ({ data: { lines } }: { readonly data: List }, _state: unknown, known: CategoryLookups) =>
  findFirstRefusal(lines, ({ kind, bankAccount }, index) => {
    const field = `lines.${index}.bankAccount`;
    const isRepeated = bankAccount && lines.findIndex((line) => line.bankAccount === bankAccount) < index;
    if (isRepeated) return inputRefusal(field, 'must be in one line only');
    return bankAccountRefusal({ through: kind, bankAccount }, field, known);
  });

function withBankAccountName(line: Line, { years }: CategoryLookups) {
  const bankAccountName = line.bankAccount && years.state.bankAccounts?.[line.bankAccount]?.name;
  return { ...line, ...ifSet({ bankAccountName }) };
}

/** Whether a batch is an opening list. All other batches are runs of dues, charges or credits, which have a period. */
export const isOpeningList = ({ period }: Batch): boolean => !period;

/** Builds the key by which repeated lines are recognised. A book has one opening balance for each account of money. */
const duplicateKey = (line: Omit<BatchLine, 'itemId'>): string => {
  const { kind, party, amount, document } = line;
  return isMoney(line)
    ? accountOfPlace({ ...line, through: kind })
    : canonicalJson([kind, party?.id ?? null, document ?? amount.minor]);
};

/** A further list may add what the first one lacked. It can't enter the same thing again. */
const repeatsNothing: BatchRule<List> = ({ data: { lines } }, state) => {
  const earlierKeys = new Set(listLines(state, isOpeningList).map(duplicateKey));
  const index = lines.findIndex((line) => earlierKeys.has(duplicateKey(line)));
  return index < 0 ? undefined : refusal('OPENED_ALREADY', { line: index + 1 });
};

const isDebtToPay = ({ kind, amount }: Pick<BatchLine, 'kind' | 'amount'>): boolean =>
  kind === 'PAYABLE' || (kind === 'BANK' && amount.minor < 0);

/**
 * Returns a refusal if the debts to one party, or the overdraft, exceed what the officers of a consortium may spend.
 * Both count as spending: a debt can be paid out without a further check, and an overdraft lowers the book's money.
 */
export function debtsRefusal(lines: readonly Omit<BatchLine, 'itemId'>[], known: AssociationLookups) {
  const byParty = groupBy(lines.filter(isDebtToPay), ({ party }) => party?.id ?? 'bank');
  return [...byParty.values()]
    .map((debtLines) => spendingRefusal(known, { total: absoluteAmount(totalOfLines(debtLines)) }))
    .find(Boolean);
}

const hasDebtsWithinLimit: BatchRule<List> = ({ data: { lines } }, state, known) =>
  debtsRefusal([...listLines(state, isOpeningList), ...lines], known);

export const ProposeOpeningList = batchCommand({
  type: 'ProposeOpeningList',
  description:
    'A treasurer or coordinator enters what the association had, was owed and owed before its books began here. It counts once another person approves it, and is no income, cost or saving. What is left after debts, loans and capital goes to the free reserve. Members are told of their lines and can dispute them.',
  fields: {
    datedAt: described(instantSchema, 'The accounting date: the day of the last balance sheet, such as 31 December.'),
    lines: described(nonEmptyListSchema(lineSchema, mostBatchLines), 'The lines, 3,000 at most.'),
    evidence: optional(evidenceSchema, 'The last balance sheet, or the list as the assembly accepted it.'),
    editedRows: optional(editedRowsSchema),
  },
  lookups: withCategories,
  rules: [
    ({ data, now }) => dateRefusal(data.datedAt, now),
    hasValidLines,
    hasValidBankAccounts,
    repeatsNothing,
    hasDebtsWithinLimit,
  ],
  decide: ({ id, data }, _state, known: CategoryLookups) => {
    const { book, lines, ...list } = data;
    const namedLines = lines.map((line) => withBankAccountName(line, known));
    const ownerId = bookOfCommand(data);
    return accept({ type: 'OpeningListProposed', data: { ...list, ...newBatch(id, book, namedLines), ownerId } });
  },
});
