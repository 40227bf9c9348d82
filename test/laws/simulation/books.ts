// Reads the accounts and the members' invoices of a play. It knows nothing of the indicators.
import { sumBy } from 'es-toolkit';
import { findMemberInvoice, type AccountEvent } from '@jointly/domain';
import type { PlainAccount, World } from '@jointly/domain/testing';
import type { RecordedEvent } from '@jointly/kernel';
import type { SimulatedWorld } from './simulated-world';

/** The items of all accounts as they stand. */
export const listItems = (world: SimulatedWorld) =>
  [...world.streams]
    .filter((stream) => stream.startsWith('account-'))
    .map((stream) => world.state<PlainAccount>(stream))
    .filter(({ status }) => status === 'OPEN')
    .flatMap(({ whose, items }) => [...items.values()].map((item) => ({ ...item, whose })));
export type AccountItem = ReturnType<typeof listItems>[number];

/** Lists the obligations that are still open, whether the party owes them or is owed them. */
export const listDebts = (world: SimulatedWorld): AccountItem[] =>
  listItems(world).filter(({ kind, open }) => kind === 'OBLIGATION' && open > 0);

export const isMembersBill = ({ whose, kind, minor, undoes }: AccountItem): boolean =>
  whose.party.kind === 'MEMBER' && kind === 'OBLIGATION' && minor > 0 && undoes === undefined;

/** Whether it credits what a member paid to a record's supplier, or takes that back. */
export const isOutlay = ({ action }: { action?: { part?: string } }): boolean => action?.part === 'outlay';

export const listPostings = ({ log }: World) =>
  (log as RecordedEvent<AccountEvent>[]).flatMap((event) => (event.type === 'ItemPosted' ? [event.data] : []));

/** Lists the members' invoices and credit notes for a joint action. */
export const listInvoices = ({ log }: World, actionId: string) =>
  log.flatMap((event) => {
    const invoice = findMemberInvoice(event);
    const action = event.data['action'] as { id: string } | undefined;
    if (!invoice) return [];
    const belongsToAction = action ? action.id === actionId : event.stream.endsWith(`.${actionId}`);
    return belongsToAction ? [invoice] : [];
  });

/** Adds up what is left of the items after reversals. An item in favour of the party counts below zero. */
export const sumChargedItems = (items: readonly AccountItem[]): number =>
  sumBy(items, ({ minor, left }) => Math.sign(minor) * left);

/** Adds up what the parties pay in the end: what they were charged, less what was written off. */
export const sumPayable = (items: readonly AccountItem[]): number =>
  sumChargedItems(items) - sumBy(items, ({ minor, lost }) => Math.sign(minor) * lost);
