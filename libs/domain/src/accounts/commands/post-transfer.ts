import { omit } from 'es-toolkit';
import { moneySchema, optional, accept } from '@jointly/kernel';
import { idSchema } from '../../framework/schemas';
import { ledgerAccountSchema } from '../events/schemas';
import { Postings } from '../rules/postings';
import { findItem, openAccount } from '../state/account';
import { dateField, postingDateField } from '../state/dates';
import { soldPartId, splitOffSoldPart } from '../state/store';
import { partyAndBook } from './account-command';
import { systemCommand } from './system-command';

/** Moves an amount from the ledger account `against` to the account `to`. A negative amount goes the other way. */
export const PostTransfer = systemCommand({
  type: 'PostTransfer',
  description:
    'The system moves an amount within the book because of a joint action: an asset’s loss of value, or an amount from or into the reserve.',
  fields: {
    itemId: idSchema,
    amount: moneySchema,
    against: ledgerAccountSchema,
    to: ledgerAccountSchema,
    undoes: optional(idSchema),
    ...dateField,
  },
  // Earlier releases sent some transfers without a date, and a process repeats them after a restore.
  foundByServer: ['datedAt'],
  decide: (command, state) => {
    const { now, data } = command;
    const transfer = { ...omit(data, ['party', 'book']), ...postingDateField(command) };
    const isPosted = [transfer.itemId, soldPartId(transfer.itemId)].some((id) => findItem(state, id));
    if (transfer.amount.minor === 0 || isPosted) return accept();
    const account = openAccount(state, { ...partyAndBook(data), amount: transfer.amount });
    const postings = new Postings(account, now);
    for (const part of splitOffSoldPart(account, { kind: 'TRANSFER', ...transfer })) postings.post(part);
    return accept(...postings.events);
  },
});
