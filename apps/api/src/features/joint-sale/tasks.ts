// What officers and members have to do in joint sales.
import { AnswerSaleDate, jointSale, NoteGatePrices, PromiseToSell, type Sale } from '@jointly/domain';
import { wholeList, type JointSaleDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import { reachOfOffices } from '../../core/rights/offices';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import {
  askToAnswer,
  isStillReminded,
  type FindTasks,
  type PossibleTask,
  type TaskSearch,
} from '../joint-actions/tasks';
import { partsOfSale } from './sale.fields';

export const saleCommands: CommandTarget = {
  aggregate: jointSale,
  id: 'saleId',
  parts: partsOfSale,
  memberTraits: (sale: Sale) => (member) => [sale.promises.has(member)],
};

/** Open sales that one of the viewer's enterprises has not answered, and the next steps of officers. */
export const findSaleTasks: FindTasks = async (search) => {
  const { viewer, own: ownEnterprises, models } = search;
  const { entries } = await models.jointSales.sales(wholeList);
  const openSales = entries.filter(({ phase }) => phase === 'OPEN');
  const promiseTasks = await flatMapAsync(openSales, async ({ id, promisesDueAt: dueAt }) => {
    const parts = await models.jointSales.memberParts(id, ownEnterprises);
    if (dueAt && dueAt <= models.clock.now()) return [];
    const invitation = { definition: PromiseToSell, input: { saleId: id }, subjectId: id, dismissalId: id };
    return askToAnswer(ownEnterprises, parts, invitation);
  });
  const dateTasks = await flatMapAsync(entries, (sale) => findDateToAgreeTo(sale, search));
  const isInReach = await reachOfOffices(viewer, models);
  const salesInReach = entries.filter(({ id }) => isInReach(id));
  const priceTasks = salesInReach
    .filter(({ promisesDueAt, gainProof, phase }) => promisesDueAt && gainProof === 'REJECTED' && phase !== 'CANCELLED')
    .filter(({ pricesRejectedAt }) => pricesRejectedAt && isStillReminded(pricesRejectedAt, models))
    .map(({ id }) => ({ definition: NoteGatePrices, input: { saleId: id }, subjectId: id }));
  return [...promiseTasks, ...dateTasks, ...priceTasks, ...(await findNextSteps(salesInReach, search))];
};

/** Asks the viewer's enterprises to agree to a moved delivery deadline. Only an earlier deadline needs agreement. */
async function findDateToAgreeTo(
  { id, movedAt, contract }: JointSaleDocument,
  { own: ownEnterprises, models }: TaskSearch,
): Promise<PossibleTask[]> {
  if (!movedAt || !contract || contract.deliveryDueAt <= models.clock.now()) return [];
  const parts = await models.jointSales.memberParts(id, ownEnterprises);
  return parts
    .filter(({ dateStanding }) => dateStanding === 'MUST_AGREE')
    .map(({ enterpriseId }) => ({
      definition: AnswerSaleDate,
      input: { saleId: id, enterpriseId },
      subjectId: id,
      enterpriseId,
      dueAt: contract.deliveryDueAt,
    }));
}
