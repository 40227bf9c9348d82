// Events about a new last day for deliveries, and members' answers to it.
import { Type } from '@sinclair/typebox';
import { defineEvent, described } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import { enterpriseIdSchema, instantSchema, listSchema } from '../../../framework/schemas';
import { saleIdField, saleMemberFields } from './terms';

export const SaleDateMoved = defineEvent('SaleDateMoved', 'The deadline for handing over was moved.', {
  ...saleIdField,
  deliveryDueAt: instantSchema,
  /** The members that may withdraw what they still have to deliver. An earlier deadline binds them only once they agree. */
  askedIds: listSchema(enterpriseIdSchema, 500),
});

export const dateAnswerFields = {
  keepsPromise: described(
    Type.Boolean(),
    'True to deliver by the new deadline. False withdraws the rest of the promise.',
  ),
};

export const SaleDateAnswered = defineEvent(
  'SaleDateAnswered',
  'A member agreed to the new deadline for handing over, or withdrew the rest of its promise.',
  { ...saleMemberFields, ...dateAnswerFields, consent: consentSchema },
);
