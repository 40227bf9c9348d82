// The association's own part in a purchase: what it bears, the tax that it owes, and its fee.
import { money, negateMoney, type Money } from '@jointly/kernel';
import type { Action } from '../events';
import { postTransfer } from './postings';
import type { Reaction } from '../../framework/process-manager';

interface OwnShare {
  /** The cost that the association bears itself, and does not charge to members. */
  readonly borne: Money;
  /** The part of `borne` that the reserve covers. The rest is a loss. */
  readonly fromReserve?: Money | undefined;
  /** The part of that loss which is for leftovers. A sale from the shelf takes it back. */
  readonly leftovers?: Money | undefined;
  /** What is added to the deposits that suppliers owe for empties. */
  readonly deposits?: Money | undefined;
  /** The deposits that had been given up, and came back. */
  readonly regained?: Money | undefined;
  readonly tax?: Money | undefined;
  readonly fee?: Money | undefined;
}

/**
 * Builds the commands that book the association's own share as transfers between ledger accounts. The ledger account
 * `action` has the costs of the joint action that were not charged to members yet.
 * @param id the id of the decision that the transfers follow from. The id of each transfer begins with it.
 */
export function postOwnShare(action: Action, id: string, share: OwnShare): Reaction[] {
  const { borne, fromReserve, leftovers, deposits, regained, tax, fee } = share;
  const otherLoss = money(borne.minor - (fromReserve?.minor ?? 0) - (leftovers?.minor ?? 0), borne.currency);
  // A transfer credits the ledger account `against` and debits the ledger account `to`.
  const transfer = (idSuffix: string, amount: Money | undefined, against: string, to: string): Reaction[] =>
    amount ? postTransfer({ itemId: `${id}_${idSuffix}`, action, amount, against, to }) : [];
  return [
    ...transfer('excess', fromReserve, 'action', 'reserve'),
    ...transfer('loss', otherLoss, 'action', 'loss'),
    ...transfer('shelf', leftovers, 'action', 'loss'),
    ...transfer('deposits', deposits, 'action', 'empties'),
    ...transfer('regained', regained && negateMoney(regained), 'empties', 'loss'),
    ...transfer('tax', tax, 'tax', 'action'),
    ...transfer('fee', fee, 'reserve', 'action'),
  ];
}
