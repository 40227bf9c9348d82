import { AnswerMarkNotice, RecordMarkAudit } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { wholeList, type MarkHolderDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import { refusalNow } from '../../core/queries/refusal';
import { type FindTasks, type PossibleTask, type TaskSearch, type ToDo } from '../joint-actions/tasks';

/**
 * Finds the viewer's tasks for quality marks: to answer a failed audit of one of their enterprises (`own`), and to
 * audit a member's application.
 */
export const findMarkTasks: FindTasks = async (search) => {
  const { own, models } = search;
  const { entries } = await models.qualityMarks.marks(wholeList);
  return flatMapAsync(entries, async ({ id }) => {
    const ownHolders = await models.qualityMarks.holdersAmong(id, own);
    const toAnswer = ownHolders.flatMap((holder) => findNoticeToAnswer(holder, models.clock.now()));
    return [...toAnswer, ...(await findMarkToAudit(id, search))];
  });
};

/**
 * Returns the task to answer a failed audit, or `[]` for `flatMap` if there is none. A member can answer until
 * `decidableAt`, from when the consequence of the audit can be decided. The task also ends once somebody has decided
 * that the audit has no consequence.
 */
function findNoticeToAnswer({ markId, enterpriseId, audits }: MarkHolderDocument, now: Instant): PossibleTask | [] {
  const unansweredFailures = audits?.filter(({ passed, reply }) => !passed && !reply);
  const notice = unansweredFailures?.find(({ decidableAt }) => decidableAt && decidableAt > now);
  if (!notice?.decidableAt) return [];
  const input = { markId, enterpriseId };
  return { definition: AnswerMarkNotice, input, subjectId: markId, dueAt: notice.decidableAt, enterpriseId };
}

/** Returns one task if the viewer can audit any unchecked application for the mark, however many members applied. */
async function findMarkToAudit(markId: string, { viewer, models }: TaskSearch): Promise<ToDo[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const { entries: holders } = await models.qualityMarks.holders(markId, wholeList);
  for (const { enterpriseId, application } of holders) {
    if (!application || application.isChecked) continue;
    // The viewer gets the task only if the rules would let them pass the application. The rules refuse the person who
    // found the fault that cost this member its licence.
    const audit = { markId, enterpriseId, subject: 'APPLICATION', passed: true };
    const refusal = await refusalNow(RecordMarkAudit, audit, viewer, models);
    if (!refusal) return [{ command: 'recordMarkAudit', dueAt: null, subjectId: markId }];
  }
  return [];
}
