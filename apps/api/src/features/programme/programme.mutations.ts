import {
  AdoptClusterPlan,
  AgreeOnDuty,
  newDutyId,
  newFigureId,
  newMinutesId,
  newTwinId,
  newTwinningResultId,
  RecordClusterMinutes,
  RecordClusterStudy,
  RecordTwinningResult,
  RemoveTraining,
  RemoveTwinningRecord,
  ReportClusterFigure,
  SeatClusterBody,
  SettleDuty,
  StateReadiness,
  TwinCluster,
  VoidClusterFigure,
  VoidClusterMinutes,
  WithdrawReadiness,
} from '@jointly/domain';
import { clusterShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

const figure: Part = { field: 'figureId', follows: ['clusterId'] };

const returns = [changedEntity(clusterShape)];

/** What a cluster plans, and what came of it. */
export const programmeMutations = [
  mutation(RecordClusterStudy, { returns }),
  mutation(AdoptClusterPlan, { returns }),
  mutation(ReportClusterFigure, { returns, creates: ['figureId', newFigureId] }),
  mutation(VoidClusterFigure, { returns, part: figure }),
  mutation(RemoveTraining, { returns }),
  mutation(SeatClusterBody, { returns }),
  mutation(RecordClusterMinutes, { returns, creates: ['minutesId', newMinutesId] }),
  mutation(VoidClusterMinutes, { returns }),
  mutation(AgreeOnDuty, { returns, creates: ['dutyId', newDutyId] }),
  mutation(SettleDuty, { returns }),
  mutation(StateReadiness, { returns }),
  mutation(WithdrawReadiness, { returns }),
  mutation(TwinCluster, { returns, creates: ['twinId', newTwinId] }),
  mutation(RecordTwinningResult, { returns, creates: ['resultId', newTwinningResultId] }),
  mutation(RemoveTwinningRecord, { returns }),
];
