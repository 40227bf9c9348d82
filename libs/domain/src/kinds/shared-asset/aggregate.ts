// Joins the state, the commands and the deadlines of a shared asset.
import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import * as commands from './commands';
import { assetApproval } from './commands/asset-command';
import { assetDeadlines, passAssetDeadline } from './deadlines';
import type { SharedAssetEvent } from './events';
import { evolveSharedAsset } from './state/evolve';
import { snapshot } from './state/snapshot';
import { noAsset, type Asset, type SharedAssetState } from './state/asset';

export const sharedAsset: Aggregate<SharedAssetState, SharedAssetEvent> = {
  category: 'sharedAsset',
  initial: noAsset,
  evolve: evolveSharedAsset,
  commands: [
    commands.RegisterAsset,
    commands.ChangeAccessRules,
    commands.NameCustodians,
    commands.RecordAcquisition,
    commands.ApproveAssetPrice,
    commands.CommissionAsset,
    commands.RetireAsset,
    commands.SetTariff,
    commands.DeclareHireBaseline,
    commands.VerifyHireBaseline,
    commands.IssueShare,
    commands.TransferShare,
    commands.RecordAssetCost,
    commands.ApproveAssetCost,
    commands.VoidAssetCost,
    commands.RequestBooking,
    commands.ConfirmBooking,
    commands.ApproveBooking,
    commands.DeclineBooking,
    commands.ReleaseBooking,
    commands.ChangeBooking,
    commands.ReviewPromotion,
    commands.RequestRecurringBooking,
    commands.ExcuseBooking,
    commands.RecordHandOver,
    commands.RecordReturn,
    commands.RecordMeterReading,
    commands.CorrectMeterReading,
    commands.BillBooking,
    commands.ReportDamage,
    commands.ReportDowntime,
    commands.EndDowntime,
    commands.SetMaintenancePlan,
    commands.ScheduleMaintenance,
    commands.CancelMaintenance,
    commands.CompleteMaintenance,
    commands.ScheduleRun,
    commands.JoinRun,
    commands.LeaveRun,
    commands.CancelRun,
    commands.CompleteRun,
    // These can be recorded from a signed paper. Another person then confirms or rejects the record.
    ...confirmationCommands<Asset, SharedAssetEvent, 'assetId'>(
      'SharedAsset',
      assetApproval,
      [
        commands.RequestBooking,
        commands.ConfirmBooking,
        commands.RequestRecurringBooking,
        commands.JoinRun,
        commands.TransferShare,
        commands.CorrectUse,
      ],
      // The streams that the rules of these commands need. TransferShare also checks the asset's funding.
      commands.withFunding,
    ),
    commands.CorrectRunCost,
    commands.ApproveRunCost,
    commands.CorrectUse,
    commands.EndBookingsOfLeaver,
  ],
  deadlines: assetDeadlines,
  passDeadline: passAssetDeadline,
  snapshot,
};
