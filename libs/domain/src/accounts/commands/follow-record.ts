// Brings an account up to date with a "record", which is a joint action that was entered after it happened.
//
// Suppose that a purchase was recorded for 3 May, and is then corrected to 30 April. The member's bill is taken back on
// 3 May, and posted again on 30 April. The account also notes whether the member has confirmed its share or objected.
// Changes of amounts are not made here, but by `PostObligation`. The command reads the record's present state, so
// repeating it changes nothing.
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

/** What this command needs of a record, as it stands after its last correction. */
interface RecordVersion {
  /** `BILLED` if the money goes through the association's books. */
  readonly settlement: string;
  readonly happenedAt: Instant;
  readonly supplierId?: string;
  /** The number of the supplier's invoice. */
  readonly reference?: string;
  /** The members that paid the supplier for the group. Each gets a credit for that, which is called its outlay. */
  readonly paidBy?: readonly { readonly enterpriseId: string }[];
  /** The members' shares. */
  readonly parts: readonly (AnsweredPart & { readonly enterpriseId: string })[];
}
type RecordLookups = { readonly record: StreamState<{ readonly current?: RecordVersion }> };

type Details = { readonly datedAt: Instant; readonly document?: string };

const findPart = (version: RecordVersion | undefined, { id }: Party) =>
  version?.parts.find(({ enterpriseId }) => enterpriseId === id);

/** Finds the right day and invoice number for the party's items. Undefined if the record no longer bills the party. */
function findDetails(version: RecordVersion | undefined, party: Party, action: Action): Details | undefined {
  if (version?.settlement !== 'BILLED') return undefined;
  const { happenedAt: datedAt, supplierId, reference: document, paidBy = [] } = version;
  if (isOutlay({ action }))
    return paidBy.some(({ enterpriseId }) => enterpriseId === party.id) ? { datedAt } : undefined;
  const isSupplierPaidFromBooks = party.id === supplierId && paidBy.length === 0;
  if (isSupplierPaidFromBooks) return { datedAt, ...ifSet({ document }) };
  const isOwnAccountOfBook = party.kind === 'BOOK';
  return isOwnAccountOfBook || findPart(version, party) ? { datedAt } : undefined;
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

/** Posts each item of the record again whose day or invoice number is outdated. */
function restateItems(postings: Postings, action: Action, details: Details): void {
  const items = originalsForSameThing(postings.account.items, { action });
  const isOutdated = ({ datedAt, document }: Item) => datedAt !== details.datedAt || document !== details.document;
  // The latest item shows whether this was done already. An older bill keeps its day if a dispute restores it later.
  if (!items.slice(-1).some(isOutdated)) return;
  const standingItems = items.filter(({ left }) => left > 0);
  for (const item of standingItems.filter(isOutdated)) postAgain(postings, item, details);
}

/** Notes the member's answer to its share, if the account has another one. */
function noteAnswer(account: OpenAccount, action: Action, part: AnsweredPart | undefined): AccountEvent[] {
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
    const hasShare = originalsForSameThing(account.items, { action }).length > 0;
    if (!hasShare) return accept(...events);
    return accept<AccountEvent>(...events, ...noteAnswer(account, action, findPart(record.state.current, party)));
  },
});
