// How recorded actions appear in the list of joint actions and among people's tasks.
import type { RecordedActionDocument, RecordedActionPhase } from '@jointly/read-models';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { recordList } from './record.fields';
import { findObjectionsToAnswer, findSharesToConfirm, hasOpenItems, listRecordSteps, recordCommands } from './tasks';
import { findSplitsToCheck } from './split/checks.fields';

const stages: Readonly<Record<RecordedActionPhase, ActionStage>> = {
  WAITING: 'PREPARING',
  RECORDED: 'CLOSED',
  REJECTED: 'CANCELLED',
  WITHDRAWN: 'CANCELLED',
};

export const recordedActionKind: Kind = {
  type: 'RecordedAction',
  targets: [recordCommands],
  list: recordList,
  stages,
  supplierOf: async ({ supplierId }: RecordedActionDocument) => supplierId,
  isSettling: hasOpenItems,
  steps: listRecordSteps,
  tasks: [findObjectionsToAnswer, findSharesToConfirm, findSplitsToCheck],
};
