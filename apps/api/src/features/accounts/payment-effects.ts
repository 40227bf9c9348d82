// Describes what a member's payment will do to the member's account, for the people who enter and approve it. For
// example, a payment of 100.00 settles two bills of 40.00, and leaves a credit of 20.00.
import { Type } from '@sinclair/typebox';
import {
  accountStream,
  associationStream,
  idSchema,
  PaymentTrial,
  type AccountState,
  type ActiveAssociation,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema } from '@jointly/kernel';
import { defineDocument, type ItemDocument } from '@jointly/read-models';

export const paymentEffectShape = defineDocument(
  'PaymentEffect',
  'What a member’s payment does once it is approved, together with the waiting payments.',
  {
    itemIds: described(
      Type.Array(idSchema),
      'The bills that it settles, wholly or in part, if the viewer may see them.',
    ),
    itemCount: described(Type.Integer(), 'How many bills it settles, with those that the viewer may not see.'),
    recovered: described(moneySchema, 'By how much the amounts that are written off fall.'),
    credit: described(moneySchema, 'By how much the member’s credit rises.'),
    freed: described(
      moneySchema,
      'The part of `credit` that is other money, such as proceeds, which had settled these bills after the payment’s day.',
    ),
  },
);

/**
 * Loads a copy of a party's account, on which payments can be tried. Undefined if it has no account in the book yet.
 */
export async function loadTrial({ bookId, partyId }: Pick<ItemDocument, 'bookId' | 'partyId'>, models: ReadModels) {
  const { state } = await models.load<AccountState>(accountStream(models.association, partyId, bookId ?? undefined));
  const association = await models.load<ActiveAssociation>(associationStream(models.association));
  return state.status === 'OPEN' ? new PaymentTrial(state, association.state, models.clock.now()) : undefined;
}
