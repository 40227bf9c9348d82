// Keeps the costs of a consortium's joint action within what its officers may spend.
import { money } from '@jointly/kernel';
import type { AssociationLookups } from '../authority';
import { spendingRefusal } from '../book-owner/spending';
import { requireExisting } from '../framework/existing';

/** All costs of a joint action before and after a command, in minor units. */
interface Costs {
  readonly actionId: string;
  readonly before: number;
  readonly after: number;
}

/**
 * Refuses a command that raises the costs to more than the officers may spend. A command that lowers the costs is
 * always accepted, even if they stay above the limit.
 */
export function higherCostsRefusal(known: AssociationLookups, { actionId, before, after }: Costs) {
  const { currency } = requireExisting(known.association.state);
  return after > before ? spendingRefusal(known, { on: actionId, total: money(after, currency) }) : undefined;
}
