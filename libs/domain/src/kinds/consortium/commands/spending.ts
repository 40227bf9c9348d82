// The system tells a consortium what is spent in its book. The consortium counts this against its budget, and notes
// each excess: the part of an expense that is above the officers' limit, which a meeting has to vote on. An "own
// expense" is one that belongs to no joint action.
import { accept, money, moneySchema, optional, type Cause } from '@jointly/kernel';
import { mostToSpend } from '../../../book-owner/spending';
import { idSchema, instantSchema, type FieldValues } from '../../../framework/schemas';
import { systemOnly } from '../../../framework/system-only';
import { spendingFields, type ConsortiumEvent } from '../events';
import type { Consortium } from '../state/consortium';
import { isOwnExpense } from '../state/spending';
import { consortiumCommand } from './consortium-command';

const fields = {
  ...spendingFields,
  amount: optional(moneySchema, 'Absent if nothing is ordered any more.'),
  spentAt: optional(instantSchema),
  replaces: optional(idSchema),
};
type Note = FieldValues<typeof fields>;

/**
 * Returns the event that counts this spending against the budget. The `cause` is the event that ordered, billed or paid
 * it. Nothing is counted if the cause is older than the counting (`spending.since`) or was counted already, or if it
 * reverses an own expense that was never counted.
 */
function spendingEvents(consortium: Consortium, note: Note, cause: Cause): ConsortiumEvent[] {
  const { consortiumId, spending, currency } = consortium;
  const { on: spentOn, stage, amount = money(0, currency), replaces = spentOn } = note;
  if (!spending || cause.recordedAt < spending.since) return [];
  const isCountedAlready = spending.causes.has(cause.eventId);
  if (isCountedAlready) return [];
  const reversesUncountedExpense = isOwnExpense(spentOn) && amount.minor <= 0 && !spending.byThing.has(spentOn);
  if (reversesUncountedExpense) return [];

  // Two expenses that are entered at the same moment can each pass the limit check on their accounts. They arrive here
  // one after the other, so the excess is calculated again.
  const isEnteredExpense = stage === 'ORDERED' && isOwnExpense(spentOn);
  const excess = isEnteredExpense ? amount.minor - mostToSpend(consortium, replaces).minor : 0;
  const excessField = excess > 0 && { aboveLimit: money(excess, currency) };
  const data = { consortiumId, on: spentOn, stage, amount, ...excessField, causeId: cause.eventId };
  return [{ type: 'SpendingNoted', data }];
}

/** Notes the excess of an expense once it is billed, and withdraws the excess if the bill is reversed. */
function excessEvents({ consortiumId, spending, excesses }: Consortium, note: Note): ConsortiumEvent[] {
  const { on: itemId, stage, amount, aboveLimit, spentAt } = note;
  const notedExcess = excesses?.get(itemId);
  if (stage !== 'BILLED' || !amount || !spentAt) return [];
  const isReversal = amount.minor < 0;
  if (isReversal) {
    if (!notedExcess || notedExcess.isWithdrawn) return [];
    return [{ type: 'ExcessWithdrawn', data: { consortiumId, itemId } }];
  }
  const excessWhenEntered = spending?.byThing.get(itemId)?.excess ?? 0;
  const excessMinor = Math.max(aboveLimit?.minor ?? 0, excessWhenEntered);
  const excess = { consortiumId, itemId, amount: money(excessMinor, amount.currency), spentAt };
  const isNewExcess = excessMinor > 0 && notedExcess === undefined;
  return isNewExcess ? [{ type: 'ExcessNoted', data: excess }] : [];
}

/** Repeating this command changes nothing. */
export const NoteSpending = consortiumCommand({
  type: 'NoteSpending',
  description: 'The system counts spending against the budget, and notes what is above the officers’ limit.',
  fields,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data, cause }, consortium) =>
    accept(...(cause ? spendingEvents(consortium, data, cause) : []), ...excessEvents(consortium, data)),
});
