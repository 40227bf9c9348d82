// The auditor's review lists the "gains" of officers' firms: postings that lower their debts or pay them. This file
// stores every posting with its party, its people and its paper, and what became of each bill. Which parties belong to
// officers is decided only when somebody asks, since an interest may be stated after the deal.
import { compact, union } from 'es-toolkit';
import {
  associationBook,
  getAccountingDate,
  isMoneyAccount,
  type AccountEvent,
  type RoundEvent,
} from '@jointly/domain';
import { parseStreamId, sumMinor } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import type { Entry } from '../review/documents';
import type { Tables } from '../tables';
import { movesMoney, type FollowedPosting } from './documents';

type Posted = RecordedOfType<AccountEvent, 'ItemPosted'>;

/** Notes the two people of an approved proposal. An account's own postings name them already. */
export function noteDeciders({ stream, metadata }: Recorded, proposal: Entry, { deciders }: Tables): void {
  const { category, id: actionId } = parseStreamId(stream);
  if (category === 'account') return;
  for (const id of compact([proposal.id, actionId]))
    deciders.put(id, { personIds: union(deciders.get(id)?.personIds ?? [], [proposal.by, metadata.actor]) });
}

/** Notes the papers that commands cite, and the interests that officers state in a party or in its agreement. */
export function noteBackground({ type, data, metadata, recordedAt }: Recorded, tables: Tables): void {
  const { supplierId, agreementId = '', personId = '', partyMemberId } = data as Partial<Record<string, string>>;
  // A command and its automatic postings share a `correlationId`, by which the postings find the cited paper.
  if (data['evidence'] && !data['party']) tables.citations.put(metadata.correlationId, { memberId: partyMemberId });
  if (agreementId && supplierId) tables.agreements.put(agreementId, { supplierId });
  if (!/Interest(Stated|Ended)$/.test(type)) return;
  const partyId = supplierId ?? tables.agreements.get(agreementId)?.supplierId;
  const endedAt = type.endsWith('Ended') ? recordedAt : null;
  if (partyId) tables.interests.put([agreementId || partyId, personId], { partyId, personId, endedAt });
}

export function noteEmpties({ type, data }: Recorded<RoundEvent>, { empties }: Tables): void {
  if (type === 'RoundEmptiesReturned')
    empties.put([data.roundId, data.enterpriseId], { areWithinDeposits: !data.beyondDeposits?.minor });
}

export function followPostings(event: Recorded<AccountEvent>, tables: Tables): void {
  const { postings } = tables;
  if (event.type === 'PaymentEvidenceConfirmed') noteEvidence(event.data.itemId, tables);
  if (event.type === 'ItemRedated') postings.update(event.data.itemId, { datedAt: event.data.datedAt });
  if (event.type !== 'ItemPosted') return;
  const posting = describePosting(event, tables);
  postings.put(posting.id, posting);
  noteSettlements(event, posting, tables);
}

function describePosting(event: Posted, tables: Tables): FollowedPosting {
  const { entries, postings, deciders, citations } = tables;
  const { itemId: id, party, action, amount, lines, undoes, dueAt, book = associationBook } = event.data;
  const { actor, correlationId: decisionId } = event.metadata;
  const entry = entries.get(id);
  // Only the entry of an account's own item has this field.
  const wasEnteredOnAccount = entry?.isOnStatement !== undefined;
  // Whose approvers count: those of the joint action, or those of a cost alone, since a machine has many unrelated
  // costs.
  const subjectId = action && entry?.kind !== 'EXPENSE' ? action.id : id;
  const memberAsSupplier = party.kind === 'SUPPLIER' ? citations.get(decisionId)?.memberId : undefined;
  // The reversal of a reversal puts the first posting back, and counts like it.
  const isReversal = undoes !== undefined && !postings.get(undoes)?.undoes;
  const isPayout = !isReversal && sumMinor(lines.filter(({ account }) => isMoneyAccount(account))) < 0;
  // Even a bill can lower the debt, if it brings a larger write-off back into effect.
  const credited = -sumMinor(lines.filter(({ account }) => account.startsWith('party:')));
  return {
    id,
    since: wasEnteredOnAccount ? entry.sequence : event.sequence,
    at: event.recordedAt,
    datedAt: getAccountingDate(event),
    dueAt,
    book,
    partyId: memberAsSupplier ?? party.id,
    actionId: action?.id,
    decisionId,
    personIds: union(compact([entry?.by, actor]), deciders.get(subjectId)?.personIds ?? []),
    undoes,
    amount,
    gained: isPayout ? Math.abs(amount.minor) : Math.max(0, -amount.minor, credited),
    accounts: lines.map(({ account }) => account),
    isTransfer: event.data.kind === 'TRANSFER',
    returnsDeposits: returnsDeposits(event, tables),
    doubt: !isReversal && isRedirected(event, tables) ? 'REDIRECTED' : undefined,
    isPayout,
    settlements: [],
    ...findPapers(event, tables),
  };
}

