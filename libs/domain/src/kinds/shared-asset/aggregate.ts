// Joins the state, the commands and the deadlines of a shared asset.
import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { assetApproval } from './commands/asset-command';
import { assetDeadlines, passAssetDeadline } from './deadlines';
import type { SharedAssetEvent } from './events';
import { evolveSharedAsset } from './state/evolve';
import { snapshot } from './state/snapshot';
import type { Asset, SharedAssetState } from './state/asset';

export const sharedAsset: Aggregate<SharedAssetState, SharedAssetEvent> = {
  category: 'sharedAsset',
  initial: { status: 'ABSENT' },
  evolve: evolveSharedAsset,
  commands: [
    // All exported commands are collected. The list only fixes the order in which the API's `viewerActions` shows these
    // ones.
    ...collectCommands(commands, [
      'RegisterAsset',
      'ChangeAccessRules',
      'NameCustodians',
      'RecordAcquisition',
      'CommissionAsset',
      'RetireAsset',
      'CallOffAsset',
      'SetTariff',
      'DeclareHireBaseline',
      'IssueShare',
      'WithdrawShare',
      'TransferShare',
      'RecordAssetCost',
      'VoidAssetCost',
      'RequestBooking',
      'ConfirmBooking',
      'ReleaseBooking',
      'ChangeBooking',
      'RequestRecurringBooking',
      'ExcuseBooking',
      'RecordHandOver',
      'RecordReturn',
      'RecordMeterReading',
      'CorrectMeterReading',
      'BillBooking',
      'ReportDamage',
      'WithdrawDamageReport',
      'ReportBreakdown',
      'ReportDowntime',
      'EndDowntime',
      'SetMaintenancePlan',
      'ScheduleMaintenance',
      'MoveMaintenance',
      'CancelMaintenance',
      'CompleteMaintenance',
      'WithdrawMaintenanceRecord',
      'ScheduleRun',
      'MoveRun',
      'JoinRun',
      'LeaveRun',
      'CancelRun',
      'CompleteRun',
      'CorrectRunCost',
      'CorrectUse',
    ]),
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
        commands.ExtendBooking,
        commands.ChangeBooking,
      ],
      // The streams that the rules of these commands need. TransferShare also checks the asset's funding.
      commands.withFunding,
    ),
  ],
  deadlines: assetDeadlines,
  passDeadline: passAssetDeadline,
  snapshot,
};
