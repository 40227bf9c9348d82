// An officer can empty a member's basket, and another person has to confirm that. This file describes the consequences
// for that person, as codes that the pages translate.
import { money, type EnterpriseId } from '@jointly/kernel';
import type { Values } from '../../../framework/changes';
import { isInOrder, type Round } from '../state';

/**
 * Finds who pays the member's part of the freight once its basket is emptied. The first billing fixes each member's
 * part. Before it, the other members share the freight. After it, the association bears this member's part.
 */
function findFreightBearer({ billing, baskets, order }: Round, member: EnterpriseId) {
  if (!order?.freight.minor) return undefined;
  if (billing && billing.weights.length > 0) {
    const hasPart = billing.weights.some(({ enterpriseId, weight }) => enterpriseId === member && weight !== '0');
    return hasPart ? 'PART_BORNE_BY_ASSOCIATION' : 'SHARED_BY_OTHERS';
  }
  const hasOthers = baskets.some((basket, id) => id !== member && isInOrder(basket));
  return hasOthers ? 'SHARED_BY_OTHERS' : 'BORNE_BY_ASSOCIATION';
}

/**
 * Describes the consequences. Before the order, the member just orders nothing. After it, the goods stay ordered as
 * leftovers.
 */
export function describeEmptiedBasket(round: Round, member: EnterpriseId): Values {
  if (!round.order) return { command: 'ORDERS_NOTHING' };
  return {
    command: 'NEVER_ORDERED',
    billOfMember: 'NOT_BILLED',
    leftovers: 'STAY_ORDERED',
    leftoverValue: money(round.baskets.get(member)?.goods ?? 0, round.currency),
    freightOfOrder: findFreightBearer(round, member),
  };
}
