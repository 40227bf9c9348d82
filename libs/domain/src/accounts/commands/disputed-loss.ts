// Corrects the books after a dispute has lowered a member's bill for a record, which is a joint action that was entered
// afterwards. The whole reduction is first booked as a loss. A record has no credit note, so this command moves the
// part that is no loss: tax that is no longer owed, or income that was not earned.
//
// Example: mediators take 30 off a bill of 100 plus 20 tax. The association owes 5 less tax, and its loss is 25.
import { accept, money, sumMinor, type Money, type StreamState } from '@jointly/kernel';
import { idSchema } from '../../framework/schemas';
import { accountStream, recordedActionStream } from '../../framework/streams';
import { prorate } from '../../parts/tax';
import type { Action } from '../events';
import { Postings } from '../rules/postings';
import { findItem, openAccount, type AccountState, type Item, type OpenAccount } from '../state/account';
import { postingDateField } from '../state/dates';
import { followsFrom, isChangeByDispute } from '../state/item-ids';
import { itemsOfAction } from '../state/items';
import { itemsForSameThing } from '../state/same-thing';
import { systemCommand } from './system-command';

/** What this command reads of the record. `isTurnover` says that its bills were booked as income. */
interface Version {
  readonly kind: string;
  readonly settlement: string;
  readonly isTurnover?: boolean;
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
  return prorate(minor, part.tax.minor, bill);
}

/**
 * Divides a reduction among three ledger accounts: `tax`, a campaign's `income`, and the income from a machine's `use`.
 * The rest stays a loss.
 */
function splitReduction(minor: number, version: Version | undefined, memberId: string) {
  const kindOfTurnover = version?.settlement === 'BILLED' && version.isTurnover ? version.kind : undefined;
  const tax = calculateTaxIn(minor, version, memberId);
  return {
    tax,
    income: kindOfTurnover === 'CAMPAIGN' ? minor : 0,
    use: kindOfTurnover === 'MACHINE' ? minor - tax : 0,
  };
}

/** Lists the transfers that were posted for these changes of a bill. A transfer's id begins with that of its change. */
const listTransfers = ({ items }: OpenAccount, action: Action, changes: readonly Item[]): Item[] =>
  itemsOfAction(items, action).filter(({ itemId }) => changes.some((change) => followsFrom(itemId, change.itemId)));

export const MoveDisputedLoss = systemCommand({
  type: 'MoveDisputedLoss',
  description: 'The system corrects the tax or the income after a dispute has changed the bill of a recorded action.',
  fields: { memberId: idSchema },
  lookups: ({ association, data }) => ({
    record: recordedActionStream(association, data.action.id),
    member: accountStream(association, data.memberId),
  }),
  decide: (command, state, { record, member }: Lookups) => {
    const { party, action, memberId } = command.data;
    if (member.state.status === 'ABSENT') return accept();
    const changes = itemsForSameThing(member.state.items, { action }).filter(isChangeByDispute);
    const lastChange = changes.at(-1);
    if (!lastChange) return accept();
    const { currency } = member.state;
    const account = openAccount(state, { party, amount: money(0, currency) });
    const date = postingDateField({ ...command, data: {} });
    const postings = new Postings(account, command.now);
    // Only the difference from earlier transfers is posted, so a repeated command changes nothing.
    for (const [to, minor] of Object.entries(splitReduction(-sumMinor(changes), record.state.current, memberId))) {
      const earlier = listTransfers(account, action, changes).filter((transfer) => transfer.to === to);
      const usualId = `${lastChange.itemId}_${to}`;
      const itemId = findItem(account, usualId) ? `${usualId}${earlier.length}` : usualId;
      const amount = money(minor - sumMinor(earlier), currency);
      if (amount.minor !== 0) postings.post({ kind: 'TRANSFER', itemId, action, amount, against: 'loss', to, ...date });
    }
    return accept(...postings.events);
  },
});
