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

/** The input names only the figure. The server looks up the id of the figure's cluster, and adds it to the input. */
const figurePart: Part = { field: 'figureId', follows: ['clusterId'] };

export const returns = [changedEntity(clusterShape)];

/** The mutations on a cluster that need options. The module generates the others from their commands. */
export const programmeMutations = [
  mutation(ReportClusterFigure, { returns, creates: ['figureId', newFigureId] }),
  mutation(VoidClusterFigure, { returns, part: figurePart }),
  mutation(RecordClusterMinutes, { returns, creates: ['minutesId', newMinutesId] }),
  mutation(AgreeOnDuty, { returns, creates: ['dutyId', newDutyId] }),
  mutation(TwinCluster, { returns, creates: ['twinId', newTwinId] }),
  mutation(RecordTwinningResult, { returns, creates: ['resultId', newTwinningResultId] }),
];
