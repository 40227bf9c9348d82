// How each event changes an account. items.ts describes the fields of an item.
// A bill that raises an earlier debt is an "increase". A dispute or write-off that names one applies either to that
// increase alone (`isIncreaseOnly`) or to the whole debt (`coversDebt`).
// `withEffects` applies two lists of an event. `matches` changes how much debts and credits settle of each other, and
// `standing` gives the touched items' due dates.
import { isEqual, unionWith } from 'es-toolkit';
import { Map, OrderedMap, Set } from 'immutable';
import { ifSet, orThrow, type RecordedEvent } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import { createOmitter } from '../../framework/omitter';
import type { AccountEvent, RecordedAccountEvent } from '../events';
import {
  withEffects,
  currentDueDate,
  isMembersPayment,
  findItem,
  openAccount,
  withoutBinding,
  withPosting,
  type AccountState,
  type Item,
  type Notice,
  type OpenAccount,
} from './account';
import { getAccountingDate } from './dates';
import { billsOfDispute } from './disputed-bills';
import { namesIncrease, reachesBeyondIncrease } from './increases';
import { withItemDate } from './items';
import { withLackingCredit } from './lacking-credit';
import { withLossChanges } from './losses';
import { billsForSameThing } from './same-thing';
import { withReturnNoted, withShownBills } from './shown';

/** These fields of an entry are for people to read. No decision needs them, so the state leaves them out. */
const textsOfEntry = [
  'reference',
  'isPartOfRow',
  'reason',
  'correctedFrom',
  'leftOutRows',
  'categoryName',
  'bankNames',
] as const;

const keepFieldsOfEntry = createOmitter(['party', 'book', 'partyId', 'takesUp', 'evidence', ...textsOfEntry]);

/** Adds an entry that waits for a second person. */
function withWaitingEntry(
  { data, metadata, occurredAt }: RecordedAccountEvent<'ItemEntered'>,
  state: AccountState,
): OpenAccount {
  const { takesUp = [], evidence } = data;
  // `takesUp` lists the bills whose notices of payment this entry answers. A notice is a member's report that it paid.
  const account = withChangedNotices(openAccount(state, data), takesUp, { takenUpBy: data.itemId });
  // An entry keeps its date, however late it is confirmed.
  const dateFields = !data.paidAt && { datedAt: getAccountingDate({ data, occurredAt }) };
  const writtenOff = data.kind === 'WRITE_OFF' && findItem(account, data.meantFor);
  const entry = Object.assign(keepFieldsOfEntry(data), {
    ...dateFields,
    ...(evidence && { hasEvidence: true as const }),
    ...(writtenOff && reachesBeyondIncrease(account.items, writtenOff, data) && { coversDebt: true as const }),
    enteredBy: metadata.actor,
  });
  return { ...account, entered: account.entered.set(data.itemId, entry) };
}

/** Adds a posted item. Payments, write-offs and advances also keep the time at which they were recorded. */
function withRecordedPosting(
  { data, occurredAt, recordedAt }: RecordedAccountEvent<'ItemPosted'>,
  state: AccountState,
): OpenAccount {
  const before = withUnnamedPayment(openAccount(state, data), data.itemId);
  const account = withPosting(before, { ...data, datedAt: getAccountingDate({ data, occurredAt }) });
  const settlesDebts = data.kind === 'PAYMENT' || data.kind === 'WRITE_OFF';
  if (!data.bound && !settlesDebts) return withLackingCredit(account, before, data);
  const { hasEvidence, meantFor, coversDebt } = before.entered.get(data.itemId) ?? {};
  const writeOffFields = data.kind === 'WRITE_OFF' && ifSet({ meantFor, coversDebt });
  const settlingFields = settlesDebts && { postedAt: recordedAt, ...ifSet({ hasEvidence }) };
  const advanceFields = data.bound && { boundAt: recordedAt };
  return withChangedItem(account, data.itemId, { ...settlingFields, ...writeOffFields, ...advanceFields });
}

