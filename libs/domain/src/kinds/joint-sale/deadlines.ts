import { Decimal, partId, type Deadline } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { progressDeadline, progressDeadlines, progressPublished } from '../../parts/progress';
import type { JointSaleEvent } from './events';
import { hasAllGatePrices, poolValue, sumGradedQuantities } from './rules';
import type { JointSaleState, Sale } from './state';
import { amountRefusal } from '../../joint-action/amounts';

/**
 * Lists what is due at a fixed time. Before there is a contract, that is the next publication of how much of the target
 * is promised, in coarse steps. Under a contract, it is the end of the time to deliver.
 */
export function saleDeadlines(state: JointSaleState): readonly Deadline[] {
  if (state.status !== 'UNDERWAY') return [];
  const { contract, ended } = state;
  if (!contract) return [...progressDeadlines(state), ...promiseDeadlines(state)];
  return ended ? [] : [{ name: 'handOver', due: contract.deliveryDueAt }];
}

const promisesDeadline = 'promises';

/** A proposed contract would shut out the promises that wait for confirmation, so the deadline waits for them. */
const promiseDeadlines = ({ knownBuyer, words }: Sale): Deadline[] =>
  knownBuyer && !knownBuyer.havePromisesEnded && words.isEmpty()
    ? [{ name: promisesDeadline, due: knownBuyer.promisesDueAt }]
    : [];

/** Proposes the known buyer's offer. Without promises, or with several offers, a coordinator has to decide. */
function proposeContract(sale: Sale): JointSaleEvent[] {
  const { saleId, knownBuyer, offers } = sale;
  const offer = offers.first();
  if (!knownBuyer || !offer || offers.size > 1 || !hasAllGatePrices(sale)) return [];
  const estimatedValue = poolValue(sale, offer);
  if (estimatedValue.minor === 0 || amountRefusal(new Decimal(estimatedValue.minor), 'prices')) return [];
  const contractId = partId('contract', saleId, knownBuyer.promisesDueAt);
  const origin = { reason: 'The deadline for promises has passed.', proposedBy: knownBuyer.offerBy };
  return [{ type: 'SaleContractProposed', data: { ...offer, contractId, estimatedValue, ...origin } }];
}

export function passSaleDeadline(state: JointSaleState, { name }: Deadline): readonly JointSaleEvent[] {
  const sale = requireExisting(state);
  const { saleId, promises, terms, openedIn } = sale;
  if (name === promisesDeadline) return [{ type: 'SalePromisesEnded', data: { saleId } }, ...proposeContract(sale)];
  // No member knows the event id `openedIn`. It shifts the steps a little, so that they reveal no exact quantity.
  return name === progressDeadline
    ? [progressPublished(sumGradedQuantities([...promises.values()].flat()), terms.target, openedIn)]
    : [{ type: 'SaleHandOverEnded', data: { saleId } }];
}
