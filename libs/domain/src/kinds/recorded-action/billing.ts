// What a billed record makes each party owe, and when a record may be billed.
import { groupBy, sumBy } from 'es-toolkit';
import {
  ifSet,
  inputRefusal,
  lookUpFurther,
  money,
  newId,
  orThrow,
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
import { refusal } from './refusals';
import { calculateRecordShares } from './shares';
import type { RecordChange, RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

/** What a party owes, in minor units. It is negative if the party is owed it. */
type Debt = { readonly party: Party; readonly minor: number };

/** The debts add up to the association's own share. A sale's costs and a grant are on the book's own account. */
function listDebts(statement: RecordStatement | undefined, currency: Currency): Debt[] {
  if (statement?.settlement !== 'BILLED') return [];
  const { kind, supplierId, costs, grant } = statement;
  const sign = kind === 'SALE' ? -1 : 1;
  const debtsOfMembers = calculateRecordShares(statement, currency).map(({ enterpriseId, amount, tax }) => ({
    party: memberParty(enterpriseId),
    minor: sign * (amount.minor + tax.minor),
  }));
  const supplier = supplierParty(orThrow(supplierId, 'the supplier of a billed record'));
  return [
    { party: supplier, minor: -sign * calculateRecordTotal(statement, currency).minor },
    ...debtsOfMembers,
    { party: ownAccount(), minor: sign * ((kind === 'SALE' ? costs : grant)?.minor ?? 0) },
  ];
}

/** Lists the parties whose debt changes, each with the difference. */
export function listDebtChanges({ before, after, currency }: RecordChange): Debt[] {
  const reversals = listDebts(before, currency).map(({ party, minor }) => ({ party, minor: -minor }));
  const debtsByParty = groupBy([...reversals, ...listDebts(after, currency)], ({ party }) => party.id);
  return Object.values(debtsByParty)
    .map((debts) => ({ party: orThrow(debts[0], 'a debt').party, minor: sumBy(debts, ({ minor }) => minor) }))
    .filter(({ minor }) => minor !== 0);
}

/** A party that is no longer billed has its items taken back on their own day. */
export function buildPostings(commandId: CommandId, change: RecordChange): RecordPosting[] {
  const { before, after, currency } = change;
  const newDebts = new Map(listDebts(after, currency).map(({ party, minor }) => [party.id, minor]));
  return listDebtChanges(change).map(({ party, minor }) => {
    const { happenedAt: datedAt, reference } = orThrow(newDebts.has(party.id) ? after : before, 'the billed version');
    // A reduction with the number would keep that number in use after a withdrawal.
    const raisesInvoice = party.kind === 'SUPPLIER' && minor * (newDebts.get(party.id) ?? 0) > 0;
    const posting = { itemId: newId('charge', commandId, party.id), party, amount: money(minor, currency), datedAt };
    return raisesInvoice ? { ...posting, ...ifSet({ document: reference }) } : posting;
  });
}

/** An erased party can neither pay nor be paid, so its difference goes to the book's own account. */
export function markErased(postings: readonly RecordPosting[], id: AssociationId, known: AssociationLookups) {
  const parties = postings.flatMap(({ party }) => (party.kind === 'BOOK' ? [] : party));
  const streamOf = (party: Party) =>
    party.kind === 'SUPPLIER' ? supplierStream(id, party.id) : enterpriseStream(id, party.id);
  const streams = Object.fromEntries(parties.map((party) => [party.id, streamOf(party)]));
  const states = lookUpFurther<{ readonly status: string }>(known, streams);
  return postings.map((posting): RecordPosting =>
    states[posting.party.id]?.state.status === 'ERASED' ? { ...posting, isErased: true } : posting,
  );
}

/** A record that is billed already can be corrected, even if an opening list, a lower limit or an erasure came later. */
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

/** The opening list has all that was owed until its day. */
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
  if (!supplierId) return inputRefusal('supplierId', 'must name a registered supplier or buyer, to post its invoice');
  return evidence ? undefined : refusal('EVIDENCE_NEEDED');
}

function sealedBidsRefusal({ before, after, currency }: RecordChange, { association }: AssociationLookups) {
  const { sealedBidsAbove: limit } = getRules(association);
  if (after?.kind === 'SALE' || !limit?.minor) return undefined;
  const billedBy = (version?: RecordStatement) =>
    version?.settlement === 'BILLED' ? calculateRecordTotal(version, currency).minor : 0;
  return billedBy(after) > Math.max(limit.minor, billedBy(before))
    ? refusal('TOO_LARGE_TO_BILL', { limit })
    : undefined;
}
