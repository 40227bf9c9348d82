// What officers have to do in recorded actions. Members are asked to answer only if another member paid for them.
import {
  ConfirmRecordedAction,
  daysToObjectToRecord,
  extendUnlessOver,
  findEndOfObjection,
  recordedAction,
  RecordJointAction,
  SplitExpense,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, localDay } from '@jointly/kernel';
import { hasObjectionToAnswer, type RecordedActionDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { loadEnterprise, loadLeaving } from '../../core/queries/states';
import type { CommandTarget, Steps } from '../joint-actions/kind';
import type { FindTasks } from '../joint-actions/tasks';

/** An estimate that got a paper later is corrected as a record with papers. */
const asCorrectable = (record: RecordedActionDocument) =>
  (record.evidence ?? record.comparisonEvidence) ? { ...record, isEstimate: undefined } : record;

export const recordCommands: CommandTarget = {
  aggregate: recordedAction,
  id: 'recordId',
  // A correction is tried with the record as it is.
  async wholeInputs(id, models) {
    const records = await models.recordedActions.recordsById([id]);
    return {
      [RecordJointAction.type]: records.map((record) => ({ ...asCorrectable(record), corrects: id })),
      [SplitExpense.type]: records.flatMap(({ splitEntry }) => (splitEntry ? { ...splitEntry, corrects: id } : [])),
    };
  },
};

export const hasOpenItems = ({ open = [] }: RecordedActionDocument): boolean => open.length > 0;

/** An objection is answered with `recordJointAction`, which corrects the record or upholds it. */
export const listRecordSteps = (_id: string, _models: ReadModels, record: RecordedActionDocument): Steps => [
  record.phase === 'WAITING' && 'decide',
  hasObjectionToAnswer(record) && 'recordJointAction',
  hasOpenItems(record) && 'enterPayments',
];

/** Asks coordinators and treasurers to answer each objection, unless a change of its record waits already. */
export const findObjectionsToAnswer: FindTasks = async ({ viewer, models }) => {
  if (!viewer.hasOfficeAnywhere) return [];
  const records = await filterAsync(await models.recordedActions.withObjections(), async ({ id }) => {
    const { entries: waitingChanges } = await models.proposals.open({ first: 1 }, id);
    return waitingChanges.length === 0 && (await viewer.within(id)).isCoordinatorOrTreasurer;
  });
  return records.map(({ id }) => ({ command: 'recordJointAction', dueAt: null, subjectId: id }));
};

/** Nothing is owed to an erased payer. */
async function areAllErased(payerIds: readonly string[] | undefined, models: ReadModels): Promise<boolean> {
  const payers = await Promise.all((payerIds ?? []).map((id) => loadEnterprise(id, models)));
  return payers.length > 0 && payers.every(({ status }) => status === 'ERASED');
}

/** Asks a member about its share of what a member paid, for as long as it can object. */
export const findSharesToConfirm: FindTasks = async ({ own, models }) => {
  if (own.length === 0) return [];
  const now = models.clock.now();
  const { closures } = await loadLeaving(models);
  // A closure is a time in which the association was closed, and extends the time to object. While that extension
  // lasts, records are read back from the closure's start instead of from today.
  const closure = closures?.find(({ from }) => now < extendUnlessOver(from, closures));
  const firstDay = localDay(daysBefore(closure?.from ?? now, daysToObjectToRecord), 'UTC');
  const parts = (await models.recordedActions.partsToConfirmFrom(firstDay)).filter(
    (part) => own.includes(part.enterpriseId) && now < (findEndOfObjection(part, closures) ?? now),
  );
  return (await filterAsync(parts, async ({ payerIds }) => !(await areAllErased(payerIds, models)))).map(
    ({ recordId, enterpriseId }) => ({
      definition: ConfirmRecordedAction,
      input: { recordId, enterpriseId },
      subjectId: recordId,
      enterpriseId,
    }),
  );
};
