// Joins the state, the commands and the deadlines of an order round.
import { sumBy } from 'es-toolkit';
import { daysAfter, Decimal, type Aggregate, type Deadline, type Instant } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { plainSnapshot } from '../../framework/snapshot';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { progressDeadline, progressDeadlines, stepOf } from '../../parts/progress';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { phoneOrderDeadlines, unopposedOrder } from './commands/phone-order';
import { roundApproval } from './commands/round-command';
import type { RoundEvent } from './events';
import { evolveRound } from './evolve';
import { basketsIn, type Round, type RoundState } from './state';

/** The round fails unless it is ordered by this time, so that baskets don't bind their members for ever. */
export const orderDueAt = ({ closesAt }: Pick<Round, 'closesAt'>): Instant => daysAfter(closesAt, 14);

function deadlines(state: RoundState): Deadline[] {
  if (state.status === 'CLOSED') return [{ name: 'order', due: orderDueAt(state) }, ...phoneOrderDeadlines(state)];
  if (state.status !== 'OPEN') return [];
  return [
    { name: 'baskets', due: state.closesAt },
    ...phoneOrderDeadlines(state),
    ...(state.terms.minimumOrder?.minor ? progressDeadlines(state) : []),
  ];
}

function passDeadline(state: RoundState, { name }: Deadline): RoundEvent[] {
  const round = requireExisting(state);
  const { roundId, terms, openedIn } = round;
  if (round.words.has(name)) return [unopposedOrder(round, name)];
  // The deadline `baskets` closes the baskets, and `order` lets the round fail.
  if (name !== progressDeadline)
    return [{ type: name === 'order' ? 'OrderRoundFailed' : 'BasketsClosed', data: { roundId } }];
  // The deadline for progress publishes how near the baskets are to the minimum order.
  const goods = new Decimal(sumBy(basketsIn(round), (basket) => basket.goods));
  return [
    { type: 'PoolProgressTold', data: { progress: stepOf(goods, new Decimal(terms.minimumOrder!.minor), openedIn) } },
  ];
}

export const orderRound: Aggregate<RoundState, RoundEvent> = {
  category: 'orderRound',
  initial: { status: 'ABSENT' },
  evolve: evolveRound,
  commands: [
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
    ...confirmationCommands<Round, RoundEvent, 'roundId'>('OrderRound', roundApproval, [
      commands.SetBasket,
      commands.MoveRoundBasket,
      commands.CorrectBasket,
      commands.AnswerNewPrices,
    ]),
  ],
  deadlines,
  passDeadline,
  snapshot: plainSnapshot(5),
};
