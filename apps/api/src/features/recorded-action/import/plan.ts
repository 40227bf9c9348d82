// Plans what the import does with each action of a list. The preview shows this plan, and the import carries it out.
// The list is a spreadsheet of past actions, and each action becomes a record. "Twins" are actions of one day that have
// the same title. "Payers" are the members that paid the supplier for the others.
import { setImmediate as letOthersGo } from 'node:timers/promises';
import { compact, omit, pick, pull, uniq } from 'es-toolkit';
import {
  deriveRecordId,
  describeRepaid,
  recordFiguresRefusal,
  RecordJointAction,
  weighPayers,
  type RecordInput,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, inputRefusals, type Refusal } from '@jointly/kernel';
import { recordedActions, type RecordedActionDocument } from '@jointly/read-models';
import type { ListedAction, Question } from '@jointly/tables';
import { refusalNow } from '../../../core/queries/refusal';
import { requireAssociation } from '../../../core/queries/states';
import type { Viewer } from '../../../core/rights/viewer';
import { completeRecord, linkInterest } from '../record.mutations';
import { modelsOfRepeats, repeatedRecordRefusal } from '../repeats/refusing';
import { canBeReplaced, compareFigures, isRemoved, loadRecordFinder, type RecordFinder, type Status } from './earlier';
import { joinGoods } from './mixed-goods';
import { readActions, recordMaker, type SentList } from './reading';
import { loadTwinCheck } from './twins';

export const modelsOfPlan = [recordedActions, ...modelsOfRepeats];

/** Other requests are answered between this many actions. */
export const actionsAtOnce = 50;

