// How joint sales appear in the list of joint actions, and what members are told of them.
import { flatMapAsync } from 'es-toolkit';
import { listSaleSteps, type JointSalePhase } from '@jointly/domain';
import { wholeList, type JointSaleDocument } from '@jointly/read-models';
import type { EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { isRecent } from '../joint-actions/outcomes';
import { loadSale, saleList } from './sale.fields';
import { findSaleTasks, saleCommands } from './tasks';

const saleStages: Readonly<Record<JointSalePhase, ActionStage>> = {
  OPEN: 'GATHERING',
  CONTRACTED: 'RUNNING',
  COLLECTING: 'RUNNING',
  DELIVERED: 'SETTLING',
  PAID: 'SETTLING',
  PAID_OUT: 'SETTLING',
  CLOSED: 'CLOSED',
  CANCELLED: 'CANCELLED',
};

export const saleKind: Kind = {
  type: 'JointSale',
  targets: [saleCommands],
  list: saleList,
  stages: saleStages,
  dueAt: ({ phase, contract }: JointSaleDocument) => (saleStages[phase] === 'RUNNING' ? contract!.deliveryDueAt : null),
  steps: async (id, models) => listSaleSteps(await loadSale(id, models), models.clock.now()),
  tasks: [findSaleTasks],
  outcomes,
};

/** What recently became of sales, for those of a person's `own` enterprises that promised a quantity. */
async function outcomes(own: readonly EnterpriseId[], models: ReadModels) {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase: became, phaseSince, contract }) => {
    if (!isRecent(phaseSince, models) || (became !== 'CONTRACTED' && became !== 'CANCELLED')) return [];
    const parts = await models.jointSales.memberParts(subjectId, own);
    const promised = parts.filter((part) => part.promised.length > 0);
    return promised.map(({ enterpriseId }) => ({
      subjectId,
      enterpriseId,
      title,
      became,
      dueAt: contract?.deliveryDueAt,
    }));
  });
}
