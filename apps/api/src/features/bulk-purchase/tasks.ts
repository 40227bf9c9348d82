// What officers and members have to do in purchases.
import {
  AbsorbExcessCost,
  answersUntil,
  areBidsSealed,
  bulkPurchase,
  bulkPurchaseStream,
  MakeCommitment,
  RegisterDemand,
  type BulkPurchasePhase,
  type BulkPurchaseState,
  type Purchase,
} from '@jointly/domain';
import type { ActionDocument, ParticipantDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import { refusalNow } from '../../core/queries/refusal';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextStep, type StepsByPhase } from '../joint-actions/next-step';
import { searchLimit, type FindTasks, type PossibleTask, type TaskSearch } from '../joint-actions/tasks';
import { partsOfPurchase } from './purchase.fields';

export const purchaseCommands: CommandTarget = { aggregate: bulkPurchase, id: 'purchaseId', parts: partsOfPurchase };

const steps: StepsByPhase<BulkPurchasePhase, Purchase> = {
  DRAFT: () => ['inviteEnterprises'],
  // A baseline is the price that members would pay if they bought alone.
  OPEN: ({ baselines }) => [baselines.isEmpty() && 'declareBaseline'],
  POOLED: ({ tender, baselines }) => [
    'recordLinksSent',
    'remindSuppliers',
    'openBids',
    !areBidsSealed(tender) && 'recordOffer',
    baselines.isEmpty() && 'declareBaseline',
  ],
  TENDERING: () => ['openBids', 'awardDirectly'],
  COMMITTING: () => ['confirmPurchase', 'leaveOutUnpaid'],
  ORDERED: () => ['recordDelivery'],
  DELIVERING: ({ deliveries }) => [
    deliveries.some(({ inspection }) => !inspection) ? 'inspectDelivery' : 'recordDelivery',
  ],
  SETTLING: ({ invoices }) => [!invoices.some(({ voided }) => !voided) && 'recordInvoice'],
};

async function loadPurchase(id: string, { viewer, models }: TaskSearch): Promise<Purchase | undefined> {
  const { state } = await models.load<BulkPurchaseState>(bulkPurchaseStream(viewer.association, id));
  return state.status === 'UNDERWAY' ? state : undefined;
}

export const findPurchaseSteps: FindTasks = async (search) => {
  const { viewer, models } = search;
  if (!viewer.hasOfficeAnywhere) return [];
  const phases = Object.keys(steps) as BulkPurchasePhase[];
  const { entries } = await models.bulkPurchases.actions({ first: searchLimit }, { phases });
  return flatMapAsync(entries, async ({ id, phase }) => {
    // Invoices that are as agreed are shared among the members automatically. The server accepts `AbsorbExcessCost` only
    // for others. With `asLoss`, it does not matter how much is in the reserve.
    if (phase === 'SETTLING' && !(await refusalNow(AbsorbExcessCost, { purchaseId: id, asLoss: true }, viewer, models)))
      return [{ command: 'absorbExcessCost', dueAt: null, subjectId: id }];
    const purchase = await loadPurchase(id, search);
    return findNextStep(purchaseCommands, id, purchase && steps[phase]?.(purchase), search);
  });
};

/** Purchases that one of the viewer's enterprises has not answered yet. */
export const findMissingAnswers: FindTasks = async (search) => {
  const { own, models } = search;
  if (own.length === 0) return [];
  const filter = { phases: ['OPEN', 'COMMITTING'] } as const;
  const { entries } = await models.bulkPurchases.actions({ first: searchLimit }, filter);
  const ids = entries.map(({ id }) => id);
  return flatMapAsync(own, async (enterpriseId) => {
    const parts = await models.bulkPurchases.memberParts(enterpriseId, ids);
    return flatMapAsync(entries, async (action) => {
      const part = parts.find(({ purchaseId }) => purchaseId === action.id);
      const answer = part && (await findExpectedAnswer(action, part, search));
      const input = { purchaseId: action.id, enterpriseId };
      return answer ? [{ ...answer, input, subjectId: action.id, enterpriseId }] : [];
    });
  });
};

/** The next answer that is expected of an invited member. */
async function findExpectedAnswer(
  { id, phase, demandClosesAt, commitmentsCloseAt }: ActionDocument,
  { response, demand, commitment }: ParticipantDocument,
  search: TaskSearch,
): Promise<Pick<PossibleTask, 'definition' | 'dueAt'> | undefined> {
  if (response === 'DECLINED') return undefined;
  if (phase === 'OPEN') return demand ? undefined : { definition: RegisterDemand, dueAt: demandClosesAt };
  if (!commitment) return { definition: MakeCommitment, dueAt: commitmentsCloseAt };
  if (search.models.clock.now() < commitmentsCloseAt) return undefined;
  // Once commitments are closed, only a member whose price rose above its maximum may commit again.
  const purchase = await loadPurchase(id, search);
  return purchase && { definition: MakeCommitment, dueAt: answersUntil(purchase) ?? null };
}