export interface PlannedAction {
  readonly listed: ListedAction;
  readonly input: RecordInput;
  /** Whether it has several goods of one invoice. `listed` is then the first. */
  readonly isJoined?: boolean;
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

/**
 * Plans an action that has a record already. Unless it is unchanged, the person is asked whether to KEEP the record or
 * to SEND the list's figures as a correction. The answer KEEP to the question `RECORD` is a default for all records.
 */
function planForExistingRecord(
  action: PlannedAction,
  record: RecordedActionDocument,
  { choices }: SentList,
): PlannedAction {
  const refusal = action.refusal ?? recordFiguresRefusal(action.input, record.currency);
  if (refusal) return { ...action, refusal };
  // The list has the record's latest figures (UNCHANGED), those of an earlier version (CORRECTED), or neither
  // (DIFFERENT). A REMOVED record was rejected or withdrawn.
  const status = isRemoved(record) ? 'REMOVED' : compareFigures(action.input, record);
  if (status === 'UNCHANGED') return { ...action, recordId: record.id, status, isSent: false };
  const code = `RECORD:${record.id}`;
  const options = canBeReplaced(record, action.input, action.isJoined) ? ['KEEP', 'SEND'] : ['KEEP'];
  const findAnswer = (question: string) => choices?.answers?.find((given) => given.question === question)?.answer;
  const isKeptByDefault = status !== 'DIFFERENT' || findAnswer('RECORD') === 'KEEP';
  const answer = options.find((option) => option === findAnswer(code)) ?? (isKeptByDefault ? 'KEEP' : undefined);
  const question = { code, options, answer, values: { row: action.listed.place, text: action.input.title } };
  // The record's payers stay, unless the list names some.
  const payers =
    record.isRepaid &&
    describeRepaid(action.input, weighPayers({ paidBy: [...(record.paidBy ?? [])] }), record.currency);
  const input = { ...payers, ...omit(action.input, keptFields), ...pick(record, keptFields), corrects: record.id };
  return { ...action, input, recordId: record.id, status, question, isSent: answer === 'SEND' };
}

/** The parser numbers equal titles of one day by their order, as in "Van (2)". */
const twinNumber = / \(\d\d?\)$/;

/**
 * A later export may have another order. So each title goes to the action that has the figures of its record. If "Van"
 * was recorded with 30 and "Van (2)" with 50, a list with 50 before 30 changes nothing.
 */
async function renumber(twins: PlannedAction[], find: RecordFinder['find']): Promise<PlannedAction[]> {
  const unmatched = [...twins];
  const matches: (PlannedAction | undefined)[] = [];
  for (const { input } of twins) {
    const record = find(input);
    const match = record && unmatched.find((twin) => compareFigures(twin.input, record) !== 'DIFFERENT');
    pull(unmatched, [match]);
    matches.push(match);
    await letOthersGo();
  }
  // Titles without a match go to the remaining actions, in their order.
  return twins.map((twin, index) => {
    const { listed, input } = matches[index] ?? unmatched.shift() ?? twin;
    return planAsNew(listed, { ...input, title: twin.input.title });
  });
}

/**
 * Plans a group of actions. Without an invoice, they are twins and are renumbered. With one, they are its goods and are
 * joined into one action. Goods stay apart if one is faulty, or if they were recorded one by one.
 */
async function planTogether(
  actions: PlannedAction[],
  { find, keyOfInvoice }: RecordFinder,
  currency: string,
): Promise<PlannedAction[]> {
  const [first, second] = actions;
  if (!first || !second) return actions;
  if (actions.some(({ input, refusal }) => refusal ?? recordFiguresRefusal(input, currency))) return actions;
  const areTwins = !keyOfInvoice(first.input);
  if (areTwins) {
    const areNumbered = actions.some(({ input }) => input.title === `${first.input.title} (2)`);
    return areNumbered ? renumber(actions, find) : actions;
  }
  const goods = actions.map(({ input }) => input);
  const earlierRecords = uniq(compact(goods.map((good) => find(good) ?? find(omit(good, ['reference'])))));
  // The joined action can correct one record, and finds that only by the invoice's number (`reference`).
  const mayJoin = earlierRecords.length <= 1 && earlierRecords.every(({ reference }) => reference);
  const joined = mayJoin && joinGoods(goods, currency);
  return joined ? [{ ...planAsNew(first.listed, joined), isJoined: true }] : actions;
}

/** A list's payers count as repaid. The exception is an action that only carries over an open debt (`isDebtOnly`). */
function describePayers({ payers = [], isDebtOnly }: ListedAction, input: RecordInput, currency: string) {
  const repaid = describeRepaid(input, payers, currency);
  return isDebtOnly ? { ...omit(repaid, ['isRepaid']), isDebtOnly } : repaid;
}

export const withoutPayers = (input: RecordInput) => omit(input, ['paidBy', 'isRepaid']);

/** Returns the function that adds an action's refusal. Payers that would be refused are dropped instead. */
async function loadCheck(viewer: Viewer, models: ReadModels) {
  const twinRefusal = await loadTwinCheck(models);
  return async function check(action: PlannedAction): Promise<PlannedAction> {
    const { input, recordId } = action;
    if (!action.isSent || action.refusal) return action;
    const refusal = await refusalNow(RecordJointAction, input, viewer, models);
    if (refusal && input.isRepaid) return check({ ...action, input: withoutPayers(input) });
    return {
      ...action,
      refusal: refusal ?? (await repeatedRecordRefusal(input, models)) ?? twinRefusal(recordId, input),
    };
  };
}

/**
 * Each action passes the checks of `recordJointAction`, and is compared with the list's earlier ones.
 * @throws UnreadableTable
 */
export async function planImport(viewer: Viewer, list: SentList, models: ReadModels) {
  const reading = await readActions(list, models);
  const association = await requireAssociation(models);
  const toRecord = recordMaker(association);
  const { currency } = association;
  const records = await loadRecordFinder(models);
  const check = await loadCheck(viewer, models);

  // The goods of one invoice form a group, and so do twins. Any other action is alone in its group.
  const groups = new Map<string, PlannedAction[]>();
  for (const [index, listed] of (reading.summary ?? []).entries()) {
    const input = await completeRecord({ ...toRecord(listed), ...(list.isEstimate && { isEstimate: true }) }, models);
    const asNew = planAsNew(listed, { ...input, ...describePayers(listed, input, currency) });
    const key = records.keyOfInvoice(input) || deriveRecordId({ ...input, title: input.title.replace(twinNumber, '') });
    getOrAdd(groups, key, () => []).push(asNew);
    if (index % actionsAtOnce === 0) await letOthersGo();
  }
  const actions: PlannedAction[] = [];
  for (const group of groups.values()) {
    for (const asNew of await planTogether(group, records, currency)) {
      const record = records.find(asNew.input, asNew.recordId) ?? records.findByGoods(asNew.input);
      const action = record ? planForExistingRecord(asNew, record, list) : asNew;
      // A correction takes over its record's party, which may be only a name.
      actions.push(await check(record ? { ...action, input: await linkInterest(action.input, models) } : action));
      if (asNew.isJoined || actions.length % actionsAtOnce === 0) await letOthersGo();
    }
  }
  const questions = [...reading.questions, ...actions.flatMap(({ question }) => question ?? [])];
  return { ...reading, questions, actions, currency };
}
export type Plan = Awaited<ReturnType<typeof planImport>>;
