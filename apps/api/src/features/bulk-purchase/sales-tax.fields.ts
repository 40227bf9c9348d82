// The field `salesTax` of a purchase. It tells a member whether tax comes on top of the maximum price that it names.
import { Type } from '@sinclair/typebox';
import { bulkPurchaseShape } from '@jointly/read-models';
import type { Identified } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadPurchaseTax } from '../../core/queries/states';

const findSalesTax = defineQuery({
  waitsFor: [],
  answer: (_viewer, { id }: Identified, models) => loadPurchaseTax(id, models),
});

export const salesTax = defineField(bulkPurchaseShape, 'salesTax', {
  description:
    'The association’s rate, if it adds tax on top of members’ maximum prices here. Otherwise null. Terms with a `taxRate` fix it, or else the first bill does.',
  type: Type.String({ title: 'Decimal' }),
  nullable: true,
  cost: 20,
  resolve: ({ id }: Identified, { ask }) => ask(findSalesTax, { id }),
});
