// Events about joint runs, for which several members use an asset together.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, quantitySchema, described } from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { consentSchema } from '../../../parts/evidence';
import {
  amountSchema,
  dayCountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  positiveIntegerSchema,
} from '../../../framework/schemas';
import { chargeFields, slotSchema } from './schemas';
import { runCancellationSchema, runSharingSchema } from './enums';

const runIds = { assetId: idSchema, runId: idSchema };
const someMembers = Type.Array(enterpriseIdSchema, { maxItems: 300, uniqueItems: true });
const participantIds = { ...runIds, enterpriseId: enterpriseIdSchema };

/** The description of a run for enterprises that consider joining it. */
export const runTerms = {
  title: described(nameSchema, 'The planned work.'),
  ...slotSchema.properties,
  joiningEndsAt: described(instantSchema, 'Until when members can join and leave.'),
  capacity: described(quantitySchema, 'The total quantity that the run can take.'),
  minimum: optional(
    quantitySchema,
    'The minimum quantity. If it is not reached when joining ends, the run is cancelled.',
  ),
  sharing: runSharingSchema,
  estimatedCost: described(amountSchema, 'What the whole run is expected to cost, for all participants together.'),
};

export const RunScheduled = defineEvent(
  'RunScheduled',
  'A coordinator scheduled a joint production or testing run, which reserves the asset from start to end. Members join with a quantity.',
  {
    ...runIds,
    ...runTerms,
    paymentDueDays: dayCountSchema,
    /** For reliability: a member's part of the cost counts in full from this amount on, a smaller one in proportion. */
    reference: amountSchema,
  },
);

export const runTimes = { ...slotSchema.properties, joiningEndsAt: runTerms.joiningEndsAt };

export const RunMoved = defineEvent(
  'RunMoved',
  'A coordinator moved a run or the end of its joining. Members stay in it, and can join and leave until that end.',
  { ...runIds, ...runTimes },
);

const { capacity, minimum, sharing, estimatedCost } = runTerms;
export const runFigures = { capacity, minimum, sharing, estimatedCost };

export const RunTermsCorrected = defineEvent(
  'RunTermsCorrected',
  'A coordinator corrected the capacity, the minimum, the estimate or the sharing of a run that members can still join.',
  { ...runIds, ...runFigures },
);

export const RunJoined = defineEvent(
  'RunJoined',
  'A member joined a run with a quantity. Joining again replaces the quantity.',
  { ...participantIds, quantity: described(quantitySchema, 'The quantity that it brings.'), consent: consentSchema },
);

export const RunLeft = defineEvent('RunLeft', 'A member left a run before joining ended.', {
  ...participantIds,
  consent: consentSchema,
});

export const RunPlaceLapsed = defineEvent(
  'RunPlaceLapsed',
  'A member left the association before joining ended. It is no longer in the run.',
  participantIds,
);

export const RunJoiningClosed = defineEvent(
  'RunJoiningClosed',
  'Joining ended, and the run goes ahead. Members for whom there was no room are not in it.',
  { ...runIds, members: positiveIntegerSchema, quantity: quantitySchema, leftOut: someMembers },
);

export const RunCancelled = defineEvent(
  'RunCancelled',
  'The run was cancelled. Its slot is free again, and nobody owes anything.',
  {
    ...runIds,
    cause: runCancellationSchema,
  },
);

export const RunCompleted = defineEvent('RunCompleted', 'The run took place. RunCostStated has its cost.', {
  ...runIds,
  /** The end of the run. The rest of its time becomes free. */
  at: instantSchema,
  members: positiveIntegerSchema,
  /** Members that had joined and were absent. They still pay their part of the cost. */
  absent: someMembers,
});

/** The fields of a run's cost, in the command, the event and the run. */
export const runCostFields = {
  cost: described(amountSchema, 'The cost.'),
  supplierId: optional(idSchema, 'The supplier who is owed it. Null if none was named.'),
};

const costFields = {
  ...runIds,
  costId: idSchema,
  ...runCostFields,
  ...tradeDayField,
  dueAt: optional(instantSchema),
  /** An earlier, wrong cost that was already shared. */
  replaces: optional(objectSchema({ costId: idSchema, cost: amountSchema })),
};

export const RunCostStated = defineEvent(
  'RunCostStated',
  'The cost of a run was recorded. A RunCostShared follows for each member, and they add up to the cost.',
  {
    ...costFields,
    /** Set if the cost is far above the estimate. Nobody owes anything before another person has approved it. */
    awaitsApproval: optionalFlag(),
  },
);

export const RunCostRejected = defineEvent(
  'RunCostRejected',
  'The cost of a run that waited for approval was rejected or withdrawn. A cost that was shared before stays.',
  { assetId: idSchema, runId: idSchema },
);

export const RunCostApproved = defineEvent(
  'RunCostApproved',
  'Another person approved the cost of a run that is far above the estimate. A RunCostShared follows for each member.',
  costFields,
);

export const CompletedRunCorrected = defineEvent(
  'CompletedRunCorrected',
  'Two people corrected who was absent from a run, or who is owed its cost.',
  {
    ...runIds,
    absent: someMembers,
    ...tradeDayField,
    /**
     * Present if another supplier is owed the cost. It has the new debt and, in `former`, the debt that it replaces.
     */
    moved: optional(
      objectSchema({
        costId: idSchema,
        ...runCostFields,
        dueAt: instantSchema,
        former: objectSchema({ costId: idSchema, supplierId: runCostFields.supplierId }),
      }),
    ),
  },
);

export const RunCostShared = defineEvent(
  'RunCostShared',
  'A member’s part of a run’s cost, which is charged to its account.',
  {
    ...participantIds,
    quantity: quantitySchema,
    /** The time of the run. */
    at: instantSchema,
    attended: described(Type.Boolean(), 'Whether the member brought the quantity that it had announced.'),
    /** The amount from which a part of the cost counts in full for reliability. It is copied from RunScheduled. */
    reference: amountSchema,
    ...chargeFields,
    ...tradeDayField,
    /** The member's part of the earlier cost. */
    replaces: optional(amountSchema),
    revises: optionalFlag('Set if what a dispute decided on the earlier bill still counts.'),
  },
);
