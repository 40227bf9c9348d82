// A week without an order still has goods from the shelf, and empties.
import { accept } from '@jointly/kernel';
import { coordinatorsOnly } from '../../../authority';
import { basketsAreBinding } from '../commands/order';
import { isNotOrdered, roundCommand } from '../commands/round-command';

export const SkipRoundOrder = roundCommand({
  type: 'SkipRoundOrder',
  description:
    'A coordinator lets a round go on without an order, after its deadline. Baskets get nothing, and members can be billed for goods from the shelf and return empties. One person is enough: nobody owes more because of it.',
  allowed: coordinatorsOnly,
  rules: [isNotOrdered, basketsAreBinding],
  decide: ({ data }) => accept({ type: 'RoundOrderSkipped', data }),
});
