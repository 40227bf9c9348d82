// What officers and members have to do in joint sales.
import { jointSale, PromiseToSell } from '@jointly/domain';
import { wholeList } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import { askToAnswer, type FindTasks } from '../joint-actions/tasks';
import { partsOfSale } from './sale.fields';

export const saleCommands: CommandTarget = { aggregate: jointSale, id: 'saleId', parts: partsOfSale };

/** Open sales that one of the viewer's enterprises has not answered, and the next steps of officers. */
export const findSaleTasks: FindTasks = async (search) => {
  const { viewer, own, models } = search;
  const { entries } = await models.jointSales.sales(wholeList);
  const open = entries.filter(({ phase }) => phase === 'OPEN');
  const toPromise = await flatMapAsync(open, async ({ id }) => {
    const parts = await models.jointSales.memberParts(id, own);
    return askToAnswer(own, parts, { definition: PromiseToSell, input: { saleId: id }, subjectId: id });
  });
  return viewer.hasOfficeAnywhere ? [...toPromise, ...(await findNextSteps(entries, search))] : toPromise;
};
