// Withdraws lines of an approved batch, or corrects the amount of one. Both take two people. A batch is a run of dues,
// charges or credits, or an opening list. Each rule here returns a refusal, or undefined if it is met.
import { uniq } from 'es-toolkit';
import {
  accept,
  described,
  ifSet,
  inputRefusal,
  newId,
  optional,
  partId,
  refuse,
  type Money,
  type Refusal,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { spendingRefusal } from '../../book-owner/spending';
import { bookOfCommand } from '../../framework/lookups';
import { absoluteAmount } from '../../framework/proposals';
import { idSchema, reasonSchema, signedAmountSchema } from '../../framework/schemas';
import { entryAmountRefusal } from '../commands/entries';
import {
  batchCommand,
  batchId,
  exists,
  getBatch,
  isNotOwnAccount,
  partyId,
  type BatchRule,
  type OnBatch,
} from './batch-command';
import type { BatchLine } from './events';
import { debtsRefusal, isOpeningList } from './opening';
import { refusal } from './refusals';
import { listLines, type Batch, type Batches } from './state';
import { asDebit, mayBeNegative, totalOfLines } from './totals';

interface Reversing extends OnBatch {
  readonly itemId?: string;
  readonly amount?: Money;
}

/**
 * Selects one line, the lines of one party, or all lines. A single line is found only if the command also names the
 * line's party, since the sender's rights are checked for that party.
 */
function linesToReverse(state: Batches, data: Reversing): BatchLine[] {
  const { lines } = getBatch(state, data).postings;
  const isOfParty = ({ party }: BatchLine): boolean => party?.id === data.partyId;
  if (data.itemId !== undefined) return lines.filter((line) => line.itemId === data.itemId && isOfParty(line));
  return data.partyId === undefined ? [...lines] : lines.filter(isOfParty);
}

export const canBeReversed: BatchRule<Reversing> = ({ data }, state) => {
  const { isApproved, reversal } = getBatch(state, data);
  if (reversal) return refusal('REVERSAL_WAITS');
  return isApproved && linesToReverse(state, data).length > 0 ? undefined : refusal('NOTHING_TO_TAKE_BACK');
};

const hasValidAmount: BatchRule<Reversing> = ({ data }, state, { association }) => {
  const { amount, itemId } = data;
  const [line] = linesToReverse(state, data);
  if (!amount || !line) return undefined;
  if (itemId === undefined) return inputRefusal('itemId', 'must be given with an amount');
  const amountRefusal = entryAmountRefusal(association.state, mayBeNegative(line) ? absoluteAmount(amount) : amount);
  if (amountRefusal) return amountRefusal;
  return amount.minor === line.amount.minor ? refusal('SAME_AMOUNT') : undefined;
};

/** Returns a refusal if the batch, with the corrected line, exceeds what a consortium's officers may spend. */
function limitRefusal(
  state: Batches,
  batch: Batch,
  { wrong: wrongLine, right: rightLine }: { readonly wrong: BatchLine; readonly right: BatchLine },
  known: AssociationLookups,
): Refusal | undefined {
  const withCorrectedLine = (lines: readonly BatchLine[]) =>
    lines.map((line) => (line === wrongLine ? rightLine : line));
  if (isOpeningList(batch)) return debtsRefusal(withCorrectedLine(listLines(state, isOpeningList)), known);
  const total = absoluteAmount(totalOfLines(withCorrectedLine(batch.postings.lines)));
  return rightLine.kind === 'PAYABLE' ? spendingRefusal(known, { total }) : undefined;
}

/**
 * Finds the members that gain if a whole run of charges is withdrawn, provided that the run charged only some members.
 * Nobody who acts for these members may approve the withdrawal.
 */
function findRelievedMembers(
  { postings, isForSome }: Batch,
  { partyId: onlyPartyId }: Reversing,
): string[] | undefined {
  const withdrawsWholeRun = onlyPartyId === undefined;
  const charges = postings.lines.filter((line) => asDebit(line) > 0);
  const memberIds = uniq(charges.flatMap(({ party }) => party?.id ?? []));
  // One member can have several lines, such as its dues and its joining fee.
  const chargedOnlySome = isForSome ?? memberIds.length === 1;
  return withdrawsWholeRun && chargedOnlySome && memberIds.length > 0 ? memberIds : undefined;
}

export const ReverseBatch = batchCommand({
  type: 'ReverseBatch',
  description:
    'A treasurer or coordinator withdraws a run of dues or an opening list: all of it, the lines of one party, or one line. Once another person approves, the lines are reversed on their own accounting date, and what was paid for them becomes credit. With `amount`, the same approval posts the line again with that amount, and with its due date and its payments.',
  fields: {
    batchId,
    partyId,
    itemId: optional(idSchema, 'The only line that is taken back. If it names a party, `partyId` must name it too.'),
    amount: optional(signedAmountSchema, 'The right amount of that line. Absent if the line is only taken back.'),
    reason: described(reasonSchema, 'What was wrong.'),
  },
  rules: [exists, isNotOwnAccount, canBeReversed, hasValidAmount],
  decide: ({ id, data }, state, known) => {
    const { reason, amount } = data;
    // The reason is encrypted for the party that it is about. If all lines are withdrawn, that is the book's owner.
    const subjectId = data.partyId ?? bookOfCommand(data);
    const batch = getBatch(state, data);
    const lines = linesToReverse(state, data);
    const reversal = { ...batch.postings, reversalId: newId('reversal', id), partyId: subjectId, reason, lines };
    const [wrongLine] = lines;
    const favouredField = ifSet({ favouredIds: findRelievedMembers(batch, data) });
    const onlyWithdraws = !amount || !wrongLine;
    if (onlyWithdraws) return accept({ type: 'BatchReversalProposed', data: { ...reversal, ...favouredField } });
    const replacement = { ...wrongLine, itemId: partId('entry', reversal.reversalId, 'line'), amount };
    const overspendingRefusal = limitRefusal(state, batch, { wrong: wrongLine, right: replacement }, known);
    return overspendingRefusal
      ? refuse(overspendingRefusal)
      : accept({ type: 'BatchReversalProposed', data: { ...reversal, replacement } });
  },
});
