// Events about downtime and maintenance.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, described } from '@jointly/kernel';
import {
  idSchema,
  instantSchema,
  integerBetween,
  nameSchema,
  oneOfSchema,
  personIdSchema,
  reasonSchema,
  enterpriseIdSchema,
} from '../../../framework/schemas';
import { readingSchema, slotSchema, bookingIdFields } from './schemas';
import { downtimeCauseSchema } from './enums';
import { consentSchema } from '../../../parts/evidence';

/** The time during which an asset is out of service, as far as it is known. */
export const downtimeFields = {
  start: described(instantSchema, 'The first moment of the period, which is included.'),
  expectedEndAt: described(instantSchema, 'When the asset should work again. It is an estimate.'),
};

export const DowntimeReported = defineEvent(
  'DowntimeReported',
  'The asset is out of service, or for longer than reported before. Bookings until the expected end are displaced.',
  {
    assetId: idSchema,
    downtimeId: idSchema,
    ...downtimeFields,
    cause: downtimeCauseSchema,
    reportedBy: personIdSchema,
    actsFor: optional(
      Type.Array(enterpriseIdSchema),
      'The enterprises with bookings that the reporter acts or acted for.',
    ),
    note: optional(
      personal(reasonSchema, 'reportedBy'),
      'What is known about it. Null if nothing is known or it was erased.',
    ),
  },
);

export const BreakdownReported = defineEvent(
  'BreakdownReported',
  'The user of the asset reported that it broke down. This lowers no bill until a downtime is reported for it.',
  {
    ...bookingIdFields,
    downtimeId: idSchema,
    summary: personal(nameSchema, 'enterpriseId'),
    consent: consentSchema,
  },
);

export const DowntimeEnded = defineEvent('DowntimeEnded', 'The asset is back in service.', {
  assetId: idSchema,
  downtimeId: idSchema,
  end: instantSchema,
});

export const maintenancePlanFields = {
  everyUnits: optional(readingSchema, 'The interval on the meter.'),
  everyDays: optional(integerBetween(1, 3_650), 'The interval in days.'),
  lastDoneAt: described(instantSchema, 'The time from which the intervals count.'),
};

export const MaintenancePlanSet = defineEvent(
  'MaintenancePlanSet',
  'A coordinator set when maintenance is due: after an interval on the meter or in days, whichever comes first.',
  {
    assetId: idSchema,
    ...maintenancePlanFields,
    lastReading: optional(readingSchema, 'The meter reading at the last maintenance.'),
  },
);

export const MaintenanceFellDue = defineEvent(
  'MaintenanceFellDue',
  'Maintenance is due. Nothing new can be booked until it is scheduled or done.',
  { assetId: idSchema, cause: oneOfSchema(['METER', 'DATE']) },
);

export const MaintenanceScheduled = defineEvent(
  'MaintenanceScheduled',
  'Maintenance was scheduled from start to end. Bookings in that time are displaced.',
  {
    assetId: idSchema,
    maintenanceId: idSchema,
    title: described(nameSchema, 'The planned work.'),
    ...slotSchema.properties,
  },
);

export const MaintenanceMoved = defineEvent(
  'MaintenanceMoved',
  'Scheduled maintenance was moved to another time. Bookings in that time are displaced.',
  { assetId: idSchema, maintenanceId: idSchema, ...slotSchema.properties },
);

export const MaintenanceCancelled = defineEvent(
  'MaintenanceCancelled',
  'Scheduled maintenance was cancelled. Its slot is free again.',
  { assetId: idSchema, maintenanceId: idSchema },
);

export const MaintenanceCompleted = defineEvent(
  'MaintenanceCompleted',
  'Maintenance was done. The next one is counted from here.',
  {
    assetId: idSchema,
    /** The planned maintenance; absent if it was not planned. */
    maintenanceId: optional(idSchema),
    at: instantSchema,
    reading: optional(readingSchema),
    doneBy: personIdSchema,
    note: optional(personal(reasonSchema, 'doneBy'), 'What was done and found. Null if it was erased.'),
  },
);

export const MaintenanceRecordWithdrawn = defineEvent(
  'MaintenanceRecordWithdrawn',
  'The latest record of maintenance was withdrawn. The next maintenance is counted from the one before.',
  { assetId: idSchema, maintenanceId: idSchema },
);
