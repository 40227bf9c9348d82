// Plans what the import does with each action of a list. The preview shows this plan, and the import carries it out.
import { setImmediate as letOthersGo } from 'node:timers/promises';
import { omit, pick } from 'es-toolkit';
import { deriveRecordId, recordFiguresRefusal, RecordJointAction, type RecordInput } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { inputRefusals, orThrow, type Refusal } from '@jointly/kernel';
import { recordedActions, type RecordedActionDocument } from '@jointly/read-models';
import type { ListedAction, Question } from '@jointly/tables';
import { refusalNow } from '../../../core/queries/refusal';
import type { Viewer } from '../../../core/rights/viewer';
import { completeRecord } from '../record.mutations';
import { modelsOfRepeats, repeatedRecordRefusal } from '../repeats/refusing';
import { canBeReplaced, compareWithRecord, loadRecordFinder, type Status } from './earlier';
import { readActions, recordMaker, type SentList } from './reading';
import { loadTwinCheck } from './twins';

export const modelsOfPlan = [recordedActions, ...modelsOfRepeats];

/** Other requests are answered between this many actions. */
export const actionsAtOnce = 50;

export interface PlannedAction {
  readonly listed: ListedAction;
  readonly input: RecordInput;
  readonly recordId: string;
  readonly status: Status;
  readonly question?: Question;
  /** Whether the import sends it for approval, unless it is refused. */
  readonly isSent: boolean;
  readonly refusal?: Refusal | undefined;
}

function planAsNew(listed: ListedAction, input: RecordInput): PlannedAction {
  const [refusal] = inputRefusals(RecordJointAction.input, input);
  return { listed, input, recordId: deriveRecordId(input), status: 'NEW', isSent: true, refusal };
}

/** A list corrects only figures. These fields stay as the record has them. */
const keptFields = [
  'clusterId',
  'title',
  'happenedAt',
  'supplierId',
  'partyName',
  'partyMemberId',
  'reference',
  'hasAgentHelped',
] as const;

function planBesideRecord(action: PlannedAction, record: RecordedActionDocument, { choices }: SentList): PlannedAction {
  const refusal = action.refusal ?? recordFiguresRefusal(action.input, record.currency);
  if (refusal) return { ...action, refusal };
  const status = compareWithRecord(action.input, record);
  if (status === 'UNCHANGED') return { ...action, recordId: record.id, status, isSent: false };
  const code = `RECORD:${record.id}`;
  const options = canBeReplaced(record, action.input) ? ['KEEP', 'SEND'] : ['KEEP'];
  const findAnswer = (question: string) => choices?.answers?.find((given) => given.question === question)?.answer;
  const isKeptByDefault = status !== 'DIFFERENT' || findAnswer('RECORD') === 'KEEP';
  const answer = options.find((option) => option === findAnswer(code)) ?? (isKeptByDefault ? 'KEEP' : undefined);
  const question = { code, options, answer, values: { row: action.listed.place, text: action.listed.title } };
  const input = { ...omit(action.input, keptFields), ...pick(record, keptFields), corrects: record.id };
  return { ...action, input, recordId: record.id, status, question, isSent: answer === 'SEND' };
}

/** Each action passes the checks of `recordJointAction`, and is compared with the list's earlier ones. @throws UnreadableTable */
export async function planImport(viewer: Viewer, list: SentList, models: ReadModels) {
  const reading = await readActions(list, models);
  const association = orThrow(await models.directory.association(), 'the association');
  const toRecord = recordMaker(association);
  const findRecord = await loadRecordFinder(models);
  const twinRefusal = await loadTwinCheck(models);
  const findRefusal = async ({ input, recordId, refusal }: PlannedAction) =>
    refusal ??
    (await refusalNow(RecordJointAction, input, viewer, models)) ??
    (await repeatedRecordRefusal(input, models)) ??
    twinRefusal(recordId, input);

  const actions: PlannedAction[] = [];
  for (const listed of reading.summary ?? []) {
    const sent = { ...toRecord(listed), ...(list.isEstimate && { isEstimate: true }) };
    const asNew = planAsNew(listed, await completeRecord(sent, models));
    const record = findRecord(asNew.recordId, asNew.input);
    const action = record ? planBesideRecord(asNew, record, list) : asNew;
    actions.push(action.isSent ? { ...action, refusal: await findRefusal(action) } : action);
    if (actions.length % actionsAtOnce === 0) await letOthersGo();
  }
  const questions = [...reading.questions, ...actions.flatMap(({ question }) => question ?? [])];
  return { ...reading, questions, actions, currency: association.currency };
}
export type Plan = Awaited<ReturnType<typeof planImport>>;
