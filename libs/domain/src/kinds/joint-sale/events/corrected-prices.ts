// Events that follow from a corrected contract, or from a corrected share of advances.
import { defineEvent, moneySchema, optional } from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { idSchema, instantSchema } from '../../../framework/schemas';
import { memberInvoiceSchema } from '../../../invoices/content';
import { saleIdField, saleMemberFields } from './terms';

export const SaleLotBilledAgain = defineEvent(
  'SaleLotBilledAgain',
  'A lot was billed by a corrected contract or rate of tax, or its bill was taken back from the wrong buyer. Its result stays.',
  {
    ...saleIdField,
    lotId: idSchema,
    buyerId: idSchema,
    /** The total that this buyer owes for the lot, without tax. */
    amount: moneySchema,
    /** The change of that total. */
    difference: moneySchema,
    memberInvoice: optional(memberInvoiceSchema, 'The buyer’s invoice or credit note. Its tax is charged too.'),
    chargeId: idSchema,
    dueAt: instantSchema,
    ...tradeDayField,
  },
);

export const SaleAdvanceCorrected = defineEvent(
  'SaleAdvanceCorrected',
  'The advance for a delivery was calculated again, because the price or the share of advances was corrected.',
  {
    ...saleMemberFields,
    deliveryId: idSchema,
    advance: moneySchema,
    /** The change of the advance. */
    amount: moneySchema,
    creditId: idSchema,
    ...tradeDayField,
    /** The earlier credit that a negative amount is taken off, unless it was paid out. */
    undoes: optional(idSchema),
  },
);
