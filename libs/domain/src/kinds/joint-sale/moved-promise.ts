// What changes if a promise was entered for the wrong member, and is moved to the right one.
import type { EnterpriseId } from '@jointly/kernel';
import type { Values } from '../../framework/changes';
import type { MovedBetween } from '../../joint-action/moving';
import { advanceFor } from './advances';
import { isComplete } from './phase';
import { isReleased } from './rules';
import { hasSomethingToShare } from './sharing';
import { creditedTo, type Delivery, type Sale } from './state';

export const listMemberDeliveries = ({ deliveries }: Sale, member: EnterpriseId): [string, Delivery][] => [
  ...deliveries.filter(({ enterpriseId }) => enterpriseId === member),
];

/** Whether a moved deadline affects the member, or a weighing sheet has its final weight. */
export const hasStanding = ({ dateStandings, weighedIds }: Sale, member: EnterpriseId): boolean =>
  Boolean(dateStandings?.has(member) || weighedIds?.has(member));

/** A moved deadline and a final weight bind the right member as they bound the wrong one. An excuse does not move. */
export function withMovedStanding(sale: Sale, from: EnterpriseId | undefined, to: EnterpriseId): Sale {
  if (!from) return sale;
  const { dateStandings, weighedIds } = sale;
  return {
    ...sale,
    ...(dateStandings?.has(from) && {
      dateStandings: dateStandings.delete(to).mapKeys((id) => (id === from ? to : id)),
    }),
    ...(weighedIds?.has(from) && { weighedIds: weighedIds.delete(from).add(to) }),
  };
}

/**
 * Whether the move also shares the proceeds again. It does only after a final sharing. An officer shares them later
 * instead if other changes wait to be shared, or a bill of the buyer is open again. The same holds if the wrong member
 * was released from its promise, since the right member may need an excuse first.
 */
export const isSharedAgain = (sale: Sale, { fromEnterpriseId }: MovedBetween): boolean =>
  sale.shared?.isFinal === true &&
  isComplete(sale) &&
  !hasSomethingToShare(sale) &&
  !isReleased(sale, fromEnterpriseId);

/** Shows the person who confirms the move what passes to the right member. */
export function describeMovedPromise(move: MovedBetween, sale: Sale): Values {
  const deliveries = listMemberDeliveries(sale, move.fromEnterpriseId).map(([, delivery]) => {
    const { grade, quantity, weighedAt } = delivery;
    return { grade, quantity, weighedAt, advance: advanceFor(sale, delivery) };
  });
  const sharing = isSharedAgain(sale, move) && { movedProceeds: creditedTo(sale, move.fromEnterpriseId).inAll };
  return { promised: sale.promises.get(move.fromEnterpriseId), deliveries, ...sharing };
}
