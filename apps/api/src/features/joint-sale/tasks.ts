// What officers and members have to do in joint sales.
import {
  jointSale,
  jointSaleStream,
  PromiseToSell,
  type JointSalePhase,
  type JointSaleState,
  type Sale,
} from '@jointly/domain';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextStep, type Steps, type StepsByPhase } from '../joint-actions/next-step';
import { askToAnswer, searchLimit, type FindTasks } from '../joint-actions/tasks';
import { partsOfSale } from './sale.fields';

export const saleCommands: CommandTarget = { aggregate: jointSale, id: 'saleId', parts: partsOfSale };

/** Goods that members delivered are sent to the buyer in lots, and the result of each lot is recorded. */
function listLotSteps({ deliveries, lots }: Sale): Steps {
  const sent = new Set([...lots.values()].flatMap((lot) => lot.deliveries.map(({ deliveryId }) => deliveryId)));
  return [
    deliveries.keySeq().some((id) => !sent.has(id)) && 'sendSaleLot',
    lots.some(({ result }) => !result) && 'recordSaleLotResult',
  ];
}

const steps: StepsByPhase<JointSalePhase, Sale> = {
  OPEN: ({ gatePrices, offers, proposed }) => [
    gatePrices.length === 0 && 'noteGatePrices',
    offers.isEmpty() ? 'recordSaleOffer' : !proposed && 'proposeSaleContract',
  ],
  CONTRACTED: (sale) => [...listLotSteps(sale), 'recordSaleDelivery'],
  COLLECTING: (sale) => [...listLotSteps(sale), 'recordSaleDelivery'],
  DELIVERED: listLotSteps,
  PAID: () => ['shareSaleProceeds'],
};

/** Open sales that one of the viewer's enterprises has not answered, and the next steps of officers. */
export const findSaleTasks: FindTasks = async (search) => {
  const { viewer, own, models } = search;
  const { entries } = await models.jointSales.sales({ first: searchLimit });
  const open = entries.filter(({ phase }) => phase === 'OPEN');
  const toPromise = await flatMapAsync(open, async ({ id }) => {
    const parts = await models.jointSales.memberParts(id, own);
    return askToAnswer(own, parts, { definition: PromiseToSell, input: { saleId: id }, subjectId: id });
  });
  if (!viewer.hasOfficeAnywhere) return toPromise;
  const nextSteps = await flatMapAsync(entries, async ({ id, phase }) => {
    const { state } = await models.load<JointSaleState>(jointSaleStream(viewer.association, id));
    return state.status === 'UNDERWAY' ? findNextStep(saleCommands, id, steps[phase]?.(state), search) : [];
  });
  return [...toPromise, ...nextSteps];
};
