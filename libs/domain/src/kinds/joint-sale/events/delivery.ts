// Events about what members hand over, and about the lots that go to the buyer.
import { Type } from '@sinclair/typebox';
import { defineEvent, moneySchema, optional, quantitySchema, described, enumSchema } from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import { exchangeSchema } from '../../../parts/exchange';
import {
  amountSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  personIdSchema,
  plotSchema,
  objectSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { memberInvoiceSchema } from '../../../invoices/content';
import { gradeSchema, saleMemberFields, saleIdField } from './terms';
import { movedDaysField } from '../../../accounts/settlement/moved-days';

/** The fields of a weighing, in the command, the event and the member's part. */
export const saleDeliveryFields = {
  grade: gradeSchema,
  quantity: described(quantitySchema, 'The weight.'),
  weighedAt: described(instantSchema, 'The time of weighing.'),
  plots: optional(listSchema(plotSchema, 50), 'The plots where it grew, by their codes in the group’s own register.'),
};

export const SaleDelivered = defineEvent(
  'SaleDelivered',
  'A member’s delivery was weighed and graded, and the member or another person confirmed it.',
  {
    ...saleMemberFields,
    deliveryId: idSchema,
    ...saleDeliveryFields,
    /** An earlier delivery that this one replaces. */
    corrects: optional(idSchema),
    /** A delivery that was recorded for the wrong member. This one takes its place in a lot, and the next event removes it. */
    movedFrom: optional(idSchema),
    /** The advance for it. Negative if a correction takes back a part. */
    amount: moneySchema,
    creditId: idSchema,
    ...tradeDayField,
    ...movedDaysField,
    /** The earlier credit that a negative amount is taken off, unless it was paid out. */
    undoes: optional(idSchema),
    consent: consentSchema,
  },
);

export const SaleHandOverEnded = defineEvent(
  'SaleHandOverEnded',
  'The deadline for handing over passed. What was promised and not handed over counts as broken.',
  saleIdField,
);

export const SalePromiseExcused = defineEvent(
  'SalePromiseExcused',
  'Two people who do not act for the member excused what it could not hand over, or withdrew such an excuse.',
  {
    ...saleMemberFields,
    isExcused: Type.Boolean(),
    cause: enumSchema('HarvestLoss', 'Why a harvest was lost.', {
      WEATHER: 'Drought, flood or storm.',
      DISEASE: 'Pests, or a plant or animal disease.',
      ILLNESS: 'Illness or death in the family.',
      VIOLENCE: 'Theft, fire or war.',
    }),
    consent: consentSchema,
  },
);

const lotDelivery = objectSchema({ deliveryId: idSchema, quantity: quantitySchema });

export const SaleLotSent = defineEvent(
  'SaleLotSent',
  'Deliveries of one grade were sent to the buyer as a lot. This replaces the lot’s earlier contents; an empty lot is dissolved.',
  {
    ...saleIdField,
    lotId: idSchema,
    reference: nameSchema,
    /** The latest weight of each delivery. */
    deliveries: listSchema(lotDelivery, 500),
    sentBy: optional(personIdSchema, 'The person who entered its weighing sheet. The actor has confirmed that sheet.'),
  },
);

export const SaleWaybillCorrected = defineEvent(
  'SaleWaybillCorrected',
  'The waybill number of a lot was corrected after the buyer had judged the lot.',
  { ...saleIdField, lotId: idSchema, reference: nameSchema },
);

/** The buyer's result for a lot. */
export const lotResultFields = {
  accepted: optional(quantitySchema, 'The accepted quantity. Absent to withdraw the recorded result.'),
  deduction: optional(amountSchema, 'The deduction from the price for quality, in the buyer’s currency.'),
  exchange: optional(
    exchangeSchema,
    'The rate at which the buyer pays in another currency. Without one, that of its contract applies.',
  ),
};

export type LotResult = FieldValues<typeof lotResultFields>;

export const SaleLotJudged = defineEvent(
  'SaleLotJudged',
  'The buyer’s result for a lot was recorded: all, some or nothing of it was accepted. This replaces an earlier result.',
  {
    ...saleIdField,
    lotId: idSchema,
    buyerId: idSchema,
    ...lotResultFields,
    /** The total that the buyer owes for the lot, without tax. */
    amount: moneySchema,
    /** The change of that total. */
    difference: moneySchema,
    memberInvoice: optional(memberInvoiceSchema, 'The buyer’s invoice or credit note. Its tax is charged too.'),
    chargeId: idSchema,
    dueAt: instantSchema,
    ...tradeDayField,
    evidence: evidenceAbout('buyerId'),
  },
);
