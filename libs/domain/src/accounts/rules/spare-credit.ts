import { clamp, sumBy } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Item, OpenAccount } from '../state/account';
import { freeCredit, reservedCredit } from '../state/balances';

/**
 * The open part of a credit, unless a refund has reserved it. A refund reserves an amount of all credits together.
 * @param correction what freed the credit. A refund that lacked credit before it was not meant to pay this one out.
 * @param claimed what other credits are about to pay, which is then no longer there for the refund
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
    return id !== creditId && !other.bound && other.payer?.id === payer?.id ? Math.min(minor, other.open) : 0;
  });
  const lackedBefore = payer ? 0 : Math.min(correction?.lackingCredit ?? 0, reservedCredit(account));
  return clamp(freeCredit(account, payer) + lackedBefore - claimedOfOthers, 0, open);
}
