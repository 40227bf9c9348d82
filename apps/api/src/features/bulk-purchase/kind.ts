// How bulk purchases appear in the list of joint actions, and what members are told of them.
import { mapAsync } from 'es-toolkit';
import type { BulkPurchasePhase } from '@jointly/domain';
import type { ActionDocument } from '@jointly/read-models';
import { indexBy, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { isRecent, type Outcome } from '../joint-actions/outcomes';
import { searchLimit } from '../joint-actions/tasks';
import { purchaseList } from './purchase.fields';
import { findMissingAnswers, findPurchaseSteps, listPurchaseSteps, purchaseCommands } from './tasks';

const purchaseStages: Readonly<Record<BulkPurchasePhase, ActionStage>> = {
  DRAFT: 'PREPARING',
  OPEN: 'GATHERING',
  POOLED: 'GATHERING',
  TENDERING: 'GATHERING',
  AWARDED: 'GATHERING',
  COMMITTING: 'GATHERING',
  ORDERED: 'RUNNING',
  DELIVERING: 'RUNNING',
  SETTLING: 'SETTLING',
  CLOSED: 'CLOSED',
  FAILED: 'FAILED',
  CANCELLED: 'CANCELLED',
};

const purchaseDueAt = ({ phase, demandClosesAt, commitmentsCloseAt }: ActionDocument): Instant | null => {
  if (purchaseStages[phase] !== 'GATHERING') return null;
  return phase === 'OPEN' ? demandClosesAt : commitmentsCloseAt;
};

export const purchaseKind: Kind = {
  type: 'BulkPurchase',
  targets: [purchaseCommands],
  list: purchaseList,
  stages: purchaseStages,
  dueAt: purchaseDueAt,
  supplierOf: async ({ id }: ActionDocument, models) => {
    const award = (await models.bulkPurchases.purchase(id))?.award;
    return award?.approvalsOutstanding === 0 ? award.supplierId : undefined;
  },
  steps: listPurchaseSteps,
  tasks: [findPurchaseSteps, findMissingAnswers],
  outcomes,
};

/** What members read about a purchase that has reached one of these phases. */
const became: Readonly<Partial<Record<BulkPurchasePhase, Outcome['became']>>> = {
  ORDERED: 'GOES_AHEAD',
  FAILED: 'FAILED',
  CANCELLED: 'CANCELLED',
};

/**
 * Tells enterprises with a binding commitment what became of a purchase. If nothing is ordered, enterprises that only
 * registered a demand learn it too.
 */
async function outcomes(own: readonly EnterpriseId[], models: ReadModels) {
  const phases = Object.keys(became) as BulkPurchasePhase[];
  const { entries } = await models.bulkPurchases.actions({ first: searchLimit }, { phases });
  const recent = indexBy(
    entries.filter((one) => isRecent(one.phaseSince, models)),
    'id',
  );
  const parts = await mapAsync(own, (enterpriseId) =>
    models.bulkPurchases.memberParts(enterpriseId, [...recent.keys()]),
  );
  return parts.flat().flatMap(({ purchaseId: subjectId, enterpriseId, commitment, demand }): Outcome[] => {
    const { title, phase } = recent.get(subjectId)!;
    if (phase === 'ORDERED' && commitment?.status === 'RELEASED')
      return [{ subjectId, enterpriseId, title, became: 'LEFT_OUT' }];
    const tookPart = commitment?.status === 'BINDING' || (phase !== 'ORDERED' && demand);
    return tookPart ? [{ subjectId, enterpriseId, title, became: became[phase]! }] : [];
  });
}
