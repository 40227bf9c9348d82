// Says how much of a credit on an account, such as a payment, may still settle bills. A refund that waits for approval
// reserves an amount of all credits together. If credits of 60 and 40 are open and a refund of 70 waits, only 30 of
// either are spare. A credit's `open` is the part that settles nothing yet.
import { clamp, sumBy } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Item, OpenAccount } from '../state/account';
import { freeCredit, reservedCredit } from '../state/balances';

/**
 * Returns the open part of a credit, as far as no refund has reserved it. What another `payer` paid for the party is
 * counted apart from the party's own money.
 * @param correction the item that freed the credit. If refunds already lacked credit before it, they were not meant to
 * pay this one out, and reserve that much less.
 * @param claimed what each credit is about to settle, by its id. That is then no longer there for the refund.
 */
export function spareAmount(
  account: OpenAccount,
  creditId: string,
  correction?: Item,
  claimed: ReadonlyMap<string, number> = new Map(),
): number {
  const { kind, bound, payer, open } = getOrThrow(account.items, creditId);
  // A write-off and an advance (`bound`) are no free credit, so no refund can reserve them.
  if (kind === 'WRITE_OFF' || bound) return open;
  const claimedOfOthers = sumBy([...claimed], ([id, minor]) => {
    const other = getOrThrow(account.items, id);
    const isFreeCreditOfSamePayer = !other.bound && other.payer?.id === payer?.id;
    return id !== creditId && isFreeCreditOfSamePayer ? Math.min(minor, other.open) : 0;
  });
  const lackedBefore = payer ? 0 : Math.min(correction?.lackingCredit ?? 0, reservedCredit(account));
  return clamp(freeCredit(account, payer) + lackedBefore - claimedOfOthers, 0, open);
}
