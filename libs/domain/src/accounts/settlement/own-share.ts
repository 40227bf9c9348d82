// The association's own part in a purchase: what it bears, the tax that it owes, and its fee.
import { subtractMoney, type Money } from '@jointly/kernel';
import type { Action } from '../events';
import { postTransfer } from './postings';
import type { Reaction } from '../../framework/process-manager';

interface OwnShare {
  /** The cost that the association bears itself, and does not charge to members. */
  readonly borne: Money;
  /** The part of `borne` that the reserve covers. The rest is a loss. */
  readonly fromReserve?: Money | undefined;
  readonly tax?: Money | undefined;
  readonly fee?: Money | undefined;
}

/** The transfers to reserve, loss and tax. `id` names the decision that they follow from. */
export function postOwnShare(action: Action, id: string, { borne, fromReserve, tax, fee }: OwnShare): Reaction[] {
  // Takes the amount from the account `against` and adds it to the account `to`, debits positive.
  const transfer = (name: string, amount: Money | undefined, against: string, to: string): Reaction[] =>
    amount ? postTransfer({ itemId: `${id}_${name}`, action, amount, against, to }) : [];
  return [
    ...transfer('excess', fromReserve, 'action', 'reserve'),
    ...transfer('loss', fromReserve ? subtractMoney(borne, fromReserve) : borne, 'action', 'loss'),
    ...transfer('tax', tax, 'tax', 'action'),
    ...transfer('fee', fee, 'reserve', 'action'),
  ];
}
