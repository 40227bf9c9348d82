import {
  BillBooking,
  CancelMaintenance,
  CancelRun,
  ChangeBooking,
  CompleteRun,
  ConfirmBooking,
  CorrectMeterReading,
  CorrectRunCost,
  CorrectUse,
  DeclareHireBaseline,
  ExcuseBooking,
  JoinRun,
  LeaveRun,
  newBookingId,
  newCostId,
  newDamageId,
  newBaselineId,
  newMaintenanceId,
  newReadingId,
  newRunId,
  newSeriesId,
  newTariffId,
  nextFreeSlots,
  RecordAssetCost,
  RecordHandOver,
  RecordMeterReading,
  RecordReturn,
  RegisterAsset,
  ReleaseBooking,
  ReportDamage,
  ReportDowntime,
  RequestBooking,
  RequestRecurringBooking,
  ScheduleMaintenance,
  ScheduleRun,
  SetTariff,
  VoidAssetCost,
  type SharedAssetState,
  slotSchema,
  type Slot,
} from '@jointly/domain';
import type { CommandId } from '@jointly/kernel';
import { assetShape, bookingShape, readingShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity, type PayloadField } from '../../core/commands/payload';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { displacedBookings } from './booking.fields';

const asset = changedEntity(assetShape);

/** The booking that the mutation created or that its input names. */
const booking = changedEntity(bookingShape, ({ created, data }) => created ?? (data.bookingId as string | undefined));

const displaced: PayloadField = {
  field: 'displaced',
  type: bookingShape,
  many: 'The bookings that this mutation displaced, each with free slots, as far as the viewer may see them.',
  read: ({ id, command }, ask) => ask(displacedBookings, { id, command }),
};

/** Read from the same state by which the time was refused, since a read model may be older. */
const slots: PayloadField = {
  field: 'nextFreeSlots',
  type: slotSchema,
  many: 'If the slot is taken: the next three free slots of the same length. Empty otherwise.',
  read: ({ refusal, state, data }) => {
    const { start, end } = data as Slot;
    return refusal?.code.startsWith('SLOT_') ? nextFreeSlots(state as SharedAssetState, start, end) : [];
  },
};

export const returns = [asset];
const bookingPart: Part = { field: 'bookingId', follows: ['assetId', 'enterpriseId'], entity: bookingShape };
const bookingOptions = { returns: [asset, booking], part: bookingPart };
const requestOptions = {
  returns: [asset, booking, slots],
  // `creates` also passes the stream. `newBookingId` must not get it: its second parameter is the number in a series.
  creates: ['bookingId', (command: CommandId) => newBookingId(command)],
} as const;

const reading: Part = { field: 'readingId', follows: ['assetId'], entity: readingShape };
const cost: Part = { field: 'costId', follows: ['assetId'] };
const maintenance: Part = { field: 'maintenanceId', follows: ['assetId'] };
const run: Part = { field: 'runId', follows: ['assetId'] };

export const assetMutations = [
  mutationInCluster(RegisterAsset, { returns, creates: ['assetId', idOfStream] }),
  mutation(SetTariff, { returns, creates: ['tariffId', newTariffId] }),
  mutation(DeclareHireBaseline, { returns, creates: ['baselineId', newBaselineId] }),

  mutation(RecordAssetCost, { returns, creates: ['costId', newCostId] }),
  mutation(VoidAssetCost, { returns, part: cost }),

  mutation(RequestBooking, requestOptions),
  mutation(ConfirmBooking, bookingOptions),
  mutation(ReleaseBooking, bookingOptions),
  // A new booking replaces the one that is changed.
  mutation(ChangeBooking, { ...bookingOptions, creates: requestOptions.creates }),
  mutation(RequestRecurringBooking, { returns, creates: ['seriesId', newSeriesId] }),

  mutation(RecordHandOver, bookingOptions),
  mutation(RecordReturn, bookingOptions),
  mutation(CorrectUse, bookingOptions),
  mutation(ExcuseBooking, bookingOptions),
  mutation(BillBooking, bookingOptions),
  mutation(RecordMeterReading, { returns, creates: ['readingId', newReadingId] }),
  mutation(CorrectMeterReading, { returns, part: reading }),
  mutation(ReportDamage, { returns, creates: ['damageId', newDamageId] }),

  mutation(ReportDowntime, { returns: [asset, displaced] }),
  mutation(ScheduleMaintenance, { returns: [asset, displaced], creates: ['maintenanceId', newMaintenanceId] }),
  mutation(CancelMaintenance, { returns, part: maintenance }),

  mutation(ScheduleRun, { returns, creates: ['runId', newRunId] }),
  mutation(JoinRun, { returns, part: run }),
  mutation(LeaveRun, { returns, part: run }),
  mutation(CancelRun, { returns, part: run }),
  mutation(CompleteRun, { returns, part: run }),
  mutation(CorrectRunCost, { returns, part: run }),
];
