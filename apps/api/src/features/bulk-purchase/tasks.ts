// What officers and members have to do in purchases.
import {
  AbsorbExcessCost,
  answersUntil,
  areBidsSealed,
  bulkPurchase,
  findOrder,
  isTakenOut,
  bulkPurchaseStream,
  commitmentCounts,
  hasUndecidedExcess,
  isOpenToAllMembers,
  isPriceBeingCorrected,
  isWithinLargestQuantity,
  MakeCommitment,
  RegisterDemand,
  type BulkPurchasePhase,
  type Purchase,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type ActionDocument, type ParticipantDocument } from '@jointly/read-models';
import { flatMapAsync, union } from 'es-toolkit';
import { idsOf, indexBy, sumAmounts, type EnterpriseId } from '@jointly/kernel';
import { refusalNow } from '../../core/queries/refusal';
import { stateLoader } from '../../core/queries/states';
import { hasRoleOrOfficeAnywhere, reachOfOffices } from '../../core/rights/offices';
import type { CommandTarget, Steps } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import { type FindTasks, type PossibleTask, type TaskSearch } from '../joint-actions/tasks';
import { partsOfPurchase } from './purchase.fields';

export const purchaseCommands: CommandTarget = {
  aggregate: bulkPurchase,
  id: 'purchaseId',
  parts: partsOfPurchase,
  memberTraits: (purchase: Purchase) => (member) => [
    findOrder(purchase, member) !== undefined,
    isTakenOut(purchase, member),
    purchase.demands.has(member),
    purchase.invitations.has(member),
  ],
  async wholeInputs(purchaseId, models) {
    const { knownPrice } = await loadPurchase(purchaseId, models);
    return { BuyAtKnownPrice: knownPrice ? [{ purchaseId }] : [] };
  },
};

/** The names of the mutations that are due in each phase, the most urgent first. A step that is not due is `false`. */
const stepsByPhase: Partial<Record<BulkPurchasePhase, (purchase: Purchase) => Steps>> = {
  DRAFT: () => ['inviteEnterprises'],
  // A baseline is the price that members would pay if they bought alone.
  OPEN: ({ baselines }) => [baselines.isEmpty() && 'declareBaseline'],
  POOLED: ({ tender, baselines }) => [
    // `tender.move` is a change of the deadline for bids.
    !tender?.move?.wereLinksSent && 'recordLinksSent',
    'recordBidDeadlineTold',
    'remindSuppliers',
    'openBids',
    !areBidsSealed(tender) && 'recordOffer',
    baselines.isEmpty() && 'declareBaseline',
  ],
  // A known price is sent again if it was rejected, or was not approved in time.
  TENDERING: ({ knownPrice }) => (knownPrice ? ['buyAtKnownPrice'] : ['openBids', 'awardDirectly']),
  AWARDED: ({ knownPrice, offers }) => [
    knownPrice !== undefined && offers.every(({ expired }) => expired) && 'buyAtKnownPrice',
  ],
  COMMITTING: (purchase) => {
    if (isPriceBeingCorrected(purchase)) return ['decide'];
    const tooMuchRefusal = isWithinLargestQuantity(purchase);
    return tooMuchRefusal ? ['buyAtKnownPrice'] : ['confirmPurchase', 'leaveOutUnpaid'];
  },
  ORDERED: () => ['recordDelivery'],
  DELIVERING: ({ deliveries }) => {
    const awaitsInspection = deliveries.some(({ inspection }) => !inspection);
    return [awaitsInspection ? 'inspectDelivery' : 'recordDelivery'];
  },
  SETTLING: (purchase) => [
    areGoodsInvoiced(purchase) ? 'enterPayments' : 'recordInvoice',
    hasUndecidedExcess(purchase) && 'absorbExcessCost',
  ],
};

/** Members are billed from the supplier's invoice. One for freight alone, or one that was credited whole, bills no goods. */
function areGoodsInvoiced({ invoices, confirmation, accepted }: Purchase): boolean {
  const standing = [...invoices.values()].filter(
    ({ voided, supplierId }) => !voided && supplierId === confirmation?.supplierId,
  );
  if (accepted?.every(({ value }) => value === '0')) return standing.length > 0;
  return sumAmounts(standing.flatMap(({ lines }) => lines.filter(({ kind }) => kind === 'GOODS'))) > 0;
}

const loadPurchase = stateLoader<Purchase>(bulkPurchaseStream);

export async function listPurchaseSteps(id: string, models: ReadModels, { phase }: ActionDocument): Promise<Steps> {
  const dueSteps = stepsByPhase[phase]?.(await loadPurchase(id, models)) ?? [];
  const needsInvoice = phase === 'SETTLING' && (await lacksInvoice(id, models));
  return needsInvoice ? union(['recordInvoice'], dueSteps) : dueSteps;
}

/**
 * Whether a supplier's invoice has to be recorded again. In logs of earlier releases, a proposed correction voided the
 * original invoice at once. If the correction was then withdrawn or rejected, neither the original nor the correction
 * counts. The invoice is then lacking until another invoice of that supplier is recorded.
 */
