// How joint sales appear in the list of joint actions and among people's tasks.
import { listSaleSteps, type JointSalePhase } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import type { JointSaleDocument } from '@jointly/read-models';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { loadSale, saleList } from './sale.fields';
import { findSaleTasks, saleCommands } from './tasks';
import { findGoodsToDeliver } from './coming-up';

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
  dueAt: ({ phase, contract, promisesDueAt }: JointSaleDocument) => {
    if (phase === 'OPEN') return promisesDueAt;
    return saleStages[phase] === 'RUNNING' ? orThrow(contract, 'the contract of a running sale').deliveryDueAt : null;
  },
  steps: async (id, models) => listSaleSteps(await loadSale(id, models), models.clock.now()),
  tasks: [findSaleTasks],
  comingUp: findGoodsToDeliver,
};
