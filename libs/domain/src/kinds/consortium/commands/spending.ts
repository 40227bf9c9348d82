// The system tells a consortium what is spent in its book.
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

/** What happened before the counting began is left out, and so is taking back an expense that was never counted. */
function spendingEvents(consortium: Consortium, note: Note, cause: Cause): ConsortiumEvent[] {
  const { consortiumId, spending, currency } = consortium;
  const { on, stage, amount = money(0, currency), replaces = on } = note;
  if (!spending || cause.recordedAt < spending.since || spending.causes.has(cause.eventId)) return [];
  if (isOwnExpense(on) && amount.minor <= 0 && !spending.byThing.has(on)) return [];
  // Entries that are made at the same moment don't know of each other. Here they are judged one after the other.
  const excess = stage === 'ORDERED' && isOwnExpense(on) ? amount.minor - mostToSpend(consortium, replaces).minor : 0;
  const marked = excess > 0 && { aboveLimit: money(excess, currency) };
  return [{ type: 'SpendingNoted', data: { consortiumId, on, stage, amount, ...marked, causeId: cause.eventId } }];
}

function excessEvents({ consortiumId, spending, excesses }: Consortium, note: Note): ConsortiumEvent[] {
  const { on: itemId, stage, amount, aboveLimit, spentAt } = note;
  const known = excesses?.get(itemId);
  if (stage !== 'BILLED' || !amount || !spentAt) return [];
  if (amount.minor < 0)
    return known && !known.isWithdrawn ? [{ type: 'ExcessWithdrawn', data: { consortiumId, itemId } }] : [];
  const minor = Math.max(aboveLimit?.minor ?? 0, spending?.byThing.get(itemId)?.excess ?? 0);
  const excess = { consortiumId, itemId, amount: money(minor, amount.currency), spentAt };
  return minor > 0 && !known ? [{ type: 'ExcessNoted', data: excess }] : [];
}

/** Repeating it changes nothing. */
export const NoteSpending = consortiumCommand({
  type: 'NoteSpending',
  description: 'The system counts spending against the budget, and notes what is above the officers’ limit.',
  fields,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data, cause }, consortium) =>
    accept(...(cause ? spendingEvents(consortium, data, cause) : []), ...excessEvents(consortium, data)),
});
