// How recorded actions appear in the list of joint actions and among people's tasks.
import { recordedAction } from '@jointly/domain';
import type { RecordedActionPhase } from '@jointly/read-models';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { recordList } from './record.fields';

const stages: Readonly<Record<RecordedActionPhase, ActionStage>> = {
  WAITING: 'PREPARING',
  RECORDED: 'CLOSED',
  REJECTED: 'CANCELLED',
  WITHDRAWN: 'CANCELLED',
};

export const recordedActionKind: Kind = {
  type: 'RecordedAction',
  targets: [{ aggregate: recordedAction, id: 'recordId' }],
  list: recordList,
  stages,
  tasks: [],
};
