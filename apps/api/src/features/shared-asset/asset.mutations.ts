// The mutations on shared assets that need options. `returns` lists the fields of a mutation's payload. `creates` names
// the input field that the server fills with a new id, and the function that makes this id.
import {
  BillBooking,
  CancelMaintenance,
  CancelRun,
  ChangeBooking,
  CompleteRun,
  ConfirmBooking,
  CorrectCompletedRun,
  CorrectMeterReading,
  CorrectRunCost,
  CorrectRunTerms,
  CorrectUse,
  DeclareHireBaseline,
  DisputeUse,
  ExcuseBooking,
  ExtendBooking,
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
  RecordPastUse,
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
  UpholdUse,
  VoidAssetCost,
  WithdrawUse,
  type SharedAssetState,
  slotSchema,
  type Demand,
  ReportBreakdown,
  MoveMaintenance,
  MoveRun,
  WithdrawDamageReport,
  WithdrawMaintenanceRecord,
} from '@jointly/domain';
import type { CommandId } from '@jointly/kernel';
import { assetShape, bookingShape, readingShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity, type PayloadField } from '../../core/commands/payload';
import { idOfEnteredUse, recordPastUses } from './past-uses.mutations';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { displacedBookings } from './booking.fields';
import { unlessCounted } from '../recorded-action/repeats/refusing';

const asset = changedEntity(assetShape);

/** The booking that the mutation created or that its input names. */
const booking = changedEntity(bookingShape, ({ created, data }) => created ?? (data.bookingId as string | undefined));

const displacedField: PayloadField = {
  field: 'displaced',
  type: bookingShape,
  listDescription:
    'The bookings that this mutation displaced, each with free slots, as far as the viewer may see them.',
  read: ({ id, command }, ask) => ask(displacedBookings, { id, command }),
};

/**
 * Offers other slots if a requested slot is taken. They are computed from the state that refused the request, since a
 * read model may be older.
 */
const freeSlotsField: PayloadField = {
  field: 'nextFreeSlots',
  type: slotSchema,
  listDescription: 'If the slot is taken: the next three free slots for as long and as many pieces. Empty otherwise.',
  read: ({ refusal, state, data }) => {
    return refusal?.code.startsWith('SLOT_') ? nextFreeSlots(state as SharedAssetState, data as Demand) : [];
  },
};

/** What clients can ask for in the payload of most mutations here. */
export const returns = [asset];
// A `Part` is something within an asset. Clients send only its id (`field`), and the server looks up the ids in
// `follows` and adds them to the command. If the part has an `entity`, the sender must be allowed to see it.
const bookingPart: Part = { field: 'bookingId', follows: ['assetId', 'enterpriseId'], entity: bookingShape };
const bookingOptions = { returns: [asset, booking], part: bookingPart };
const requestOptions = {
  returns: [asset, booking, freeSlotsField],
  // The function in `creates` is called with the stream as its second argument. `newBookingId` would take that for the
  // booking's number in a series, so it gets only the command.
  creates: ['bookingId', (command: CommandId) => newBookingId(command)],
} as const;

const readingPart: Part = { field: 'readingId', follows: ['assetId'], entity: readingShape };
const costPart: Part = { field: 'costId', follows: ['assetId'] };
const maintenancePart: Part = { field: 'maintenanceId', follows: ['assetId'] };
const runPart: Part = { field: 'runId', follows: ['assetId'] };

export const assetMutations = [
  mutationInCluster(RegisterAsset, { returns, creates: ['assetId', idOfStream] }),
  mutation(SetTariff, { returns, creates: ['tariffId', newTariffId] }),
  mutation(DeclareHireBaseline, { returns, creates: ['baselineId', newBaselineId] }),

  mutation(RecordAssetCost, { returns, creates: ['costId', newCostId] }),
  mutation(VoidAssetCost, { returns, part: costPart }),

  mutation(RequestBooking, requestOptions),
  mutation(ConfirmBooking, bookingOptions),
  mutation(ReleaseBooking, bookingOptions),
  // A new booking replaces the one that is changed.
  mutation(ChangeBooking, { ...bookingOptions, creates: requestOptions.creates }),
  mutation(ExtendBooking, bookingOptions),
  mutation(RequestRecurringBooking, { returns, creates: ['seriesId', newSeriesId] }),

  mutation(RecordHandOver, bookingOptions),
  mutation(RecordReturn, bookingOptions),
  mutation(CorrectUse, bookingOptions),
  recordPastUses,
  mutation(RecordPastUse, {
    returns: [asset, booking],
    creates: ['bookingId', idOfEnteredUse],
    handle: unlessCounted(RecordPastUse),
  }),
  mutation(WithdrawUse, bookingOptions),
  mutation(DisputeUse, bookingOptions),
  mutation(UpholdUse, bookingOptions),
  mutation(ExcuseBooking, bookingOptions),
  mutation(BillBooking, bookingOptions),
  mutation(RecordMeterReading, { returns, creates: ['readingId', newReadingId] }),
  mutation(CorrectMeterReading, { returns, part: readingPart }),
  mutation(ReportDamage, { returns, creates: ['damageId', newDamageId] }),
  mutation(WithdrawDamageReport, { returns, part: { field: 'damageId', follows: ['assetId'] } }),

  mutation(ReportBreakdown, bookingOptions),
  mutation(ReportDowntime, { returns: [asset, displacedField] }),
  mutation(ScheduleMaintenance, { returns: [asset, displacedField], creates: ['maintenanceId', newMaintenanceId] }),
  mutation(MoveMaintenance, { returns: [asset, displacedField], part: maintenancePart }),
  mutation(CancelMaintenance, { returns, part: maintenancePart }),
  mutation(WithdrawMaintenanceRecord, { returns, part: maintenancePart }),

  mutation(ScheduleRun, { returns, creates: ['runId', newRunId] }),
  mutation(MoveRun, { returns, part: runPart }),
  mutation(CorrectRunTerms, { returns, part: runPart }),
  mutation(JoinRun, { returns, part: runPart }),
  mutation(LeaveRun, { returns, part: runPart }),
  mutation(CancelRun, { returns, part: runPart }),
  mutation(CompleteRun, { returns, part: runPart }),
  mutation(CorrectCompletedRun, { returns, part: runPart }),
  mutation(CorrectRunCost, { returns, part: runPart }),
];
