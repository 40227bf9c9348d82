// Finds the next step of each joint sale for its officers.
import { jointSale, jointSaleStream, type JointSalePhase, type JointSaleState, type Sale } from '@jointly/domain';
import type { JointSaleDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { CommandTarget } from '../joint-actions/kind';
import { nextSteps } from '../joint-actions/next-step';
import type { ToDo } from '../joint-actions/waiting';
import type { Viewer } from '../../core/queries/viewer';
import { partsOfSale } from './sale.queries';

export const saleCommands: CommandTarget = { aggregate: jointSale, id: 'saleId', parts: partsOfSale };

/** Goods that members delivered are sent to the buyer in lots, and the result of each lot is recorded. */
function lotSteps({ deliveries, lots }: Sale): readonly string[] {
  const sent = new Set([...lots.values()].flatMap((lot) => lot.deliveries.map(({ deliveryId }) => deliveryId)));
  return [
    ...(deliveries.keySeq().some((id) => !sent.has(id)) ? ['sendSaleLot'] : []),
    ...(lots.some(({ result }) => !result) ? ['recordSaleLotResult'] : []),
  ];
}

/** What an officer does next in each phase, by its mutations. */
const steps: Readonly<Partial<Record<JointSalePhase, (sale: Sale) => readonly string[]>>> = {
  OPEN: ({ gatePrices, offers, proposed }) => [
    ...(gatePrices.length === 0 ? ['noteGatePrices'] : []),
    ...(offers.isEmpty() ? ['recordSaleOffer'] : proposed ? [] : ['proposeSaleContract']),
  ],
  CONTRACTED: (sale) => [...lotSteps(sale), 'recordSaleDelivery'],
  COLLECTING: (sale) => [...lotSteps(sale), 'recordSaleDelivery'],
  DELIVERED: lotSteps,
  PAID: () => ['shareSaleProceeds'],
};

/** The next step of each sale, for people with a role who can take it now. */
export async function nextSaleSteps(
  sales: readonly JointSaleDocument[],
  viewer: Viewer,
  models: ReadModels,
): Promise<ToDo[]> {
  const underway = sales.map(async ({ id, phase }) => {
    const { state } = await models.load<JointSaleState>(jointSaleStream(viewer.association, id));
    return { id, steps: state.status === 'UNDERWAY' ? (steps[phase]?.(state) ?? []) : [] };
  });
  return nextSteps(saleCommands, await Promise.all(underway), viewer, models);
}
