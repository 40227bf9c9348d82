import { noFacts, type FactTable } from '../../framework/fact-table';
import type { SharedAssetEvent } from './events';
import { requested, confirmed, displaced, excused, missed, released } from './facts/bookings';
import { attendanceCounted, joiningClosed, runCancelled, runCompleted, runJoined, runLeft } from './facts/runs';
import { handedOver, factsOfLockedBaseline, invoiced, overdue, returned, saved } from './facts/usage';
import type { Asset } from './state/asset';

/**
 * The facts of a shared asset, from which the indicators are computed. Those about charges and payments follow from the
 * events of the accounts. Damage is a claim and has no facts before a decision. The registration has none either, so
 * the asset exists before every event that has some.
 */
export const sharedAssetFacts: FactTable<Asset, SharedAssetEvent> = {
  AssetRegistered: noFacts,
  TitleCorrected: noFacts,
  TextEdited: noFacts,
  AccessRulesChanged: noFacts,
  CustodiansNamed: noFacts,
  AcquisitionRecorded: noFacts,
  AssetPriceRejected: noFacts,
  AssetAcquired: noFacts,
  AssetDepreciated: noFacts,
  AssetCommissioned: noFacts,
  AssetRetired: noFacts,
  TariffSet: noFacts,
  HireBaselineDeclared: noFacts,
  HireBaselineRejected: noFacts,
  // A verified baseline can't be changed any more.
  HireBaselineVerified: factsOfLockedBaseline,
  BookingRequested: requested,
  BookingHeld: noFacts,
  BookingConfirmed: confirmed,
  BookingDeclined: noFacts,
  BookingLapsed: displaced,
  ReleaseCutOffPassed: noFacts,
  BookingReleased: released,
  SeriesReleased: noFacts,
  BookingMissed: missed,
  BookingExcused: excused,
  BookingDisplaced: displaced,
  RecurringBookingRequested: noFacts,
  WaitlistJoined: requested,
  WaitlistLeft: noFacts,
  BookingPromoted: noFacts,
  AssetHandedOver: handedOver,
  ReturnOverdue: overdue,
  AssetReturned: returned,
  UseCorrected: returned,
  MeterRead: noFacts,
  MeterReadingCorrected: noFacts,
  UsageBilled: saved,
  UsesInvoiced: invoiced,
  BookingFeeCharged: noFacts,
  BookingFeeWaived: noFacts,
  DamageReported: noFacts,
  DowntimeReported: noFacts,
  BreakdownReported: noFacts,
  DowntimeEnded: noFacts,
  MaintenancePlanSet: noFacts,
  MaintenanceFellDue: noFacts,
  MaintenanceScheduled: noFacts,
  MaintenanceCancelled: noFacts,
  MaintenanceCompleted: noFacts,
  ShareIssued: noFacts,
  ShareTransferred: noFacts,
  AssetCostRecorded: noFacts,
  AssetCostApproved: noFacts,
  AssetCostVoided: noFacts,
  RunScheduled: noFacts,
  RunJoined: runJoined,
  RunLeft: runLeft,
  RunPlaceLapsed: runLeft,
  RunJoiningClosed: joiningClosed,
  RunCancelled: runCancelled,
  RunCompleted: runCompleted,
  RunCostStated: noFacts,
  RunCostRejected: noFacts,
  RunCostApproved: noFacts,
  // Attendance is counted only now, since it is weighted with the enterprise's part of the cost.
  RunCostShared: attendanceCounted,
};
