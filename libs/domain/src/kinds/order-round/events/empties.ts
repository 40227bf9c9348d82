import { Type } from '@sinclair/typebox';
import { defineEvent, described, moneySchema, named, optional } from '@jointly/kernel';
import { unitPriceSchema } from '../../../framework/price';
import { amountSchema, integerBetween, objectSchema, personIdSchema, shareSchema } from '../../../framework/schemas';
import { articleQuantitySchema } from './billing';
import { ofMember } from './ordering';

const emptiesByDepositSchema = named(
  'EmptiesByDeposit',
  'Empties of which only the deposit is known. They may be from any supplier.',
  objectSchema({
    deposit: described(unitPriceSchema, 'The deposit on one of them, without tax.'),
    quantity: described(integerBetween(1, 100_000), 'How many came back now. They are added to earlier returns.'),
  }),
);

export const depositFields = {
  byDeposit: optional(
    emptiesByDepositSchema,
    'Empties of any supplier, by their deposit. To correct their count, name their article from `empties` in `lines`.',
  ),
  depositTaxRate: optional(shareSchema, 'The rate of tax that the member last paid on that deposit.'),
  heldElsewhere: optional(
    moneySchema,
    'The member’s deposits in the other rounds of the book, less its empties. Absent if it never returned any by their deposit.',
  ),
};

export const RoundEmptiesReturned = defineEvent('RoundEmptiesReturned', 'A member returned empties.', {
  ...ofMember,
  lines: Type.Array(articleQuantitySchema),
  isCorrection: optional(Type.Literal(true), 'The earlier count was wrong, and nothing more came back.'),
  ...depositFields,
  beyondDeposits: optional(amountSchema, 'The part of all its empties in this round that exceeds its paid deposits.'),
  recordedById: optional(personIdSchema, 'Who counted them. The event’s actor may be the person who approved that.'),
});
