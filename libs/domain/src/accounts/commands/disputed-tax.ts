// What mediators take off a bill is booked as a loss, but its tax is no longer owed. Other joint actions correct that
// with a credit note. A record has none, so this command calculates the tax from the record's present state.
import { accept, Decimal, money, sumMinor, type Money, type StreamState } from '@jointly/kernel';
import { idSchema } from '../../framework/schemas';
import { accountStream, recordedActionStream } from '../../framework/streams';
import type { Action } from '../events';
import { findItem, type AccountState, type Item } from '../state/account';
import { isChangeByDispute } from '../state/item-ids';
import { itemsOfAction } from '../state/items';
import { itemsForSameThing } from '../state/same-thing';
import { PostTransfer } from './post-transfer';
import { systemCommand } from './system-command';

interface Version {
  readonly settlement: string;
  readonly salesTax?: string;
  readonly parts: readonly { readonly enterpriseId: string; readonly amount: Money; readonly tax: Money }[];
}
type Lookups = {
  readonly record: StreamState<{ readonly current?: Version }>;
  readonly member: StreamState<AccountState>;
};

/** The tax that the association owes on this much of a member's bill, in minor units. */
function calculateTaxIn(minor: number, version: Version | undefined, memberId: string): number {
  const owesTax = version?.settlement === 'BILLED' && Number(version.salesTax) > 0;
  const part = version?.parts.find(({ enterpriseId }) => enterpriseId === memberId);
  if (!owesTax || !part?.tax.minor) return 0;
  const bill = part.amount.minor + part.tax.minor;
  return Decimal.mul(minor, part.tax.minor).div(bill).round().toNumber();
}

/** A transfer's id begins with that of the change on the member's account that it follows. */
function listTaxTransfers(account: AccountState, action: Action, changes: readonly Item[]): Item[] {
  const items = account.status === 'ABSENT' ? [] : itemsOfAction(account.items, action);
  return items.filter(({ itemId, to }) => to === 'tax' && changes.some((change) => itemId.startsWith(change.itemId)));
}

export const PostDisputedTax = systemCommand({
  type: 'PostDisputedTax',
  description: 'The system corrects the tax that is owed after a dispute has changed the bill of a recorded action.',
  fields: { memberId: idSchema },
  lookups: ({ association, data }) => ({
    record: recordedActionStream(association, data.action.id),
    member: accountStream(association, data.memberId),
  }),
  decide: (command, account, { record, member }: Lookups) => {
    const { party, action, memberId } = command.data;
    if (member.state.status === 'ABSENT') return accept();
    const changes = itemsForSameThing(member.state.items, { action }).filter(isChangeByDispute);
    const lastChange = changes.at(-1);
    if (!lastChange) return accept();
    const transfers = listTaxTransfers(account, action, changes);
    const usualId = `${lastChange.itemId}_tax`;
    const itemId = findItem(account, usualId) ? `${usualId}${transfers.length}` : usualId;
    const tax = calculateTaxIn(-sumMinor(changes), record.state.current, memberId);
    const amount = money(tax - sumMinor(transfers), member.state.currency);
    const data = { party, action, itemId, amount, against: 'loss', to: 'tax' };
    return PostTransfer.decide({ ...command, data }, account, {});
  },
});
