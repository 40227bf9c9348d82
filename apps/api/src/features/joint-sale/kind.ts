// How joint sales appear in the list of joint actions, and what members are told of them.
import { mapAsync } from 'es-toolkit';
import type { JointSalePhase } from '@jointly/domain';
import type { JointSaleDocument } from '@jointly/read-models';
import type { EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { isRecent, type Outcome } from '../joint-actions/outcomes';
import { searchLimit } from '../joint-actions/tasks';
import { saleList } from './sale.fields';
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
  tasks: [findSaleTasks],
  outcomes,
};

const became: Readonly<Partial<Record<JointSalePhase, Outcome['became']>>> = {
  CONTRACTED: 'GOES_AHEAD',
  CANCELLED: 'CANCELLED',
};

/** What recently became of sales, for those of a person's `own` enterprises that promised a quantity. */
async function outcomes(own: readonly EnterpriseId[], models: ReadModels) {
  const { entries } = await models.jointSales.sales({ first: searchLimit });
  const found = await mapAsync(entries, async ({ id: subjectId, title, phase, phaseSince }): Promise<Outcome[]> => {
    const outcome = isRecent(phaseSince, models) && became[phase];
    if (!outcome) return [];
    const parts = await models.jointSales.memberParts(subjectId, own);
    const promised = parts.filter((part) => part.promised.length > 0);
    return promised.map(({ enterpriseId }) => ({ subjectId, enterpriseId, title, became: outcome }));
  });
  return found.flat();
}
