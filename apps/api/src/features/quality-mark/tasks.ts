import { AnswerMarkNotice, RecordMarkAudit } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { wholeList, type MarkHolderDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import { refusalNow } from '../../core/queries/refusal';
import { type FindTasks, type PossibleTask, type TaskSearch, type ToDo } from '../joint-actions/tasks';

/** Findings that an own enterprise can still answer, and applications for a quality mark that the viewer can audit. */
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
 * A member can answer a finding until the consequence can be decided (`decidableAt`). It has nothing to answer any more
 * once somebody has decided that there is no consequence.
 */
function findNoticeToAnswer({ markId, enterpriseId, audits }: MarkHolderDocument, now: Instant): PossibleTask | [] {
  const notice = audits?.find(
    ({ passed, decidableAt, reply }) => !passed && !reply && decidableAt && decidableAt > now,
  );
  if (!notice?.decidableAt) return [];
  const input = { markId, enterpriseId };
  return { definition: AnswerMarkNotice, input, subjectId: markId, dueAt: notice.decidableAt, enterpriseId };
}

/** One task for a mark, however many members applied. */
async function findMarkToAudit(markId: string, { viewer, models }: TaskSearch): Promise<ToDo[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const { entries: holders } = await models.qualityMarks.holders(markId, wholeList);
  for (const { enterpriseId, application } of holders) {
    if (!application || application.isChecked) continue;
    // Whoever found the fault that cost a member its licence can't pass its application, and so gets no task.
    const audit = { markId, enterpriseId, subject: 'APPLICATION', passed: true };
    const refusal = await refusalNow(RecordMarkAudit, audit, viewer, models);
    if (!refusal) return [{ command: 'recordMarkAudit', dueAt: null, subjectId: markId }];
  }
  return [];
}
