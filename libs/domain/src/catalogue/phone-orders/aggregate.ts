// Adds orders by phone to an aggregate. A waiting order ends when its member answers itself, and lapses when it is too
// late to confirm it. It never binds by silence.
import type {
  ActionKind,
  AnyAggregate,
  AnyCommandDefinition,
  Command,
  Deadline,
  DomainEvent,
  Instant,
} from '@jointly/kernel';
import { isByPhone, rejectLapsedPapers, rejectReplacedPapers, type UnconfirmedCommands } from '../../authority';
import { isOvertakenBy, withOwnAnswers, type AnsweredAction } from './answers';
import * as phone from './commands';

const commandsByCategory: Readonly<Record<string, readonly AnyCommandDefinition[] | undefined>> = {
  bulkPurchase: [phone.MakeCommitmentByPhone, phone.WithdrawFromPurchaseByPhone],
  jointSale: [phone.PromiseToSellByPhone],
  funding: [phone.PledgeByPhone, phone.WithdrawPledgeByPhone],
  sharedAsset: [phone.RequestBookingByPhone],
  // A round has its own command for orders by phone.
  orderRound: undefined,
  consortium: undefined,
  campaign: undefined,
  recordedAction: undefined,
} satisfies Record<ActionKind | 'funding', unknown>;

/** Promises can't be confirmed after these events. A purchase waits for its orders, and a funding ends its own. */
const closingEvents = ['SaleContractProposed', 'SaleContracted'];

/** A joint action that does not exist yet has no `words`. */
type State = Partial<AnsweredAction>;

/** Adds the end of each waiting order that these events make pointless, unless they end it themselves. */
function withEndedOrders({ words }: State, events: readonly DomainEvent[]): readonly DomainEvent[] {
  if (!words?.some(isByPhone)) return events;
  const orders = words.filter(isByPhone).deleteAll(events.map(({ data }) => data['wordId'] as string));
  if (events.some(({ type }) => closingEvents.includes(type)))
    return [...events, ...rejectLapsedPapers({ words: orders })];
  const overtaken = orders.filter((order) => events.some((event) => isOvertakenBy(order, event)));
  const members = new Set(overtaken.map(({ enterpriseId }) => enterpriseId).values());
  return [...events, ...[...members].flatMap((member) => rejectReplacedPapers({ words: overtaken }, member))];
}

const endingOrders = (definition: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  decide(command: Command, state: State, known: object) {
    const decision = definition.decide(command, state, known);
    return decision.refusal ? decision : { ...decision, events: withEndedOrders(state, decision.events) };
  },
});

/** A waiting booking lapses when its time begins. The deadline is named after its id. */
const listBookingDeadlines = (words: UnconfirmedCommands | undefined): Deadline[] =>
  [...(words?.values() ?? [])]
    .filter(({ byPhone, said }) => byPhone && said['start'])
    .map(({ wordId, said }) => ({ name: wordId, due: said['start'] as Instant }));

export function withPhoneOrders(aggregate: AnyAggregate): AnyAggregate {
  const phoneCommands = commandsByCategory[aggregate.category];
  if (!phoneCommands) return aggregate;
  return {
    ...aggregate,
    commands: [...aggregate.commands.map(endingOrders), ...phoneCommands],
    evolve: (state, event) => withOwnAnswers(aggregate.evolve(state, event) as AnsweredAction, event),
    deadlines: (state: State) => [...(aggregate.deadlines?.(state) ?? []), ...listBookingDeadlines(state.words)],
    passDeadline: (state: State, deadline, now) =>
      state.words?.has(deadline.name)
        ? rejectLapsedPapers({ words: state.words.filter(({ wordId }) => wordId === deadline.name) })
        : withEndedOrders(state, aggregate.passDeadline?.(state, deadline, now) ?? []),
  };
}
