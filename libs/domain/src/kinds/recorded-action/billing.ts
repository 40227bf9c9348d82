// A record is a joint action that was entered afterwards. This file says when it may be billed, and what each party
// then owes. A `statement` is one version of a record, and a change leads from the version `before` to the one `after`.
// An "outlay" is what a member paid to the supplier for the others.
//
// Example: A paid 90 for A, B and C. Each of the three owes 30, and A has a further debt of -90 for its outlay.
import { groupBy, partition } from 'es-toolkit';
import {
  ifSet,
  inputRefusal,
  lookUpFurther,
  money,
  newId,
  orThrow,
  sumMinor,
  type AssociationId,
  type CommandId,
  type Currency,
  type Refusal,
} from '@jointly/kernel';
import { isOpeningList } from '../../accounts/dues-and-opening-lists/opening';
import { batchStream, type Batches } from '../../accounts/dues-and-opening-lists/state';
import type { Party } from '../../accounts/events';
import { memberParty, ownAccount, supplierParty } from '../../accounts/settlement/postings';
import { getRules, type AssociationLookups } from '../../authority';
import { noSuch } from '../../framework/refusals';
import { enterpriseStream, supplierStream } from '../../framework/streams';
import type { CreditorLookups } from '../../joint-action/creditor';
import type { RecordPosting } from './events';
import { listPayers } from './payers';
import { refusal } from './refusals';
import { calculateRecordShares } from './shares';
import type { RecordChange, RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

/** What a party owes, in minor units. It is negative if the party is owed it. */
type Debt = { readonly party: Party; readonly minor: number; readonly isOutlay?: true };

/** A payer's share and its outlay are two debts. */
const identifyDebt = ({ party, isOutlay }: Debt): string => (isOutlay ? `${party.id} outlay` : party.id);

/** Lists to whom the invoice is owed: the members that paid it, or else the supplier. A buyer owes it. */
function listInvoiceDebts(statement: RecordStatement, currency: Currency): Debt[] {
  const { kind, supplierId, paidBy = [] } = statement;
  if (paidBy.length > 0)
    return paidBy.map(({ enterpriseId, amount }) => ({
      party: memberParty(enterpriseId),
      minor: -amount.minor,
      isOutlay: true,
    }));
  const { minor } = calculateRecordTotal(statement, currency);
  const party = supplierParty(orThrow(supplierId, 'the supplier of a billed record'));
  return [{ party, minor: kind === 'SALE' ? minor : -minor }];
}

/** The debts add up to the association's own share. A sale's costs and a grant are on the book's own account. */
function listDebts(statement: RecordStatement | undefined, currency: Currency): Debt[] {
  if (statement?.settlement !== 'BILLED') return [];
  const { kind, costs, grant } = statement;
  const sign = kind === 'SALE' ? -1 : 1;
  const debtsOfMembers = calculateRecordShares(statement, currency).map(({ enterpriseId, amount, tax }) => ({
    party: memberParty(enterpriseId),
    minor: sign * (amount.minor + tax.minor),
  }));
  return [
    ...listInvoiceDebts(statement, currency),
    ...debtsOfMembers,
    { party: ownAccount(), minor: sign * ((kind === 'SALE' ? costs : grant)?.minor ?? 0) },
  ];
}

/** Lists the debts that change, each with the difference. Outlays come last, so that they find their shares posted. */
export function listDebtChanges({ before, after, currency }: RecordChange): Debt[] {
  const reversals = listDebts(before, currency).map((debt) => ({ ...debt, minor: -debt.minor }));
  const versionsByDebt = groupBy([...reversals, ...listDebts(after, currency)], identifyDebt);
  const changes = Object.values(versionsByDebt)
    .map((debts) => ({ ...orThrow(debts[0], 'a debt'), minor: sumMinor(debts) }))
    .filter(({ minor }) => minor !== 0);
  return partition(changes, ({ isOutlay }) => !isOutlay).flat();
}

/** A party that is no longer billed has its items taken back on their own day. */
export function buildPostings(commandId: CommandId, change: RecordChange): RecordPosting[] {
  const { before, after, currency } = change;
  const newDebts = new Map(listDebts(after, currency).map((debt) => [identifyDebt(debt), debt.minor]));
  return listDebtChanges(change).map((debt) => {
    const { party, minor, isOutlay } = debt;
    const key = identifyDebt(debt);
    const { happenedAt: datedAt, reference } = orThrow(newDebts.has(key) ? after : before, 'the billed version');
    // Only an increase carries the invoice's number (`reference`). On a reduction, the number would stay in use after
    // the record is withdrawn.
    const raisesInvoice = party.kind === 'SUPPLIER' && minor * (newDebts.get(key) ?? 0) > 0;
    const posting = { itemId: newId('charge', commandId, key), party, amount: money(minor, currency), datedAt };
    return { ...posting, ...ifSet({ isOutlay, document: raisesInvoice ? reference : undefined }) };
  });
}

/** An erased party can neither pay nor be paid, so its difference goes to the book's own account. */
export function markErased(postings: readonly RecordPosting[], id: AssociationId, known: AssociationLookups) {
  const parties = postings.flatMap(({ party }) => (party.kind === 'BOOK' ? [] : party));
  const streamOf = (party: Party) =>
    party.kind === 'SUPPLIER' ? supplierStream(id, party.id) : enterpriseStream(id, party.id);
  const streams = Object.fromEntries(parties.map((party) => [party.id, streamOf(party)]));
  // If these streams are not loaded yet, `lookUpFurther` throws. The executor then loads them and decides again.
  const states = lookUpFurther<{ readonly status: string }>(known, streams);
  return postings.map((posting): RecordPosting =>
    states[posting.party.id]?.state.status === 'ERASED' ? { ...posting, isErased: true } : posting,
  );
}

/**
 * A record that is billed already can be corrected, even if an opening list, a lower limit or an erasure came later.
 */
export function billingRefusal(id: AssociationId, change: RecordChange, known: CreditorLookups) {
  const { before, after } = change;
  if (after?.settlement !== 'BILLED') return undefined;
  const isNew = (field: keyof RecordStatement) => before?.settlement !== 'BILLED' || before[field] !== after[field];
  if (isNew('supplierId') && known.creditor.state.status === 'ERASED') return noSuch('supplier', 'supplierId');
  return (
    invoiceRefusal(after) ??
    sealedBidsRefusal(change, known) ??
    (isNew('happenedAt') ? openingRefusal(id, after, known) : undefined)
  );
}

/** Refuses bills up to the day of the book's opening balances, since those include all that was owed until then. */
function openingRefusal(id: AssociationId, { happenedAt, rows }: RecordStatement, known: AssociationLookups) {
  const { book } = lookUpFurther<Batches>(known, { book: batchStream(id) });
  const days = [happenedAt, ...rows.flatMap(({ usedAt }) => usedAt ?? [])];
  const list = book?.state.batches
    .filter((batch) => batch.isApproved && isOpeningList(batch) && batch.postings.lines.length > 0)
    .find(({ postings }) => days.some((day) => day <= postings.datedAt));
  return list && refusal('BILLED_BEFORE_OPENING', { day: list.postings.datedAt });
}

function invoiceRefusal(statement: RecordStatement & { readonly evidence?: unknown }): Refusal | undefined {
  const { supplierId, machineId, evidence } = statement;
  if (machineId)
    return inputRefusal('settlement', 'must be OUTSIDE. Bill the uses of a registered machine on its page');
  if (!supplierId && listPayers(statement).length === 0)
    return inputRefusal('supplierId', 'must name a registered supplier or buyer, to post its invoice');
  return evidence ? undefined : refusal('EVIDENCE_NEEDED');
}

/** A record can't bill a purchase that would have needed sealed bids, unless it billed as much before. */
function sealedBidsRefusal({ before, after, currency }: RecordChange, { association }: AssociationLookups) {
  const { sealedBidsAbove: limit } = getRules(association);
  if (after?.kind === 'SALE' || !limit?.minor) return undefined;
  const billedBy = (version?: RecordStatement) =>
    version?.settlement === 'BILLED' ? calculateRecordTotal(version, currency).minor : 0;
  return billedBy(after) > Math.max(limit.minor, billedBy(before))
    ? refusal('TOO_LARGE_TO_BILL', { limit })
    : undefined;
}
