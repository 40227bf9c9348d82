// The events of a dispute, from its opening to the decision.
import { Type } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  optional,
  personal,
  described,
  enumSchema,
  type EventOf,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { actionSchema } from '../accounts/events';
import { evidenceAbout } from '../parts/evidence';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  optionalFlag,
  positiveIntegerSchema,
  personIdSchema,
  reasonSchema,
} from '../framework/schemas';

export const disputeSideSchema = enumSchema('DisputeSide', 'Who opened a dispute.', {
  MEMBER: 'The member, about what it owes, is owed, or is said not to have kept.',
  ASSOCIATION: 'The association, about what it owes the member.',
});

export const disputeReasonSchema = enumSchema('DisputeReason', 'Why something is disputed.', {
  WRONG_FIGURE: 'It was measured, counted or calculated wrong.',
  NOT_AS_AGREED: 'Goods or services did not come, or not as agreed.',
  NOT_AT_FAULT: 'It was outside the member’s control.',
  NOT_OURS: 'It concerns somebody else.',
  OTHER: 'Something else.',
});

const disputeIdFields = {
  disputeId: idSchema,
  enterpriseId: enterpriseIdSchema,
  action: actionSchema,
  lineId: described(idSchema, 'The disputed item: an item of the member’s account, a booking, a run or a sale.'),
};

const evidence = optional(evidenceAbout('enterpriseId'));
/** A statement in a dispute, with a paper that supports it. */
const statementFields = { statement: personal(reasonSchema, 'enterpriseId'), evidence };

export const DisputeOpened = defineEvent(
  'DisputeOpened',
  'An item of a joint action was disputed. Until the dispute is over, only this item waits. It still counts for reliability.',
  {
    ...disputeIdFields,
    side: disputeSideSchema,
    reason: disputeReasonSchema,
    ...statementFields,
    amount: optional(
      moneySchema,
      'The amount of an account item. Above zero, the member owes it. Absent if the dispute is not about an amount.',
    ),
    handledBy: described(listSchema(personIdSchema, 20), 'The people who recorded it. None of them can decide on it.'),
    endsAt: described(instantSchema, 'When the dispute ends if nobody decides on it.'),
  },
);

export const DisputeStatementAdded = defineEvent('DisputeStatementAdded', 'One side added a statement to a dispute.', {
  ...disputeIdFields,
  ...statementFields,
});

export const DisputeWithdrawn = defineEvent(
  'DisputeWithdrawn',
  'The side that opened a dispute withdrew it. The disputed item stays as it was.',
  { ...disputeIdFields, evidence },
);

/** The outcome for what is disputed. Without these fields it stays as it is. */
export const outcomeFields = {
  amount: optional(
    amountSchema,
    'The new amount of the item. Absent if it stays as it was. The association bears the difference if members share the cost, and an asset bears it for its use.',
  ),
  excused: optional(
    Type.Boolean(),
    'Whether a broken commitment is excused, so that it has no effect on reliability. What is owed stays owed.',
  ),
};

export const DisputeOutcomeProposed = defineEvent(
  'DisputeOutcomeProposed',
  'A mediator proposed the outcome of a dispute. Another person has to agree.',
  {
    ...disputeIdFields,
    outcomeId: idSchema,
    ...outcomeFields,
    grounds: personal(reasonSchema, 'enterpriseId'),
  },
);

export const DisputeOutcomeTurnedDown = defineEvent(
  'DisputeOutcomeTurnedDown',
  'Another person disagreed with the mediator. A mediator can propose another outcome.',
  { ...disputeIdFields, outcomeId: idSchema, reason: personal(reasonSchema, 'enterpriseId') },
);

export const DisputeDecided = defineEvent(
  'DisputeDecided',
  'A dispute was decided, for the first time or again. The consequences are posted and reach the indicators.',
  {
    ...disputeIdFields,
    outcomeId: idSchema,
    ...outcomeFields,
    replaces: optional(idSchema, 'The earlier outcome, which this one replaces.'),
    liftsReduction: optionalFlag('The earlier outcome had lowered the item, so the member owes that part again.'),
    disputed: optional(moneySchema, 'With `amount`: the amount of the debt when it was disputed.'),
    wasLate: optionalFlag('The debt was late already, so it keeps its due dates.'),
    restored: optional(
      positiveIntegerSchema,
      'The minor units of a late debt that are owed again and were never overdue. Only they get the new due date.',
    ),
    dueAt: described(
      instantSchema,
      'When the rest of the item is due, if its amount was decided or raised again and it was not late.',
    ),
  },
);

export const DisputeLapsed = defineEvent(
  'DisputeLapsed',
  'Nobody decided on a dispute in time. The disputed item stays as it was.',
  disputeIdFields,
);
export type DisputeEvent = EventOf<typeof import('./events')>;

/** A dispute's event as the log stores it. */
export type RecordedDisputeEvent<Type extends DisputeEvent['type']> = RecordedEventOfType<DisputeEvent, Type>;
