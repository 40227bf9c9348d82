// What a billed record makes each party owe, and when a record may be billed.
import { groupBy, sumBy } from 'es-toolkit';
import { inputRefusal, money, newId, orThrow, type CommandId, type Currency, type Refusal } from '@jointly/kernel';
import type { Party } from '../../accounts/events';
import { memberParty, ownAccount, supplierParty } from '../../accounts/settlement/postings';
import { getRules, type AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import type { RecordPosting } from './events';
import { refusal } from './refusals';
import { calculateRecordShares, calculateRecordTotal } from './shares';
import type { RecordStatement } from './statement';

/** What a party owes, in minor units. It is negative if the party is owed it. */
type Debt = { readonly party: Party; readonly minor: number };

/** The debts add up to zero. The costs of a sale and a grant name no party, and so are on the book's own account. */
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

/** A new record has no `before`, and a withdrawal has no `after`. */
export interface RecordChange {
  readonly before: RecordStatement | undefined;
  readonly after: RecordStatement | undefined;
  readonly currency: Currency;
}

/** Lists the parties whose debt changes, each with the difference. */
export function listDebtChanges({ before, after, currency }: RecordChange): Debt[] {
  const reversals = listDebts(before, currency).map(({ party, minor }) => ({ party, minor: -minor }));
  const debtsByParty = groupBy([...reversals, ...listDebts(after, currency)], ({ party }) => party.id);
  return Object.values(debtsByParty)
    .map((debts) => ({ party: orThrow(debts[0], 'a debt').party, minor: sumBy(debts, ({ minor }) => minor) }))
    .filter(({ minor }) => minor !== 0);
}

export const buildPostings = (commandId: CommandId, change: RecordChange): RecordPosting[] =>
  listDebtChanges(change).map(({ party, minor }) => ({
    itemId: newId('charge', commandId, party.id),
    party,
    amount: money(minor, change.currency),
  }));

export function billingRefusal(
  statement: RecordStatement & { readonly evidence?: unknown },
  { association }: AssociationLookups,
): Refusal | undefined {
  const { kind, settlement, supplierId, machineId, evidence } = statement;
  if (settlement !== 'BILLED') return undefined;
  if (machineId)
    return inputRefusal('settlement', 'must be OUTSIDE. Bill the uses of a registered machine on its page');
  if (!supplierId) return inputRefusal('supplierId', 'must name a registered supplier or buyer, to post its invoice');
  if (!evidence) return refusal('EVIDENCE_NEEDED');
  const { sealedBidsAbove: limit } = getRules(association);
  if (kind === 'SALE' || !limit?.minor) return undefined;
  const total = calculateRecordTotal(statement, requireExisting(association.state).currency);
  return total.minor > limit.minor ? refusal('TOO_LARGE_TO_BILL', { limit }) : undefined;
}
