// Keeps the deposits of each member and round, so that they can be added up over all suppliers and years.
// A member pays deposits on crates and bottles, and gets them back for the "empties" that it returns.
// - `billed` is the billed deposits, less the refunds for empties.
// - `beyond` is what its empties are worth above the deposits that it paid: 3 if it paid 12 and returned 15.
// - `unitDeposits` lists the different deposits on one unit, such as "0.15".
// - `hasReturnsByDeposit` says that it returned empties of any supplier, named by their deposit and not by an article.
import { union } from 'es-toolkit';
import type { RoundEvent } from '@jointly/domain';
import { sumMinor } from '@jointly/kernel';
import type { RecordedOfType } from '@jointly/projections';
import type { DepositsDocument } from './documents';
import type { RoundTables } from './tables';

type Billed = RecordedOfType<RoundEvent, 'RoundMemberBilled'>;
type Returned = RecordedOfType<RoundEvent, 'RoundEmptiesReturned'>;
type Moved = RecordedOfType<RoundEvent, 'BasketMoved'>;

const noDeposits = { billed: 0, beyond: 0, unitDeposits: [], hasUnbilledEmpties: false, hasReturnsByDeposit: false };

function updateDeposits(
  { data: { roundId, enterpriseId }, sequence }: Billed | Returned | Moved,
  { deposits }: RoundTables,
  change: (earlier: DepositsDocument) => Partial<DepositsDocument>,
): void {
  const earlier = deposits.get([roundId, enterpriseId]) ?? { roundId, enterpriseId, since: sequence, ...noDeposits };
  deposits.put([roundId, enterpriseId], { ...earlier, ...change(earlier) });
}

export function addBilledDeposits(event: Billed, tables: RoundTables): void {
  const lines = event.data.memberInvoice.lines.filter(({ kind }) => kind === 'DEPOSIT' || kind === 'EMPTIES');
  if (lines.length === 0) return;
  const paidDeposits = lines.filter(({ kind }) => kind === 'DEPOSIT').flatMap(({ unitPrice }) => unitPrice ?? []);
  updateDeposits(event, tables, ({ billed, unitDeposits }) => ({
    billed: billed + sumMinor(lines),
    unitDeposits: union(unitDeposits, paidDeposits),
    hasUnbilledEmpties: false,
  }));
}

/** Notes returned empties. The round then waits for an officer, who has to bill them. */
export function noteEmpties(event: Returned, tables: RoundTables): void {
  const { roundId, byDeposit, beyondDeposits } = event.data;
  tables.rounds.update(roundId, { work: 'WAITS' });
  updateDeposits(event, tables, ({ beyond, hasReturnsByDeposit }) => ({
    beyond: beyondDeposits?.minor ?? beyond,
    hasUnbilledEmpties: true,
    hasReturnsByDeposit: hasReturnsByDeposit || byDeposit !== undefined,
  }));
}

/** Moves returned empties with a basket that was entered for the wrong member. `billed` changes at the next billing. */
export function moveDeposits(event: Moved, tables: RoundTables): void {
  const { roundId, fromEnterpriseId, empties = [] } = event.data;
  const moved = tables.deposits.get([roundId, fromEnterpriseId]);
  if (!moved || empties.length === 0) return;
  tables.deposits.put([roundId, fromEnterpriseId], { ...moved, beyond: 0, hasUnbilledEmpties: true });
  updateDeposits(event, tables, ({ beyond, hasReturnsByDeposit }) => ({
    beyond: beyond + moved.beyond,
    hasUnbilledEmpties: true,
    hasReturnsByDeposit: hasReturnsByDeposit || moved.hasReturnsByDeposit,
  }));
}