/** Whether it is a round's bill for a member that returned empties, and no more than it had paid deposits for. */
const returnsDeposits = ({ data: { kind, undoes, action, party } }: Posted, { empties }: Tables) =>
  action?.kind === 'orderRound' &&
  kind === 'OBLIGATION' &&
  !undoes &&
  empties.get([action.id, party.id])?.areWithinDeposits;

/** Whether it bills or credits a member that a record's correction favoured, or that was repaid directly already. */
function isRedirected({ data: { kind, action, party } }: Posted, { claims }: Tables): boolean {
  const { takerIds = [], repaidIds = [] } = (action && claims.get(action.id)) ?? {};
  return kind === 'OBLIGATION' && [...takerIds, ...repaidIds].includes(party.id);
}

function findPapers({ data, metadata }: Posted, { entries, citations, postings }: Tables) {
  const { itemId, kind, party, action, matches } = data;
  const entry = entries.get(itemId) ?? entries.get(action?.id ?? '');
  // The paper of a whole deal, such as a buyer's statement, does not prove a cost that names nobody.
  const hasPaper = Boolean(entry ? entry.paper : party.kind !== 'BOOK' && citations.get(metadata.correlationId));
  if (kind === 'OBLIGATION') return { hasPaper, hasInvoice: hasPaper && party.kind !== 'MEMBER' };
  const bills = matches.map(({ credit }) => postings.get(credit));
  return { hasPaper, hasInvoice: bills.length > 0 && bills.every((bill) => bill?.hasInvoice) };
}

/**
 * Notes on each bill what has settled it. A match pairs a bill (`debit`) with the posting that covers it (`credit`). An
 * outsider's bill counts as lost unless money covers it. A member's may also be set off, since the member sees that.
 */
function noteSettlements({ data }: Posted, { since, datedAt }: FollowedPosting, { postings, claims }: Tables): void {
  for (const { debit, credit, minor } of data.matches) {
    const bill = postings.get(debit);
    const cover = postings.get(credit);
    const paidActionId = bill?.isPayout && data.party.kind === 'SUPPLIER' && cover?.actionId;
    // A payout to the supplier of a recorded action is noted, so that a member who later claims that outlay is marked.
    if (paidActionId && claims.get(paidActionId)) claims.update(paidActionId, { wasSupplierPaid: true });
    if (!bill?.actionId || !cover || cover.undoes) continue;
    const isPayment = movesMoney(cover);
    const isLost = !isPayment && (data.party.kind !== 'MEMBER' || cover.accounts.includes('loss'));
    const settlement = { since, datedAt, minor, isLost, isMoney: isPayment && cover.hasPaper, coverId: credit };
    postings.update(debit, { settlements: [...bill.settlements, settlement] });
    if (isPayment && !cover.hasPaper)
      postings.update(credit, { unprovenBillIds: union(cover.unprovenBillIds ?? [], [debit]) });
  }
}

/** Once a payment has evidence, it counts as money for the bills that it has settled. */
function noteEvidence(paymentId: string, { postings }: Tables): void {
  postings.update(paymentId, { hasPaper: true });
  for (const billId of postings.get(paymentId)?.unprovenBillIds ?? []) {
    const settlements = postings.get(billId)?.settlements ?? [];
    postings.update(billId, {
      settlements: settlements.map((part) => (part.coverId === paymentId ? { ...part, isMoney: true } : part)),
    });
  }
}