/** An event without a `disputeId` records that the dispute has ended. */
function withDispute(
  before: OpenAccount,
  { data, metadata, occurredAt }: RecordedAccountEvent<'ItemDisputed'>,
): OpenAccount {
  const { itemId, disputeId, excused, isDecided } = data;
  const item = getOrThrow(before.items, itemId);
  const isOpen = disputeId !== undefined;
  // Up to release 0.5, a dispute had no `countsFrom`, and held only the bill that it named.
  const isFromOldRelease = isOpen && !data.countsFrom;
  const isIncreaseOnly = isFromOldRelease && namesIncrease(before.items, item) ? true : data.isIncreaseOnly;
  const { decidedBy: earlierEndings = [] } = item;
  const decidedBy = isOpen ? earlierEndings : [...earlierEndings, metadata.causationId];
  const disputedAt = isOpen ? (data.countsFrom ?? occurredAt) : undefined;
  // A hold is the period of one dispute. This ends the running one, while earlier ones keep their `until`.
  const endedHolds = (item.holds ?? []).map((hold) => ({ until: occurredAt, ...hold }));
  const holds = isOpen ? [...endedHolds, { from: occurredAt }] : endedHolds;
  let account = withChangedItem(before, itemId, { disputed: disputeId, disputedAt, holds, excused, decidedBy });
  if (isIncreaseOnly !== item.isIncreaseOnly) account = withChangedItem(account, itemId, { isIncreaseOnly });
  const coversDebt = (!isIncreaseOnly && namesIncrease(before.items, item)) || undefined;
  if (isOpen && coversDebt !== item.coversDebt) account = withChangedItem(account, itemId, { coversDebt });
  const decidedBills = isDecided ? billsOfDispute(before.items, { ...item, isIncreaseOnly }) : [];
  for (const bill of decidedBills) account = withChangedItem(account, bill.itemId, { isDecided: true });
  return withEffects(account, data);
}

/**
 * Notes whether the member confirms its part in a recorded action, or objects to it. A confirmation also ends when
 * officers raise that part. The bills so far then stay confirmed.
 */
function withAnswer(before: OpenAccount, { data }: RecordedAccountEvent<'RecordAnswerNoted'>): OpenAccount {
  const { action, isConfirmed, isObjected = false } = data;
  const toggle = (isListed: boolean, ids = Set<string>()) => (isListed ? ids.add(action.id) : ids.delete(action.id));
  const wasConfirmed = before.confirmedRecords?.has(action.id);
  const bills = isConfirmed || isObjected || wasConfirmed ? billsForSameThing(before.items, data) : [];
  return {
    ...bills.reduce((account, { itemId }) => withChangedItem(account, itemId, { isConfirmed: !isObjected }), before),
    confirmedRecords: toggle(isConfirmed, before.confirmedRecords),
    objectedRecords: toggle(isObjected, before.objectedRecords),
  };
}

function withLosses(account: OpenAccount, event: RecordedEvent<AccountEvent>): OpenAccount {
  if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') return account;
  const items = withLossChanges(account.items, event, getAccountingDate(event));
  return items === account.items ? account : { ...account, items };
}

/** Applies an event, and notes what a member's account then shows of the debts that it touched. */
export function evolveAccount(before: AccountState, event: RecordedEvent<AccountEvent>): OpenAccount {
  const account = withLosses(applyEvent(before, event), event);
  if (account.whose.party.kind !== 'MEMBER' || !('standing' in event.data)) return account;
  const notedAccount = event.type === 'ItemPosted' ? withReturnNoted(account, event.data) : account;
  return withShownBills(notedAccount, event.data, event.recordedAt);
}

