// Posts the lines of an approved batch to the accounts, and reverses those that were taken back. A batch is a run of
// dues, charges or credits, or an opening list. The functions here return the commands that a process sends to the
// accounts. A transfer credits the ledger account `against`, and debits the account `to`.
import { money, partId, ifSet, type DataOfType } from '@jointly/kernel';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { duesKind, incomeAccount, openingKind } from '../chart';
import type { AccountEvent, Action } from '../events';
import { postCancellation, postDebt, postTransfer } from '../settlement/postings';
import { cancellationId, isChangeByDispute } from '../state/item-ids';
import type { BatchEvent, BatchLine, BatchPostings } from './events';
import { replacementsByItem } from './replacements';
import { requireParty } from './state';
import { asDebit, totalOfLines } from './totals';

/**
 * The ledger account for each kind of line. For a debt of a party or to a party, it is the opposite account. For any
 * other line, it is the account that gets the line's amount as its opening balance.
 */
const accounts: Readonly<Record<BatchLine['kind'], string>> = {
  DUES: incomeAccount('DUES'),
  JOINING_FEE: incomeAccount('JOINING_FEES'),
  RECEIVABLE: 'opening',
  PAYABLE: 'opening',
  BANK: 'bank',
  CASH: 'cash',
  MOBILE: 'mobile',
  CAPITAL: 'equity',
  LOAN: 'loan',
  TAX: 'tax',
};

const kindsOnPartyAccounts: readonly BatchLine['kind'][] = ['DUES', 'JOINING_FEE', 'RECEIVABLE', 'PAYABLE'];

const isOnPartyAccount = ({ kind }: BatchLine): boolean => kindsOnPartyAccounts.includes(kind);

/** Items name their batch as if it were a joint action. Only an opening list has no title. */
const asAction = ({ batchId: id, title }: BatchPostings): Action => ({ kind: title ? duesKind : openingKind, id });

/** `replaces` is the item of the wrong line. The right line keeps that item's due date, unless `isDueAnew` is set. */
type Replacing = { readonly replaces?: string; readonly isDueAnew?: true };

function postLine(batch: BatchPostings, line: BatchLine, { replaces, isDueAnew }: Replacing = {}): Reaction[] {
  const { itemId, kind, amount, dueAt = batch.dueAt, document } = line;
  const item = {
    itemId,
    action: asAction(batch),
    datedAt: batch.datedAt,
    amount: money(asDebit(line), amount.currency),
  };
  if (!isOnPartyAccount(line))
    return postTransfer({ ...item, against: 'opening', to: line.bankAccount ?? accounts[kind] });
  const optionalFields = ifSet({ purpose: batch.title, document, replaces, isDueAnew });
  // The right line continues the item that it `replaces`. If it is a bill, `corrects` marks it as a corrected one.
  const replacesBill = replaces !== undefined && item.amount.minor > 0;
  return postDebt(requireParty(line), {
    ...item,
    ...optionalFields,
    ...(replacesBill && { corrects: true as const }),
    against: batch.account ?? accounts[kind],
    dueAt,
  });
}

function reverseLine(batch: BatchPostings, line: BatchLine): Reaction[] {
  const { itemId: undoes, kind, amount } = line;
  const item = { itemId: cancellationId(undoes), undoes, action: asAction(batch), datedAt: batch.datedAt };
  if (isOnPartyAccount(line))
    return postCancellation(requireParty(line), { ...item, ...ifSet({ purpose: batch.title }) });
  return postTransfer({
    ...item,
    amount: money(-asDebit(line), amount.currency),
    against: 'opening',
    to: line.bankAccount ?? accounts[kind],
  });
}

const intoReserve = { against: 'reserve', to: 'opening' };

/** The signs with which lines count when they are posted, and when they are reversed. */
const whenPosted = 1;
const whenReversed = -1;

/**
 * Moves the balance of an opening list's lines to the free reserve, so that the account `opening` ends at zero.
 * With 1,000 in the bank, 200 owed by members and a loan of 500, the reserve gets 700.
 * @param sign 1 if the lines are posted, and -1 if they are reversed
 */
function moveRestToReserve(batch: BatchPostings, causeId: string, sign: 1 | -1): Reaction[] {
  const action = asAction(batch);
  const { minor, currency } = totalOfLines(batch.lines);
  if (action.kind !== openingKind) return [];
  const item = { itemId: partId('entry', causeId, 'reserve'), action, datedAt: batch.datedAt };
  return postTransfer({ ...item, amount: money(sign * minor, currency), ...intoReserve });
}

/**
 * Reverses each wrong line and posts its right line directly after it, so that the right line gets its payments. Only a
 * run of bills is corrected as a whole, so no reserve changes.
 */
function correctWholeRun(batch: DataOfType<BatchEvent, 'BatchReversed'>): Reaction[] {
  const rightLines = replacementsByItem(batch);
  return batch.lines.flatMap((wrongLine) => {
    const line = rightLines.get(wrongLine.itemId);
    const rightLinePostings = line ? postLine(batch, line, { replaces: wrongLine.itemId, isDueAnew: true }) : [];
    return [...reverseLine(batch, wrongLine), ...rightLinePostings];
  });
}

const postCorrectedLine = (batch: BatchPostings, line: BatchLine): Reaction[] => [
  ...postLine(batch, line, ifSet({ replaces: batch.lines[0]?.itemId })),
  ...moveRestToReserve({ ...batch, lines: [line] }, line.itemId, whenPosted),
];

export const batchSettlementProcess = defineProcessManager<BatchEvent | AccountEvent>('batch-settlement', {
  BatchApproved: ({ data }) => [
    ...data.lines.flatMap((line) => postLine(data, line)),
    ...moveRestToReserve(data, data.batchId, whenPosted),
  ],
  // A reversal has `replacements` if it corrects a whole run, and one `replacement` if it corrects a single line.
  BatchReversed: ({ data }) => [
    ...(data.replacements ? correctWholeRun(data) : data.lines.flatMap((line) => reverseLine(data, line))),
    ...moveRestToReserve(data, data.reversalId, whenReversed),
    ...(data.replacement ? postCorrectedLine(data, data.replacement) : []),
  ],
  // If the decision on a dispute changes an item of an opening list, the reserve changes by the same amount.
  ItemPosted: ({ data }) => {
    const { itemId, kind, action, amount, datedAt } = data;
    if (kind !== 'OBLIGATION' || !isChangeByDispute(data) || action?.kind !== openingKind) return [];
    return postTransfer({ itemId: partId('entry', itemId, 'reserve'), action, amount, datedAt, ...intoReserve });
  },
});
