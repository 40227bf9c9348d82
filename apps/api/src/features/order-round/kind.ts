// How order rounds appear in the list of joint actions, and what members are told of them.
import { orderDueAt, type RoundPhase } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';
import type { OrderRoundDocument } from '@jointly/read-models';
import type { ActionStage, Kind } from '../joint-actions/kind';
import { isRecent, type Outcome } from '../joint-actions/outcomes';
import { searchLimit } from '../joint-actions/tasks';
import { roundList } from './round.fields';
import { findBasketsToFill, findRoundSteps, roundCommands } from './tasks';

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
  tasks: [findRoundSteps, findBasketsToFill],
  outcomes,
};

const became: Readonly<Partial<Record<RoundPhase, Outcome['became']>>> = {
  ORDERED: 'GOES_AHEAD',
  FAILED: 'FAILED',
  CANCELLED: 'CANCELLED',
};

/** Tells members with a basket what became of a round, or that their basket was left out of its order. */
async function outcomes(own: readonly EnterpriseId[], models: ReadModels): Promise<Outcome[]> {
  const { entries } = await models.orderRounds.rounds({ first: searchLimit }, { phase: Object.keys(became) });
  const recent = entries.filter(({ calledOffAt, orderedAt }) => isRecent(calledOffAt ?? orderedAt, models));
  const found = recent.map(async ({ id: subjectId, title, phase }) =>
    (await models.orderRounds.roundAnswers(subjectId, own)).flatMap(({ enterpriseId, status }): Outcome[] =>
      status === 'EMPTY'
        ? []
        : [
            {
              subjectId,
              enterpriseId,
              title,
              became: status === 'FILLED' || phase !== 'ORDERED' ? became[phase]! : 'LEFT_OUT',
            },
          ],
    ),
  );
  return (await Promise.all(found)).flat();
}