/** An event with `creates` can be the first of its stream, and then opens the account. */
const applyEvent = evolveByType<AccountState, AccountEvent>({
  ItemEntered: { creates: withWaitingEntry },
  ItemPartlyApproved: (account, { data: { itemId }, metadata }) => {
    const entry = account.entered.get(itemId);
    // An auditor's opening values lack the entries that waited when the period began.
    if (!entry) return account;
    return { ...account, entered: account.entered.set(itemId, { ...entry, firstApprovedBy: metadata.actor }) };
  },
  ItemPosted: { creates: withRecordedPosting },
  // An entry can reserve credit, which is free again once the entry is rejected.
  ItemRejected: ({ entered, rejected, ...account }, { data: { itemId, ...effects } }) =>
    withEffects({ ...account, entered: entered.delete(itemId), rejected: rejected.set(itemId, true) }, effects),
  AdvancesFreed: (account, { data: { action, ...effects } }) => withEffects(withoutBinding(account, action), effects),
  ItemDisputed: withDispute,
  DebtsPostponed: ({ closures = [], ...account }, { data }) =>
    withEffects({ ...account, closures: unionWith(closures, [data.closure], isEqual) }, data),
  ItemRedated: (account, { data: { itemId, step, datedAt, earnedAt } }) =>
    step === 'ON' ? { ...account, items: withItemDate(account.items, itemId, datedAt, earnedAt) } : account,
  ReductionReplaced: (account, { data: { itemId } }) => withChangedItem(account, itemId, { replaced: true }),
  ObligationLapsed: (account, { data: { itemId } }) =>
    withChangedItem(account, itemId, { lapsed: currentDueDate(account.items, getOrThrow(account.items, itemId)) }),
  PaymentEvidenceAdded: (account, { data: { itemId, evidenceId }, metadata: { actor: by } }) =>
    withChangedItem(account, itemId, { addedEvidence: { evidenceId, by } }),
  PaymentEvidenceConfirmed: (account, { data: { itemId } }) =>
    withChangedItem(account, itemId, { addedEvidence: undefined, hasEvidence: true, countsFrom: undefined }),
  PaymentEvidenceRejected: (account, { data: { itemId } }) =>
    withChangedItem(account, itemId, { addedEvidence: undefined }),
  WaiverChanged: ({ waivers = Map<string, number>(), ...account }, { data: { action, amount } }) => ({
    ...account,
    waivers: amount.minor > 0 ? waivers.set(action.id, amount.minor) : waivers.delete(action.id),
  }),
  PrepaymentBilled: ({ prepaidBills = Set<string>(), ...account }, { data: { action } }) => ({
    ...account,
    prepaidBills: prepaidBills.add(action.id),
  }),
  RecordAnswerNoted: withAnswer,
  PaymentReported: ({ notices = OrderedMap<string, Notice>(), ...account }, { data, recordedAt: reportedAt }) => ({
    ...account,
    notices: notices.set(data.itemId, {
      billId: data.itemId,
      minor: data.amount.minor,
      reportedAt,
      ...(data.evidence && { evidence: true }),
    }),
  }),
  PaymentNoticeWithdrawn: (account, { data }) => withChangedNotices(account, [data.itemId], { hasEnded: true }),
  PaymentNoticeDismissed: (account, { data }) => withChangedNotices(account, [data.itemId], { hasEnded: true }),
});

/**
 * The account remembers this many of a member's latest payments that named no bill. A payment that is entered late can
 * be placed before the remembered payments that were made after it.
 */
const mostUnnamedPayments = 24;

/** Adds the waiting entry to `unnamedPayments` if it is a member's payment that names no bill. */
function withUnnamedPayment(account: OpenAccount, itemId: string): OpenAccount {
  const entry = account.entered.get(itemId);
  if (!entry?.paidAt || entry.meantFor || !isMembersPayment(account, entry)) return account;
  const payments = [...(account.unnamedPayments ?? []), { itemId, paidAt: entry.paidAt }];
  return { ...account, unnamedPayments: payments.slice(-mostUnnamedPayments) };
}

function withChangedNotices(account: OpenAccount, billIds: readonly string[], change: Partial<Notice>): OpenAccount {
  if (billIds.length === 0) return account;
  let notices = orThrow(account.notices, 'the account’s notices of payment');
  for (const billId of billIds) notices = updateOrThrow(notices, billId, change);
  return { ...account, notices };
}

const withChangedItem = (account: OpenAccount, itemId: string, change: Partial<Item>): OpenAccount => ({
  ...account,
  items: updateOrThrow(account.items, itemId, change),
});
