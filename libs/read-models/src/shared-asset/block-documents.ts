// What the read model stores and the API shows of downtimes, maintenance and joint runs. `memberTotal`, `perEnterprise`
// and `sumOf` limit who may see a field.
import { Type } from '@sinclair/typebox';
import {
  chargeFields,
  downtimeCauseSchema,
  downtimeFields,
  DowntimeReported,
  idSchema,
  instantSchema,
  MaintenanceCompleted,
  memberIdSchema,
  nameSchema,
  runCancellationSchema,
  runCostFields,
  RunCostShared,
  runTerms,
  slotSchema,
} from '@jointly/domain';
import {
  memberTotal,
  perEnterprise,
  nullable,
  quantitySchema,
  described,
  sumOf,
  enumSchema,
  type Instant,
} from '@jointly/kernel';
import { id, defineDocument, type DocumentOf } from '../document';

/** The common fields of downtimes, maintenance and joint runs. */
interface Block<Of> {
  /** Which of these it is. */
  readonly of: Of;
  readonly assetId: string;
  /** Whether it occupies the asset. Cancelled entries do not. */
  readonly takesTime: boolean;
  /** When its last change was recorded. */
  readonly changedAt: Instant;
  /** The number of the first event about it. */
  readonly since: number;
}

export const downtimeShape = defineDocument('DowntimeRecord', 'A downtime of an asset.', {
  id,
  ...downtimeFields,
  end: nullable(instantSchema, 'When the asset was back. Null while the downtime lasts.'),
  cause: downtimeCauseSchema,
  note: DowntimeReported.schema.properties.note,
  reportedById: described(idSchema, 'The person who reported it.'),
});
export interface DowntimeDocument extends DocumentOf<typeof downtimeShape>, Block<'DOWNTIME'> {}

export const maintenanceShape = defineDocument('Maintenance', 'Maintenance of an asset.', {
  id,
  ...slotSchema.properties,
  title: nullable(nameSchema, 'The planned work. Null if it was not scheduled.'),
  status: enumSchema('MaintenanceStatus', 'The status of scheduled maintenance.', {
    SCHEDULED: 'It is planned or under way.',
    CANCELLED: 'It was cancelled.',
    COMPLETED: 'It was done.',
  }),
  completedAt: nullable(instantSchema, 'When it was done.'),
  note: MaintenanceCompleted.schema.properties.note,
});
export interface MaintenanceDocument extends DocumentOf<typeof maintenanceShape>, Block<'MAINTENANCE'> {}

const { attended } = RunCostShared.schema.properties;

const runPart = defineDocument('RunPart', 'A member in a joint run.', {
  enterpriseId: memberIdSchema,
  quantity: described(quantitySchema, 'The quantity that it brings.'),
  share: nullable(
    defineDocument('RunShare', 'A member’s part of a joint run’s cost.', { attended, ...chargeFields }),
    'Null until the run took place.',
  ),
});
export type RunPart = DocumentOf<typeof runPart>;

const { cost, supplierId } = runCostFields;

/**
 * These sums add up `parts`. While members can still join, a change of a sum would reveal what one member brings. Once
 * joining ends, the field `isMinimumReached` is set.
 */
const ofParts = { parts: 'parts', once: 'isMinimumReached' };
export const runShape = defineDocument('JointRun', 'A joint production or testing run on an asset.', {
  id,
  ...runTerms,
  status: enumSchema('RunStatus', 'Whether a joint run is still planned, took place or was cancelled.', {
    JOINING: 'Members can join.',
    READY: 'Joining ended, and the run goes ahead.',
    CANCELLED: 'It was cancelled.',
    COMPLETED: 'It took place.',
  }),
  joined: sumOf(ofParts, quantitySchema, 'The total quantity that members have announced.'),
  isMinimumReached: nullable(Type.Boolean(), 'Whether the minimum was reached. Null until joining ends.'),
  cost: sumOf(ofParts, nullable(cost), 'Its cost. Null until it is known and approved.'),
  supplierId: memberTotal(supplierId, 'The supplier who is owed it. Null if none was named.'),
  cancelledFor: nullable(runCancellationSchema, 'Why the run did not take place. Null unless it was cancelled.'),
  parts: perEnterprise(
    Type.Array(runPart),
    'The members in it, in the order in which they joined. After joining ended, only those for whom there was room.',
  ),
});
export interface RunDocument extends DocumentOf<typeof runShape>, Block<'RUN'> {
  /** When it was last moved. */
  readonly movedAt?: Instant;
}

/** Everything except bookings that occupies an asset. */
export type BlockDocument = DowntimeDocument | MaintenanceDocument | RunDocument;
