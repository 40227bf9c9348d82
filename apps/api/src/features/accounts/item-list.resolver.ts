// The API’s list of account items, and what a member owes.
import { ArgsType, Field } from '@nestjs/graphql';
import { described, moneySchema, type Instant } from '@jointly/kernel';
import {
  defineDocument,
  itemKindSchema,
  itemShape,
  itemSideSchema,
  itemStatusSchema,
  type ItemDocument,
} from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { DateTimeField, enumOf, enumType, IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { SortedPageArgs } from '../../core/queries/arguments.graphql';
import { fieldOf, queryField } from '../../core/queries/fields';
import { Enterprise } from '../parties/association.resolver';
import { accountItems, itemOrders, owedBy } from './item-list';

const Order = enumType('AccountItemOrder', 'An order of account items.', itemOrders);

@ArgsType()
class ItemsArgs extends SortedPageArgs {
  @IdField('Only those of this enterprise or supplier.', { optional: true })
  partyId?: string | null;

  @IdField('Only those in these books, by the id of a registered consortium, or "association" for its own.', {
    optional: true,
  })
  book?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description: 'True for items with an open amount only, false for settled items only.',
  })
  open?: boolean | null;

  @Field(() => Boolean, { nullable: true, description: 'True for overdue items only.' })
  overdue?: boolean | null;

  @Field(() => enumOf(itemStatusSchema), {
    nullable: true,
    description: 'Only those with this status, such as what waits for a second person.',
  })
  status?: ItemDocument['status'] | null;

  @Field(() => enumOf(itemSideSchema), { nullable: true, description: 'Only those to which this side is entitled.' })
  inFavourOf?: ItemDocument['inFavourOf'] | null;

  @Field(() => [enumOf(itemKindSchema)], { nullable: true, description: 'Only those of these kinds.' })
  kinds?: ItemDocument['kind'][] | null;

  @IdField('Only those for this joint action.', { optional: true })
  actionId?: string | null;

  @DateTimeField('Only those with an accounting date from then on.', { optional: true })
  periodStartsAt?: Instant | null;

  @DateTimeField('Only those with an accounting date before then.', { optional: true })
  periodEndsAt?: Instant | null;

  @Field(() => Order, { nullable: true, description: 'The order. Absent for the earliest recorded first.' })
  orderBy?: keyof typeof itemOrders | null;
}

const owedShape = defineDocument('Owed', 'What a member owes to the association’s own book.', {
  open: described(moneySchema, 'The open amounts of all its bills. Its credit is not deducted.'),
  overdue: described(moneySchema, 'The part that is overdue and not disputed.'),
});

export const itemListResolvers = [
  queryField('accountItems', accountItems, {
    type: connectionType(objectType(itemShape), 'AccountItem'),
    args: ItemsArgs,
    description: 'The account items: debts, payments, write-offs and reversals, the earliest first.',
  }),
  fieldOf(Enterprise, 'owed', owedBy, {
    type: objectType(owedShape),
    nullable: true,
    description: 'What it owes now. Only for coordinators, treasurers and its delegates.',
  }),
];
