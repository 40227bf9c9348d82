// The filters and orders of the query `jointActions`, which lists purchases, sales and all other joint actions
// together.
import { ID } from '@nestjs/graphql';
import { jointActionKindSchema, type JointActionKind } from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { OnlyBookArg, SortedPageArgs } from '../../core/fields/general.args';
import { enumType } from '../../core/graphql/types/enums';
import { DateTime } from '../../core/graphql/types/scalars';
import { actionStageSchema, type ActionStage } from './kind';

const actionOrders = {
  OPENED: 'By when they were opened.',
  TITLE: 'By title.',
  DUE: 'By when their stage ends.',
};

const ActionOrder = enumType('JointActionOrder', 'An order of joint actions.', actionOrders);

export class JointActionsArgs extends SortedPageArgs {
  @OptionalArg([actionStageSchema], 'Only those at one of these stages.')
  stages?: ActionStage[] | null;

  @OptionalArg(
    [jointActionKindSchema],
    'Only those of these kinds, with their records, as `results.byKind` groups them.',
  )
  actionKinds?: JointActionKind[] | null;

  @OptionalArg(ID, 'Only those of this cluster.')
  clusterId?: string | null;

  @OnlyBookArg()
  book?: string | null;

  @OptionalArg(ID, 'Only the purchases and order rounds whose chosen supplier this is. Only officers can use it.')
  supplierId?: string | null;

  @OptionalArg(DateTime, 'Only those that were opened at this time or later. A record counts by its own day.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only those that were opened before this time. A record counts by its own day.')
  end?: Instant | null;

  @SearchArg('Only those with this in their title, whatever the case and the accents.')
  search?: string | null;

  @OptionalArg(
    [String],
    'Only those of these types, such as "BulkPurchase", or of these kinds, such as "BULK_PURCHASE". A type leaves out the records, whose type is "RecordedAction".',
  )
  types?: string[] | null;

  @OptionalArg(Boolean, 'True to leave out the actions that were recorded afterwards.')
  withoutRecords?: boolean | null;

  @OptionalArg(ActionOrder, 'The order. Absent for the newest first.')
  orderBy?: keyof typeof actionOrders | null;
}
