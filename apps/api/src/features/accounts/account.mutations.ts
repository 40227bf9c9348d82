import { EnterTransfer, newItemId, ReverseItem, WriteOff } from '@jointly/domain';
import { itemShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { objectType } from '../../core/graphql/output';
import type { PayloadField } from '../../core/graphql/payload';
import { changedItems } from './account.queries';
import { EnterPayments } from './enter-payments';

const items: PayloadField = {
  field: 'items',
  type: () => objectType(itemShape),
  many: 'The new item, and all items of the account whose open amounts changed.',
  read: ({ command: changedBy }, ask) => ask(changedItems, { changedBy }),
};

const returns = [items];
/** The payload returns the id of the new item as `itemId`. */
const creates = ['itemId', newItemId] as const;

/** Each of these needs two people: one enters it, and another decides on it. */
export const accountMutations = [
  EnterPayments,
  mutation(EnterTransfer, { returns, creates }),
  mutation(WriteOff, { returns, creates }),
  mutation(ReverseItem, { returns, creates }),
];
