// What mediators take off a bill is booked as a loss, but its tax is no longer owed. Other joint actions correct that
// with a credit note. A record has none, so this command calculates the tax from the record's present state.
import { accept, Decimal, money, sumMinor, type Money, type StreamState } from '@jointly/kernel';
import { idSchema } from '../../framework/schemas';
import { accountStream, recordedActionStream } from '../../framework/streams';
import { findItem, type AccountState } from '../state/account';
import { isChangeByDispute } from '../state/item-ids';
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

const toTransferId = (changeId: string): string => `${changeId}_tax`;

export const PostDisputedTax = systemCommand({
  type: 'PostDisputedTax',
  description: 'The system corrects the tax that is owed after a dispute has changed the bill of a recorded action.',
  fields: { memberId: idSchema, changeId: idSchema },
  lookups: ({ association, data }) => ({
    record: recordedActionStream(association, data.action.id),
    member: accountStream(association, data.memberId),
  }),
  decide: (command, account, { record, member }: Lookups) => {
    const { party, action, memberId, changeId } = command.data;
    if (member.state.status === 'ABSENT') return accept();
    const changes = itemsForSameThing(member.state.items, { action }).filter(isChangeByDispute);
    const posted = sumMinor(changes.flatMap(({ itemId }) => findItem(account, toTransferId(itemId)) ?? []));
    const tax = calculateTaxIn(-sumMinor(changes), record.state.current, memberId);
    const amount = money(tax - posted, member.state.currency);
    const data = { party, action, itemId: toTransferId(changeId), amount, against: 'loss', to: 'tax' };
    return PostTransfer.decide({ ...command, data }, account, {});
  },
});
