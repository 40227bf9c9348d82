// The event that moves an item to another accounting date, after the day of a delivery, weighing or use was corrected.
// The move also changes what was open on past days; `years/past-settlements.ts` recalculates that.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, moneySchema, optional } from '@jointly/kernel';
import { idSchema, instantSchema, listSchema, objectSchema, oneOfSchema } from '../../framework/schemas';
import { actionSchema, entryLineSchema, ofAccount } from './schemas';

/** Which items move from a wrong day to the right one. */
export const dayMovesSchema = Type.Array(
  objectSchema({
    sourceId: described(idSchema, 'What posted the items. Their ids begin with this one, or are derived from it.'),
    partyId: optional(idSchema, 'The party that has the items, if there is only one.'),
    from: instantSchema,
    to: instantSchema,
  }),
);

export const earnedField = {
  earnedAt: optional(
    instantSchema,
    'The last day of a campaign. If the accounting date is later, transfers move the change of income to this day.',
  ),
};

export const mostRevisedItems = 100;

export const revisedItemsField = {
  revisedItems: optional(
    listSchema(objectSchema({ itemId: idSchema, minor: Type.Integer() }), mostRevisedItems),
    'Items that are or were matched with each other. From the changed date on, only their balance counts as open.',
  ),
};

/** The amount that the moved item added to the open part of `itemId`, and the day on which that counted so far. */
const openChangeSchema = objectSchema({ itemId: idSchema, minor: Type.Integer(), from: instantSchema });

export const ItemRedated = defineEvent(
  'ItemRedated',
  'An item moved to the corrected day of its trade. One such event takes it off the wrong day, and the next puts it on the right one. Its amount, due date and payments stay. For a write-off, the two events move a part of its loss between its own day and another.',
  {
    ...ofAccount,
    itemId: idSchema,
    action: described(actionSchema, 'For a write-off outside of any joint action, the kind is `book`.'),
    step: oneOfSchema(['OFF', 'ON']),
    datedAt: described(instantSchema, 'The accounting date of the lines.'),
    lines: described(listSchema(entryLineSchema, 2), 'A double entry. Those of the two steps cancel each other out.'),
    openChange: optional(openChangeSchema, 'What it opened or took back of an item. That moves with it.'),
    ...revisedItemsField,
    ...earnedField,
    currency: optional(moneySchema.properties.currency, 'The currency of the lines. It is set with `earnedAt`.'),
  },
);
