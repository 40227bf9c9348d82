// The event by which the terms of a sale are corrected.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, named, optional } from '@jointly/kernel';
import { objectSchema, shareSchema } from '../../../framework/schemas';
import { itemSchema } from '../../../parts/item';
import {
  advanceSource,
  countedWeight,
  gradeSchema,
  overpaidAdvance,
  promisesDueAt,
  rejectBearer,
  saleIdField,
  saleTermsSchema,
} from './terms';

const { target, priceAlone, advance, taxNote } = saleTermsSchema.properties;

const correctedGradeSchema = named(
  'CorrectedGrade',
  'A class of quality in the corrected terms of a sale.',
  objectSchema({
    name: described(gradeSchema, 'What it is called from now on.'),
    formerName: optional(gradeSchema, 'What it was called so far. Absent for a new grade.'),
  }),
);

export const correctedTermsFields = {
  target: described(target, 'The target quantity. Its unit becomes that of the goods.'),
  unitDecimals: itemSchema.properties.unitDecimals,
  grades: described(
    Type.Array(correctedGradeSchema, { minItems: 1, maxItems: 20 }),
    'All grades. One that is left out is removed.',
  ),
  priceAlone,
  advance,
  correctsAdvances: optional(Type.Boolean(), 'Set if a new `advance` also applies to the deliveries so far.'),
  taxRate: optional(
    shareSchema,
    'The tax that is added to the buyer’s prices, also for the lots so far. Absent to keep it.',
  ),
  taxNote,
  advancesFrom: optional(advanceSource, 'Who pays until the buyer has paid. Absent to keep it.'),
  overpaid: optional(overpaidAdvance, 'What happens to an advance above the final amount. Absent to keep it.'),
  rejectsBorneBy: optional(rejectBearer, 'Who bears what the buyer does not accept. Absent to keep it.'),
  countedWeight: optional(countedWeight, 'Which of two weighings applies. Absent to keep it.'),
  promisesDueAt: optional(promisesDueAt, 'A new deadline for promises, in a sale to a known buyer. Absent to keep it.'),
};

export const SaleTermsCorrected = defineEvent(
  'SaleTermsCorrected',
  'The terms of a sale were corrected. A renamed grade keeps its promises, prices and deliveries.',
  { ...saleIdField, ...correctedTermsFields },
);