async function lacksInvoice(id: string, models: ReadModels): Promise<boolean> {
  const { invoices } = await loadPurchase(id, models);
  // `invoices` is an immutable map from ids to invoices. Its `filter` returns such a map too.
  const failedCorrections = invoices.filter(({ corrects: originalId = '', voided, approval }) => {
    const isOriginalVoided = invoices.get(originalId)?.voided;
    const wasNeverApproved = approval === 'AWAITED';
    return isOriginalVoided && voided && wasNeverApproved;
  });
  if (failedCorrections.isEmpty()) return false;
  const invoicesInOrder = (await models.bulkPurchases.purchase(id))?.invoices ?? [];
  return failedCorrections.some(({ supplierId }, correctionId) => {
    const latestInvoice = invoicesInOrder.findLast((invoice) => invoice.supplierId === supplierId);
    return latestInvoice?.id === correctionId;
  });
}

/** Finds an officer's next step in each purchase that the officer's roles or offices reach. */
export const findPurchaseSteps: FindTasks = async (search) => {
  const { viewer, models } = search;
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const isInReach = await reachOfOffices(viewer, models);
  const phases = Object.keys(stepsByPhase) as BulkPurchasePhase[];
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases });
  return flatMapAsync(entries, async (action) => {
    const { id, phase } = action;
    if (!isInReach(id)) return [];
    if (phase === 'SETTLING') {
      // Invoices that match the agreement are shared among the members automatically. The server accepts
      // `AbsorbExcessCost` only for other invoices, so a trial of that command shows whether an officer has to act. The
      // trial sets `asLoss`, so that its result does not depend on the money in the reserve.
      const refusal = await refusalNow(AbsorbExcessCost, { purchaseId: id, asLoss: true }, viewer, models);
      const hasExcessCost = !refusal;
      if (hasExcessCost) return [{ command: 'absorbExcessCost', dueAt: null, subjectId: id }];
    }
    return findNextSteps([action], search);
  });
};

/** Purchases that one of the viewer's enterprises has not answered yet. */
export const findMissingAnswers: FindTasks = async (search) => {
  const { own: ownEnterprises, models } = search;
  if (ownEnterprises.length === 0) return [];
  const filter = { phases: ['OPEN', 'COMMITTING'] } as const;
  const { entries } = await models.bulkPurchases.actions(wholeList, filter);
  const ids = idsOf(entries);
  return flatMapAsync(ownEnterprises, async (enterpriseId) => {
    const parts = indexBy(await models.bulkPurchases.memberParts(enterpriseId, ids), 'purchaseId');
    const answerable = entries.filter(({ id, phase }) => parts.has(id) || phase === 'COMMITTING');
    return flatMapAsync(answerable, async (action) => {
      const part = parts.get(action.id);
      const answer = await (part ? findExpectedAnswer(action, part, search) : findUninvitedAnswer(action, search));
      const input = { purchaseId: action.id, enterpriseId };
      return answer ? [{ ...answer, input, subjectId: action.id, enterpriseId }] : [];
    });
  });
};

async function findUninvitedAnswer({ id, commitmentsCloseAt }: ActionDocument, { models }: TaskSearch) {
  const mayOrder = isOpenToAllMembers(await loadPurchase(id, models));
  return mayOrder ? { definition: MakeCommitment, dueAt: commitmentsCloseAt } : undefined;
}

/** Whether a known price was corrected to more than the member's maximum. */
async function isOutpriced(id: string, member: EnterpriseId, { models }: TaskSearch): Promise<boolean> {
  const purchase = await loadPurchase(id, models);
  if (!purchase.knownPrice || purchase.offers.size === 1 || !purchase.commitments.has(member)) return false;
  return !commitmentCounts(purchase, member, { banded: purchase.disclosure !== 'OPEN' });
}

/** The next answer that is expected of an invited member. */
async function findExpectedAnswer(
  { id, phase, demandClosesAt, commitmentsCloseAt, answersCountFrom }: ActionDocument,
  { enterpriseId, response, demand, commitment }: ParticipantDocument,
  search: TaskSearch,
): Promise<Pick<PossibleTask, 'definition' | 'dueAt'> | undefined> {
  if (response === 'DECLINED') return undefined;
  if (phase === 'OPEN') {
    // If the terms change to the members' disadvantage, a demand has to be stated again. `answersCountFrom` is the
    // earliest version of the terms under which answers still count.
    const hasValidDemand = demand && demand.termsVersion >= answersCountFrom;
    return hasValidDemand ? undefined : { definition: RegisterDemand, dueAt: demandClosesAt };
  }
  if (!commitment || (await isOutpriced(id, enterpriseId, search)))
    return { definition: MakeCommitment, dueAt: commitmentsCloseAt };
  const areCommitmentsOpen = search.models.clock.now() < commitmentsCloseAt;
  if (areCommitmentsOpen) return undefined;
  // Once commitments are closed, only a member whose price rose above its maximum may commit again.
  const purchase = await loadPurchase(id, search.models);
  return { definition: MakeCommitment, dueAt: answersUntil(purchase) ?? null };
}
