import { AnswerMarkNotice, RecordMarkAudit } from '@jointly/domain';
import type { EnterpriseId } from '@jointly/kernel';
import type { MarkHolderDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { fieldName } from '../../core/graphql/field-name';
import { searchLimit, type ToDo } from '../joint-actions/waiting';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/queries/viewer';

/** Applications for a quality mark that the viewer can audit, and findings that an own enterprise can still answer. */
export async function markTasks(viewer: Viewer, own: readonly EnterpriseId[], models: ReadModels): Promise<ToDo[]> {
  const { entries } = await models.qualityMarks.marks(viewer.association, { first: searchLimit });
  const found = await Promise.all(
    entries.map(async ({ id }) => {
      const holders = (await models.qualityMarks.holders(viewer.association, id, { first: 1_000 })).entries;
      const ownHolders = holders.filter(({ enterpriseId }) => own.includes(enterpriseId));
      const answers = await Promise.all(ownHolders.map((holder) => noticesToAnswer(holder, viewer, models)));
      return [...answers.flat(), ...(await markToAudit(id, holders, viewer, models))];
    }),
  );
  return found.flat();
}

/**
 * A member can answer a finding until the consequence can be decided (`decidableAt`). It has nothing to answer any more
 * once somebody has decided that there is no consequence.
 */
async function noticesToAnswer(holder: MarkHolderDocument, viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  const { markId, enterpriseId, audits } = holder;
  const now = models.clock.now();
  const openNotice = audits?.find(
    ({ passed, decidableAt, reply }) => !passed && !reply && decidableAt && decidableAt > now,
  );
  if (!openNotice || (await refusalNow(AnswerMarkNotice, { markId, enterpriseId }, viewer, models))) return [];
  const command = fieldName(AnswerMarkNotice.type);
  return [{ command, dueAt: openNotice.decidableAt!, subjectId: markId, enterpriseId }];
}

/** One task for each mark, however many members applied. */
async function markToAudit(
  markId: string,
  holders: readonly MarkHolderDocument[],
  viewer: Viewer,
  models: ReadModels,
): Promise<ToDo[]> {
  if (!viewer.hasOffice) return [];
  for (const { enterpriseId, application } of holders) {
    // Whoever found the fault that cost a member its licence can't pass its application, and so gets no task.
    const audit = { markId, enterpriseId, subject: 'APPLICATION', passed: true };
    if (application && !(await refusalNow(RecordMarkAudit, audit, viewer, models)))
      return [{ command: fieldName(RecordMarkAudit.type), dueAt: null, subjectId: markId }];
  }
  return [];
}
