// Joins the state, the commands and the deadlines of an order round.
import { sumBy } from 'es-toolkit';
import { daysAfter, Decimal, orThrow, type Aggregate, type Deadline, type Instant } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { plainSnapshot } from '../../framework/snapshot';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { progressDeadline, progressDeadlines, calculateProgressStep } from '../../parts/progress';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { phoneOrderDeadlines, unopposedOrder } from './commands/phone-order';
import { roundApproval } from './commands/round-command';
import type { RoundEvent } from './events';
import { evolveRound } from './evolve';
import { listCountingBaskets, type Round, type RoundState } from './state';

const daysToPlaceOrder = 14;

/** The round fails unless it is ordered by this time, so that baskets don't bind their members for ever. */
export const orderDueAt = ({ closesAt }: Pick<Round, 'closesAt'>): Instant => daysAfter(closesAt, daysToPlaceOrder);

function deadlines(state: RoundState): Deadline[] {
  if (state.status === 'CLOSED') return [{ name: 'order', due: orderDueAt(state) }, ...phoneOrderDeadlines(state)];
  if (state.status !== 'OPEN') return [];
  const hasMinimumOrder = (state.terms.minimumOrder?.minor ?? 0) !== 0;
  return [
    { name: 'baskets', due: state.closesAt },
    ...phoneOrderDeadlines(state),
    ...(hasMinimumOrder ? progressDeadlines(state) : []),
  ];
}

/** Publishes, in coarse steps, how near the baskets are to the supplier's minimum order. */
function progressEvent(round: Round): RoundEvent {
  const minimumOrder = orThrow(round.terms.minimumOrder, 'the minimum order of the round');
  const goods = new Decimal(sumBy(listCountingBaskets(round), (basket) => basket.goods));
  const progress = calculateProgressStep(goods, new Decimal(minimumOrder.minor), round.openedIn);
  return { type: 'PoolProgressTold', data: { progress } };
}

function passDeadline(state: RoundState, { name }: Deadline): RoundEvent[] {
  const round = requireExisting(state);
  const { roundId } = round;
  // An order by phone binds its member unless the member objects in time. Until then it waits among the unconfirmed
  // commands (`words`), and its id there is the name of its deadline.
  if (round.words.has(name)) return [unopposedOrder(round, name)];
  if (name === progressDeadline) return [progressEvent(round)];
  if (name === 'order') return [{ type: 'OrderRoundFailed', data: { roundId } }];
  return [{ type: 'BasketsClosed', data: { roundId } }];
}

export const orderRound: Aggregate<RoundState, RoundEvent> = {
  category: 'orderRound',
  initial: { status: 'ABSENT' },
  evolve: evolveRound,
  commands: [
    // This takes all commands of the module. The named ones come first, since programs may rely on their order.
    ...collectCommands(commands, [
      'OpenOrderRound',
      'ChangeRoundDeadline',
      'ChangeRoundCollection',
      'SetBasket',
      'RecordPhoneOrder',
      'PlaceRoundOrder',
      'RecordRoundReceipt',
      'RecordRoundHandOut',
      'RecordRoundEmpties',
      'RecordRoundInvoice',
      'VoidRoundInvoice',
      'BillRound',
      'CancelOrderRound',
      'SetRoundPlaces',
      'ChooseRoundPlace',
      'AssignRoundPlace',
    ]),
    // These can be recorded from a signed paper. Another person then confirms or rejects the record.
    ...confirmationCommands<Round, RoundEvent, 'roundId'>('OrderRound', roundApproval, [
      commands.SetBasket,
      commands.MoveRoundBasket,
      commands.CorrectBasket,
      commands.AnswerNewPrices,
    ]),
  ],
  deadlines,
  passDeadline,
  deadlinesEndWith: ['RoundOrderPlaced'],
  // The state can be stored as plain JSON. The number is the version of that form, which must rise when the state changes.
  snapshot: plainSnapshot(10),
};
