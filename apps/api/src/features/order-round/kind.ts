// How order rounds appear in the list of joint actions and among people's tasks.
import { orderDueAt, type RoundPhase } from '@jointly/domain';
import type { OrderRoundDocument } from '@jointly/read-models';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { findRhythmsWithoutPrices } from './rhythm.fields';
import { roundList } from './round.fields';
import {
  findBasketsToFill,
  findNewerPrices,
  findPricesToAnswer,
  findRoundSteps,
  findTakingsToConfirm,
  roundCommands,
} from './tasks';

const stages: Readonly<Record<RoundPhase, ActionStage>> = {
  OPEN: 'GATHERING',
  CLOSED: 'GATHERING',
  ORDERED: 'RUNNING',
  RECEIVED: 'SETTLING',
  BILLED: 'CLOSED',
  CANCELLED: 'CANCELLED',
  FAILED: 'FAILED',
};

export const roundKind: Kind = {
  type: 'OrderRound',
  targets: [roundCommands],
  list: roundList,
  stages,
  supplierOf: async ({ supplierId }: OrderRoundDocument) => supplierId,
  dueAt: (round: OrderRoundDocument) =>
    ({ OPEN: round.closesAt, CLOSED: orderDueAt(round) })[round.phase as string] ?? null,
  tasks: [
    findRoundSteps,
    findNewerPrices,
    findTakingsToConfirm,
    findBasketsToFill,
    findPricesToAnswer,
    findRhythmsWithoutPrices,
  ],
};
