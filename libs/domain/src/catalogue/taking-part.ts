// Says what a firm has to do with a joint action of any kind. The kind is recognised by a field of its state: a
// purchase has `demands`, an order round `baskets`, a sale `promises`, and a shared asset `bookings`.
import type { EnterpriseId, PersonId } from '@jointly/kernel';
import type { Purchase } from '../kinds/bulk-purchase/state/purchase';
import type { Campaign } from '../kinds/campaign/state';
import type { Sale } from '../kinds/joint-sale/state';
import type { Round } from '../kinds/order-round/state';
import type { Asset } from '../kinds/shared-asset/state/asset';

export type AnyAction = Purchase | Round | Sale | Asset | Campaign;

/** Whether the firm takes part. Also true if the state can't tell: a campaign's pledges are in another stream. */
export function mayTakePart(action: AnyAction | undefined, firm: EnterpriseId): boolean {
  if (!action) return true;
  if ('demands' in action) return action.demands.has(firm) || action.commitments.has(firm);
  if ('baskets' in action) return action.baskets.has(firm) || action.handOuts.has(firm);
  if ('promises' in action) return action.promises.has(firm) || action.credits.has(firm);
  if (!('bookings' in action)) return true;
  return (
    action.owner.enterpriseId === firm ||
    action.shares.has(firm) ||
    action.bookings.some(({ enterpriseId }) => enterpriseId === firm) ||
    action.runs.some(({ participants }) => participants.has(firm))
  );
}

/** Whether there are several people, and each has acted as the firm's delegate in this joint action. */
export function haveAllActedFor(action: AnyAction | undefined, firm: EnterpriseId, people: readonly PersonId[]) {
  const delegates = action && 'delegates' in action ? action.delegates.get(firm) : undefined;
  return people.length > 1 && people.every((person) => delegates?.has(person));
}
