import { Type } from '@sinclair/typebox';
import {
  AddDisputeStatement,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  personIdSchema,
  ProposeDisputeOutcome,
} from '@jointly/domain';
import { optional, nullable, described, type AnyCommandDefinition } from '@jointly/kernel';
import {
  accounts,
  bulkPurchases,
  campaigns,
  consortia,
  directory,
  disputes,
  fundings,
  jointSales,
  proposals,
  qualityMarks,
  sharedAssets,
  defineDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { fieldName } from '../../core/graphql/field-name';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { myObligations } from '../accounts/account.queries';
import { paymentsToEnter } from '../accounts/to-enter';
import { toMediate, unanswered } from '../dispute/dispute.queries';
import { kinds } from './kinds';
import { waitingForViewer } from '../proposals/proposal.queries';
import { markTasks } from '../quality-mark/to-do';
import type { ToDo } from './waiting';

const shape = {
  command: nullable(Type.String(), 'The mutation that does it: "makeCommitment". Null for what has to be paid.'),
  dueAt: nullable(instantSchema, 'The deadline. Null if there is none.'),
  subjectId: described(idSchema, 'What it is about: a joint action, a booking, a proposal or a debt.'),
  enterpriseId: optional(enterpriseIdSchema, 'The enterprise that the viewer would act for.'),
  beganAt: optional(instantSchema, 'When it began to wait. Only for what waits for others.'),
  personIds: optional(Type.Array(personIdSchema), 'The others who can do it. Empty for the viewer’s own tasks.'),
};
export const toDoShape = defineDocument('ToDo', 'A task of the viewer or of others.', shape);

/** Sorted by due date. Entries without one come last. */
export const toDo = defineQuery({
  // The query waits until these read models include what the client wrote before.
  waitsFor: [
    ...[accounts, bulkPurchases, campaigns, consortia, directory, disputes, fundings],
    ...[jointSales, proposals, qualityMarks, sharedAssets],
  ].map(({ name }) => name),
  // People can ask this even if they have no part in the association, since it is only about themselves.
  isAboutViewer: () => true,
  answer: async (viewer, _args: object, models): Promise<ToDo[]> => {
    const own = await viewer.ownEnterprises(models.directory);
    const found = await Promise.all([
      toDecide(viewer, models),
      toPay(viewer, models),
      paymentsToEnter(viewer, models),
      toDoInDisputes(viewer, models),
      markTasks(viewer, own, models),
      ...Object.values(kinds).map(({ toDo }) => toDo?.(viewer, own, models) ?? []),
    ]);
    const afterEveryDate = '~';
    return found.flat().sort(({ dueAt: a }, { dueAt: b }) => ((a ?? afterEveryDate) < (b ?? afterEveryDate) ? -1 : 1));
  },
});

const toDecide = async (viewer: Viewer, models: ReadModels): Promise<ToDo[]> =>
  (await waitingForViewer.answer(viewer, {}, models)).map(({ id: subjectId }) => ({
    command: 'decide',
    dueAt: null,
    subjectId,
  }));

const toPay = async (viewer: Viewer, models: ReadModels): Promise<ToDo[]> =>
  (await myObligations.answer(viewer, {}, models))
    .filter(({ disputeId }) => disputeId === null)
    .map(({ id: subjectId, dueAt, partyId: enterpriseId }) => ({ command: null, dueAt, subjectId, enterpriseId }));

/**
 * Disputes in which the viewer could propose an outcome, or could answer for the side that has not said anything yet.
 */
async function toDoInDisputes(viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  const [disputesToMediate, disputesToAnswer] = await Promise.all([
    toMediate.answer(viewer, {}, models),
    unanswered.answer(viewer, {}, models),
  ]);
  const tasksFor = (found: typeof disputesToMediate, { type }: AnyCommandDefinition): ToDo[] =>
    found.map(({ id: subjectId, endsAt: dueAt }) => ({ command: fieldName(type), dueAt, subjectId }));
  return [...tasksFor(disputesToMediate, ProposeDisputeOutcome), ...tasksFor(disputesToAnswer, AddDisputeStatement)];
}
