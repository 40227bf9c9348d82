// The system counts what each party has paid for a joint action, and releases advances when the joint action is over.
// A "taking" is the total that one party has paid so far for one kind of thing (`of`), such as use or an advance. It is
// negative if the party received money. The "pool" is the state that holds all takings of one joint action.
import { uniqBy, sumBy } from 'es-toolkit';
import { described, moneySchema, money, accept, type StreamState } from '@jointly/kernel';
import { wholeActionSchema, partySchema, takingSchema, type WholeAction } from '../accounts/events/schemas';
import type { AccountState } from '../accounts/state/account';
import { endsWithAction } from '../accounts/pool';
import { calculateNetReceived } from '../accounts/state/takings';
import { commandsIn } from '../framework/commands-in';
import { objectSchema } from '../framework/schemas';
import { bookOf, accountStream, associationBook, sharingOutStream } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import type { SharingOutEvent } from './events';
import { takingKey, type SharingOutState } from './state';

type AccountsLookups = Record<string, StreamState<AccountState>>;

const { command: systemCommand } = commandsIn<
  SharingOutState,
  SharingOutEvent,
  AccountsLookups,
  { readonly action: WholeAction }
>({
  stream: ({ association, data }) => sharingOutStream(association, data.action.id),
  input: (fields) => objectSchema({ action: wholeActionSchema, ...fields }),
  allowed: [systemOnly],
});

export const CountTakings = systemCommand({
  type: 'CountTakings',
  description: 'The system records what a party has paid for a joint action so far, or is owed for it.',
  fields: {
    party: partySchema,
    of: takingSchema.properties.of,
    amount: described(moneySchema, 'The amount when the event was recorded. The account’s present amount counts.'),
  },
  // A consortium's founder can have accounts in two books: the association keeps what is paid before registration.
  lookups: ({ association, data: { party, action } }) => {
    const book = bookOf(action.id);
    return {
      account: accountStream(association, party.id),
      ...(book !== associationBook && { ownersAccount: accountStream(association, party.id, book) }),
    };
  },
  decide: ({ data }, state, accounts) => {
    const { action, party, of: kind } = data;
    // The amount in the command may be out of date, so the total is read from the accounts.
    const minor = sumBy(Object.values(accounts), (account) => calculateNetReceived(account.state, action, kind));
    const amount = money(minor, data.amount.currency);
    const pool = state.status === 'OPEN' ? state : undefined;
    const countedBefore = pool?.takings.get(takingKey(kind, party))?.minor ?? 0;
    if (countedBefore === amount.minor) return accept();
    const events: SharingOutEvent[] = [{ type: 'TakingsCounted', data: { ...data, amount } }];
    // An advance that is paid after the joint action has ended is released at once.
    const isLate = pool?.isOver && endsWithAction(kind) && amount.minor !== 0;
    if (isLate) events.push({ type: 'AdvancesReleased', data: { action, parties: [party] } });
    return accept(...events);
  },
});

export const ReleaseAdvances = systemCommand({
  type: 'ReleaseAdvances',
  description: 'The system releases what is left of advances and deposits when a joint action is over.',
  decide: ({ data: { action } }, state) => {
    const pool = state.status === 'OPEN' ? state : undefined;
    const takings = pool ? [...pool.takings.values()] : [];
    const unreleasedTakings = takings.filter(({ of: kind, minor }) => endsWithAction(kind) && minor !== 0);
    const parties = uniqBy(
      unreleasedTakings.map(({ party }) => party),
      ({ id }) => id,
    );
    // The first of these events also marks the joint action as over. So it is recorded even if no advance is left.
    return pool?.isOver && parties.length === 0
      ? accept()
      : accept({ type: 'AdvancesReleased', data: { action, parties } });
  },
});
