import type { Aggregate } from '@jointly/kernel';
import { RecordClusterMinutes, SeatClusterBody, VoidClusterMinutes } from './bodies/commands';
import { CreateCluster } from './commands';
import { AgreeOnDuty, SettleDuty } from './partners/duty-commands';
import { AdoptClusterPlan, RecordClusterStudy, ReportClusterFigure, VoidClusterFigure } from './plan/commands';
import { EndReadinessOfLeaver, StateReadiness, WithdrawReadiness } from './plan/readiness';
import { ChangeClusterStage, ConfirmClusterStage, RejectClusterStage } from './stage';
import { CorrectTraining, RecordTraining, RemoveTraining } from './trainings/commands';
import { PublishFirmTotals } from './firm-reports/commands';
import { RecordTwinningResult, RemoveTwinningRecord, TwinCluster } from './partners/twinning-commands';
import { evolveCluster, noCluster, type ClusterEvent, type ClusterState } from './state';

export * from './bodies/commands';
export * from './bodies/events';
export * from './commands';
export * from './partners/duty-commands';
export * from './partners/duty-events';
export * from './firm-reports/events';
export * from './firm-reports/commands';
export * from './plan/events';
export * from './plan/commands';
export * from './plan/readiness';
export { refusal as programmeRefusal } from './refusals';
export * from './selection/commands';
export * from './selection/events';
export * from './stage';
export * from './state';
export * from './trainings/events';
export * from './plan/study';
export * from './trainings/commands';
export * from './partners/twinning-events';
export * from './partners/twinning-commands';

export const cluster: Aggregate<ClusterState, ClusterEvent> = {
  category: 'cluster',
  initial: noCluster,
  evolve: evolveCluster,
  commands: [
    ...[CreateCluster, ChangeClusterStage, RecordClusterStudy],
    ...[AdoptClusterPlan, ReportClusterFigure, VoidClusterFigure],
    ...[RecordTraining, CorrectTraining, RemoveTraining],
    ...[SeatClusterBody, RecordClusterMinutes, VoidClusterMinutes],
    ...[ConfirmClusterStage, RejectClusterStage, AgreeOnDuty, SettleDuty, StateReadiness, WithdrawReadiness],
    EndReadinessOfLeaver,
    ...[TwinCluster, RecordTwinningResult, RemoveTwinningRecord, PublishFirmTotals],
  ],
};
