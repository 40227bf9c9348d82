import {
  AgreeOnDuty,
  newDutyId,
  newFigureId,
  newMinutesId,
  newTwinId,
  newTwinningResultId,
  RecordClusterMinutes,
  RecordTwinningResult,
  ReportClusterFigure,
  TwinCluster,
  VoidClusterFigure,
} from '@jointly/domain';
import { clusterShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

/** Clients name only the figure. The server looks up the id in `follows`: that of its cluster. */
const figurePart: Part = { field: 'figureId', follows: ['clusterId'] };

export const returns = [changedEntity(clusterShape)];

/** What a cluster plans, and what came of it. */
export const programmeMutations = [
  mutation(ReportClusterFigure, { returns, creates: ['figureId', newFigureId] }),
  mutation(VoidClusterFigure, { returns, part: figurePart }),
  mutation(RecordClusterMinutes, { returns, creates: ['minutesId', newMinutesId] }),
  mutation(AgreeOnDuty, { returns, creates: ['dutyId', newDutyId] }),
  mutation(TwinCluster, { returns, creates: ['twinId', newTwinId] }),
  mutation(RecordTwinningResult, { returns, creates: ['resultId', newTwinningResultId] }),
];
