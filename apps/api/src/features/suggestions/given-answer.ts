// Officers can open a joint action for a member's suggestion. This finds the order, promise or pledge that a member has
// since sent there, so that Home can show it. There is none after the first delivery or the sale's contract.
import { requireExisting } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal } from '@jointly/kernel';
import { loadPurchase } from '../../core/queries/states';
import { loadSale, type Interest } from './proposed-answer';

async function findOrder({ actionId, answer: { enterpriseId } }: Interest, models: ReadModels) {
  const { award, commitments, deliveries, demands } = requireExisting(await loadPurchase(actionId, models));
  if (!deliveries.isEmpty()) return undefined;
  const order = commitments.get(enterpriseId);
  if (order) return order.released ? undefined : { command: 'makeCommitment', quantity: order.quantity };
  const request = demands.get(enterpriseId);
  const isAwarded = award?.approvalsOutstanding === 0;
  return request && !isAwarded ? { command: 'registerDemand', quantity: request.quantity } : undefined;
}

async function findPromise({ actionId, answer }: Interest, models: ReadModels) {
  const { contract, item, promises } = await loadSale(actionId, models);
  const promised = promises.get(answer.enterpriseId);
  if (contract || !promised?.length) return undefined;
  const value = Decimal.sum(...promised.map(({ quantity }) => quantity.value)).toFixed();
  return { command: 'promiseToSell', quantity: { value, unit: item.unit } };
}

async function findPledge({ actionId, answer }: Interest, models: ReadModels) {
  const pledges = (await models.fundings.ofAction(actionId)).at(-1)?.pledges;
  const pledge = pledges?.find(
    ({ enterpriseId, status }) => enterpriseId === answer.enterpriseId && status === 'PLEDGED',
  );
  return pledge && { command: 'pledge', maximumTotal: pledge.amount };
}

const finders = { PURCHASE: findOrder, SALE: findPromise, FAIR: findPledge, MACHINE: findPledge };

export const findGivenAnswer = (interest: Interest, models: ReadModels) =>
  finders[interest.suggestion.kind](interest, models);
