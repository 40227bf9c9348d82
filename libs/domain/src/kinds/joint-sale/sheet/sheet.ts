// A weighing sheet has the weights of many members, and the costs of their shipment. It forms one lot of each grade.
import { Type } from '@sinclair/typebox';
import { described, named, optional, quantitySchema } from '@jointly/kernel';
import type { HasChanges } from '../../../framework/proposed-changes';
import {
  idSchema,
  listSchema,
  memberIdSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import { gradeSchema, lotResultFields, saleCostFields, saleDeliveryFields } from '../events';
import type { Sale } from '../state';

/** So many rows fit in one append with their lots and costs. */
const mostSheetRows = 300;

const rowSchema = named(
  'SheetDelivery',
  'What one member brought of one grade.',
  objectSchema({
    enterpriseId: memberIdSchema,
    ...saleDeliveryFields,
    quantity: described(quantitySchema, 'The weight. 0 states that the member brought nothing.'),
    weighedAt: optional(saleDeliveryFields.weighedAt, 'When it was brought. Absent for the time of the sheet.'),
  }),
);

const costSchema = named(
  'SheetCost',
  'A cost of selling, which members share by weight.',
  objectSchema({
    what: saleCostFields.what,
    amount: described(saleCostFields.amount, 'The total amount.'),
    supplierId: optional(idSchema, 'Who is owed it. Absent for a commission of the association or the consortium.'),
  }),
);

export const sheetFields = {
  weighedAt: described(saleDeliveryFields.weighedAt, 'When the goods were brought. Promises are judged by this time.'),
  deliveries: described(nonEmptyListSchema(rowSchema, mostSheetRows), 'One row for each member and grade.'),
  costs: optional(listSchema(costSchema, 10), 'The costs that are not recorded yet.'),
  reference: optional(nameSchema, 'The number of the waybill. Absent to number the lots.'),
  isLast: optional(
    Type.Boolean(),
    'Whether it closes deliveries. By default it does, unless the sale has several lots.',
  ),
};
export type Sheet = FieldValues<typeof sheetFields>;

const gradeResultSchema = named(
  'GradeResult',
  'The buyer’s result for the lot of one grade.',
  objectSchema({
    grade: gradeSchema,
    ...lotResultFields,
    accepted: described(quantitySchema, 'The accepted quantity.'),
  }),
);

export const buyerResultField = {
  buyerResult: optional(
    named(
      'BuyerResult',
      'What the buyer accepted of the goods on a weighing sheet.',
      objectSchema({
        lots: described(nonEmptyListSchema(gradeResultSchema, 20), 'The results, at most one for each grade.'),
        evidence: described(evidenceSchema, 'The buyer’s document.'),
      }),
    ),
    'For the approval of `recordSaleDeliveries`: what the buyer accepted. Absent to record that later.',
  ),
};
export type BuyerResult = NonNullable<FieldValues<typeof buyerResultField>['buyerResult']>;

/** The rows with goods, each with its time. */
export const listBrought = ({ deliveries, weighedAt }: Sheet) =>
  deliveries.filter(({ quantity }) => Number(quantity.value) > 0).map((row) => ({ weighedAt, ...row }));

export const isLastSheet = ({ knownBuyer }: Sale, { isLast }: Sheet): boolean => isLast ?? !knownBuyer?.hasSeveralLots;

export const findWaitingSheet = (sale: Sale) =>
  Object.values((sale as HasChanges).changes ?? {}).find(({ command }) => command === 'RecordSaleDeliveries');
