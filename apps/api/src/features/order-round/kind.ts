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
import { listOfficersSteps } from './next-step.fields';
import { findBasketsToCollect } from './coming-up';

/** Maps each phase of a round to one of the stages that all kinds of joint action share. */
const stages: Readonly<Record<RoundPhase, ActionStage>> = {
  OPEN: 'GATHERING',
  CLOSED: 'GATHERING',
  ORDERED: 'RUNNING',
  RECEIVED: 'SETTLING',
  BILLED: 'CLOSED',
  CANCELLED: 'CANCELLED',
  FAILED: 'FAILED',
};

function findDeadline(round: OrderRoundDocument) {
  if (round.phase === 'OPEN') return round.closesAt;
  return round.phase === 'CLOSED' ? orderDueAt(round) : null;
}

export const roundKind: Kind = {
  type: 'OrderRound',
  steps: listOfficersSteps,
  targets: [roundCommands],
  list: roundList,
  stages,
  supplierOf: async ({ supplierId }: OrderRoundDocument) => supplierId,
  dueAt: findDeadline,
  comingUp: findBasketsToCollect,
  tasks: [
    findRoundSteps,
    findNewerPrices,
    findTakingsToConfirm,
    findBasketsToFill,
    findPricesToAnswer,
    findRhythmsWithoutPrices,
  ],
};
