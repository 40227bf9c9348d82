// How bulk purchases appear in the list of joint actions and among people's tasks.
import type { BulkPurchasePhase } from '@jointly/domain';
import type { ActionDocument } from '@jointly/read-models';
import type { Instant } from '@jointly/kernel';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { purchaseList } from './purchase.fields';
import { findMissingAnswers, findPurchaseSteps, listPurchaseSteps, purchaseCommands } from './tasks';
import { findGoodsToCollect } from './coming-up';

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

/** Returns the deadline for members' demands or commitments. Only the stage GATHERING has a deadline. */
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
    const isAwardApproved = award?.approvalsOutstanding === 0;
    return isAwardApproved ? award.supplierId : undefined;
  },
  steps: listPurchaseSteps,
  comingUp: findGoodsToCollect,
  tasks: [findPurchaseSteps, findMissingAnswers],
};
