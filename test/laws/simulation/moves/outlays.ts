// Says which members paid a record's supplier, and how much each of them paid.
import { sum, sumBy, uniq } from 'es-toolkit';
import { calculateRecordTotal, type RecordInput } from '@jointly/domain';
import { money } from '@jointly/kernel';
import type { Dice } from '../dice';
import { members } from '../founding';

/** Scales the payers' amounts, so that they add up to the total. */
export function fitOutlays(statement: RecordInput): RecordInput {
  const { paidBy = [] } = statement;
  const paid = sumBy(paidBy, ({ amount }) => amount.minor);
  if (paid === 0) return statement;
  const total = calculateRecordTotal(statement, 'ETB').minor;
  const others = paidBy.slice(1).map(({ amount }) => Math.floor((amount.minor * total) / paid));
  const amounts = [total - sum(others), ...others];
  return {
    ...statement,
    paidBy: paidBy.map((outlay, index) => ({ ...outlay, amount: money(amounts[index]!, 'ETB') })),
  };
}

/** Names up to three payers, if the record can have any. A payer may have no row, or pay less than its share. */
export function withAnyPayers(statement: RecordInput, dice: Dice): RecordInput {
  const { kind, settlement, grant, partyMemberId } = statement;
  if (kind === 'SALE' || (grant && settlement === 'OUTSIDE')) return statement;
  const candidates = members.filter((id) => id !== partyMemberId);
  const payers = dice.pick([[0, 1], [0], [0], [0, 1, 2]]).map((skipped) => dice.pick(candidates.slice(skipped)));
  const paidBy = uniq(payers).map((enterpriseId) => ({ enterpriseId, amount: money(dice.pick([3, 1, 9]), 'ETB') }));
  return fitOutlays({ ...statement, paidBy });
}
