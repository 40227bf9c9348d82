// What mediators and the two sides have to do in disputes.
import { AddDisputeStatement, everMandated } from '@jointly/domain';
import type { DisputeDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow } from '../../core/queries/refusal';
import { loadEnterprise } from '../../core/queries/states';
import type { FindTasks, ToDo } from '../joint-actions/tasks';
import { mayMediate } from './dispute.fields';

/** A task for each open dispute that waits for the viewer. */
async function findTasks(
  command: string,
  { disputes }: ReadModels,
  awaitsViewer: (dispute: DisputeDocument) => Promise<boolean>,
): Promise<ToDo[]> {
  const waitingDisputes = await filterAsync(await disputes.disputes({ status: 'OPENED' }), awaitsViewer);
  return waitingDisputes.map(({ id, endsAt }) => ({ command, dueAt: endsAt, subjectId: id }));
}

/** Disputes in which the viewer could propose an outcome. */
export const findDisputesToMediate: FindTasks = async ({ viewer, models }) =>
  viewer.holds('MEDIATOR')
    ? findTasks('proposeDisputeOutcome', models, (dispute) => mayMediate(viewer, dispute, models))
    : [];

/** Disputes in which the viewer could answer for the side that has not said anything yet. */
export const findDisputesToAnswer: FindTasks = ({ viewer, models }) =>
  findTasks('addDisputeStatement', models, async (dispute) => {
    const { id: disputeId, side, enterpriseId } = dispute;
    if (await isAnswered(dispute, models)) return false;
    // `side` is the side that opened the dispute: the member or the association.
    const actsForMember = await viewer.actsFor(enterpriseId);
    const isOnOpeningSide = side === 'MEMBER' ? actsForMember : !actsForMember;
    if (isOnOpeningSide) return false;
    const refusal = await refusalNow(AddDisputeStatement, { disputeId, enterpriseId }, viewer, models);
    return !refusal;
  });

/** Whether the side that did not open the dispute has made a statement. */
async function isAnswered(
  { side, enterpriseId, statements, openedAt }: DisputeDocument,
  models: ReadModels,
): Promise<boolean> {
  // The first statement opened the dispute. A dispute that was opened again still has its earlier statements.
  const [, ...replies] = statements.filter(({ saidAt }) => saidAt >= openedAt);
  if (replies.length === 0) return false;
  const member = await loadEnterprise(enterpriseId, models);
  // A statement is from the member's side if its author ever had a mandate for the member.
  return replies.some(({ saidById }) => {
    const isFromMember = everMandated(member, saidById);
    return side === 'MEMBER' ? !isFromMember : isFromMember;
  });
}
