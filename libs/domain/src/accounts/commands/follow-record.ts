// Updates an account after a change of a "record", which is a joint action that was entered afterwards. The items get
// the record's corrected day and invoice number, and the account notes whether the member has confirmed or objected.
// Amounts change by `PostObligation`. This command reads the record's present state, so repeating it changes nothing.
//
// A member can have two kinds of item for a record: its share, and its "outlay". The outlay is a credit for what it
// paid to the supplier for the group. `paidBy` lists these members.
import { accept, ifSet, money, partId, type Instant, type StreamState } from '@jointly/kernel';
import { recordedActionStream } from '../../framework/streams';
import { isPartConfirmed, type AnsweredPart } from '../../joint-action/record-confirmation';
import type { AccountEvent, Action, Party } from '../events';
import { withLossDates } from '../rules/loss-dates';
import { buildReversal, Postings } from '../rules/postings';
import { currentDueDate, type Item, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { findDebtId } from '../state/debts';
import { cancellationId } from '../state/item-ids';
import { requireItemDate } from '../state/items';
import { originalsForSameThing } from '../state/same-thing';
import { systemCommand } from './system-command';
import { isOutlay, outlayPart } from '../chart';

interface Version {
  readonly settlement: string;
  readonly happenedAt: Instant;
  readonly supplierId?: string;
  readonly reference?: string;
  readonly paidBy?: readonly { readonly enterpriseId: string }[];
  readonly parts: readonly (AnsweredPart & { readonly enterpriseId: string })[];
}
type RecordLookups = { readonly record: StreamState<{ readonly current?: Version }> };

type Details = { readonly datedAt: Instant; readonly document?: string };

const findPart = (version: Version | undefined, { id }: Party) =>
  version?.parts.find(({ enterpriseId }) => enterpriseId === id);

/** Finds the right day and invoice number for the party's items. Undefined if the record no longer bills the party. */
function findDetails(version: Version | undefined, party: Party, action: Action): Details | undefined {
  if (version?.settlement !== 'BILLED') return undefined;
  const { happenedAt: datedAt, supplierId, reference: document, paidBy = [] } = version;
  if (isOutlay({ action }))
    return paidBy.some(({ enterpriseId }) => enterpriseId === party.id) ? { datedAt } : undefined;
  if (party.id === supplierId && paidBy.length === 0) return { datedAt, ...ifSet({ document }) };
  return party.kind === 'BOOK' || findPart(version, party) ? { datedAt } : undefined;
}

/** Takes an item back on its own day, and posts it again. It keeps its debt, its due date and what settled it. */
function postAgain(postings: Postings, item: Item, details: Details): void {
  const { account } = postings;
  const { items, currency } = account;
  const itemId = partId('charge', item.itemId, String(items.size));
  const settlingIds = getMatches(account, item.itemId)
    .filter(({ minor }) => minor > 0)
    .map(({ debit, credit }) => (debit === item.itemId ? credit : debit));
  const reversal = buildReversal(account, cancellationId(itemId), item.itemId);
  postings.post({ ...reversal, datedAt: requireItemDate(item) });
  const amount = money(-reversal.amount.minor, currency);
  const { action, countsFrom } = item;
  const kept = ifSet({ action, countsFrom, dueAt: currentDueDate(items, item), debtId: findDebtId(items, item) });
  postings.post({ itemId, kind: 'OBLIGATION', amount, ...kept, ...details }, settlingIds);
}

function restateItems(postings: Postings, action: Action, details: Details): void {
  const items = originalsForSameThing(postings.account.items, { action });
  const isOutdated = ({ datedAt, document }: Item) => datedAt !== details.datedAt || document !== details.document;
  // The latest item shows whether this was done already. An older bill keeps its day if a dispute restores it later.
  if (!items.slice(-1).some(isOutdated)) return;
  for (const item of items) if (item.left > 0 && isOutdated(item)) postAgain(postings, item, details);
}

function answerEvents(account: OpenAccount, action: Action, part: AnsweredPart | undefined): AccountEvent[] {
  const isConfirmed = isPartConfirmed(part);
  const isObjected = part?.answer === 'OBJECTED';
  const wasConfirmed = account.confirmedRecords?.has(action.id) ?? false;
  const wasObjected = account.objectedRecords?.has(action.id) ?? false;
  if (isConfirmed === wasConfirmed && isObjected === wasObjected) return [];
  return [
    { type: 'RecordAnswerNoted', data: { ...account.whose, action, isConfirmed, ...(isObjected && { isObjected }) } },
  ];
}

export const FollowRecord = systemCommand({
  type: 'FollowRecord',
  description:
    'The system gives the items of a recorded action its corrected day and invoice number, and notes whether the member has confirmed its part.',
  lookups: ({ association, data }) => ({ record: recordedActionStream(association, data.action.id) }),
  decide: ({ now, data: { party, action } }, account, { record }: RecordLookups) => {
    if (account.status === 'ABSENT') return accept();
    // Free credit is matched with open debts only after the last of these postings.
    const matchesOnce = true;
    const postings = new Postings(account, now, {}, matchesOnce);
    for (const shareOrOutlay of [action, { ...action, part: outlayPart }]) {
      const details = findDetails(record.state.current, party, shareOrOutlay);
      if (details) restateItems(postings, shareOrOutlay, details);
    }
    const events = withLossDates(postings, now);
    if (originalsForSameThing(account.items, { action }).length === 0) return accept(...events);
    return accept<AccountEvent>(...events, ...answerEvents(account, action, findPart(record.state.current, party)));
  },
});
