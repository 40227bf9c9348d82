// The events of a basket that is corrected after the order was placed. The order is then calculated again.
import { defineEvent } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import { basketFields, orderFields } from './ordering';

export const BasketCorrected = defineEvent('BasketCorrected', 'A basket was corrected after the order was placed.', {
  ...basketFields,
  consent: consentSchema,
});

export const RoundOrderCorrected = defineEvent(
  'RoundOrderCorrected',
  'The order of a round followed a corrected basket. These are all its lines.',
  orderFields,
);
