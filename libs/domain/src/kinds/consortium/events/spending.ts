// Events that count spending against a consortium's budget and limits.
import { defineEvent, described, moneySchema, optional } from '@jointly/kernel';
import { amountSchema, idSchema, instantSchema, oneOfSchema } from '../../../framework/schemas';

export const spendingFields = {
  on: described(idSchema, 'The joint action, the production run or the own expense that the money is for.'),
  stage: described(
    oneOfSchema(['ORDERED', 'ADVANCED', 'BILLED', 'ACQUIRED']),
    'ORDERED gives the whole value of an order or a waiting entry. The others add to what was paid ahead, or billed. ACQUIRED is the bill for an asset itself.',
  ),
  aboveLimit: optional(amountSchema, 'The part of an own expense that is above the officers’ limit.'),
};

export const SpendingNoted = defineEvent(
  'SpendingNoted',
  'Spending in the consortium’s book was counted for its budget.',
  {
    consortiumId: idSchema,
    ...spendingFields,
    amount: moneySchema,
    causeId: described(idSchema, 'The event that ordered, billed or paid it.'),
  },
);

export const BudgetEnded = defineEvent('BudgetEnded', 'The time of a budget ended. What was left can’t be spent.', {
  consortiumId: idSchema,
});

export const ExcessNoted = defineEvent(
  'ExcessNoted',
  'Two officers recorded an expense above their limit. The excess goes onto the next agenda.',
  { consortiumId: idSchema, itemId: idSchema, amount: amountSchema, spentAt: instantSchema },
);

export const ExcessWithdrawn = defineEvent('ExcessWithdrawn', 'An expense above the officers’ limit was reversed.', {
  consortiumId: idSchema,
  itemId: idSchema,
});
