// Nobody can pay while an association is closed. After the reopening, members get a week for what fell due meanwhile.
// A bill that was overdue before keeps its due date. Its account notes the closed days, which then don't count as late.
import { chunk, isEqual } from 'es-toolkit';
import { accept, daysAfter, defineCommand, ifSet, later, optional, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { defineProcessManager } from '../../framework/process-manager';
import { idSchema, instantSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { daysAfterClosure } from '../../party-states/association/closures';
import type { LeavingEvent } from '../../party-states/association/leaving';
import { endOfDueDay } from '../due-day';
import { partySchema, type AccountEvent } from '../events';
import { sumShown } from '../member-record/shown-amounts';
import { currentDueDate, type AccountState, type OpenAccount } from '../state/account';
import { openItems } from '../state/balances';
import { itemsWithLoss } from '../state/items';
import { accountOfCommand } from './account-command';

const mostDebtsInEvent = 1000;

const fields = { party: partySchema, book: optional(idSchema), closedAt: instantSchema, reopenedAt: instantSchema };
type Input = FieldValues<typeof fields>;

/** Lists the debts that were open at the closing and lost time to it, each with its due date from now on. */
function listInterruptedDebts(account: OpenAccount, { closedAt, reopenedAt }: Input, timeZone: string) {
  const endOfWeek = daysAfter(reopenedAt, daysAfterClosure);
  return openItems(account).flatMap((debt) => {
    const { itemId, action, open, lost } = debt;
    const dueAt = currentDueDate(account.items, debt);
    // `sumShown` gives the amount that the account showed as open at that time.
    if (!dueAt || dueAt >= endOfWeek || sumShown([debt], closedAt) === 0) return [];
    const wasOverdue = endOfDueDay(dueAt, timeZone) < closedAt;
    return { itemId, ...ifSet({ action }), open, ...(lost > 0 && { lost }), dueAt: wasOverdue ? dueAt : endOfWeek };
  });
}

/**
 * Lists the overdue debts that are wholly written off. They may still be paid, and their delay is then counted. Unlike
 * interrupted debts, they have nothing open and never get a new due date. They are listed only to note the closed days.
 */
function listLostDebts({ items }: OpenAccount, { closedAt }: Input, timeZone: string) {
  return itemsWithLoss(items).flatMap((debt) => {
    const { itemId, action, minor, open, lost } = debt;
    const dueAt = currentDueDate(items, debt);
    if (minor < 0 || open > 0 || !dueAt || endOfDueDay(dueAt, timeZone) >= closedAt) return [];
    return { itemId, ...ifSet({ action }), open, lost, dueAt };
  });
}

export const PostponeDebts = defineCommand<Input, AccountState, AssociationLookups, AccountEvent>({
  type: 'PostponeDebts',
  description: 'The system gives a member back the time to pay that it lost while the association was closed.',
  input: objectSchema(fields),
  stream: accountOfCommand,
  lookups: ({ association }) => ({ association: associationStream(association) }),
  policies: [systemOnly],
  decide({ data }, account, { association }) {
    const { timeZone } = requireExisting(association.state);
    // The closure is noted in whole days: after a closing on 3 May and a reopening on 10 May, these are 4 to 10 May.
    // `endOfDueDay` counts midnight towards the day before. The added millisecond keeps it in its own day.
    const endOfDay = (at: Instant) => endOfDueDay(later(at, 1), timeZone);
    const closure = { from: endOfDay(data.closedAt), until: endOfDay(data.reopenedAt) };
    if (account.status === 'ABSENT' || account.closures?.some((noted) => isEqual(noted, closure))) return accept();
    const debts = [...listInterruptedDebts(account, data, timeZone), ...listLostDebts(account, data, timeZone)];
    const events = chunk(debts, mostDebtsInEvent).map((standing): AccountEvent => ({
      type: 'DebtsPostponed',
      data: { ...account.whose, closure, matches: [], standing },
    }));
    return accept<AccountEvent>(...events);
  },
});

export const reopeningProcess = defineProcessManager<LeavingEvent>('reopening', {
  AssociationReopened: ({ data: { closedAt, debtors }, recordedAt: reopenedAt }) =>
    debtors.map(({ enterpriseId: id, book }) => ({
      type: PostponeDebts.type,
      data: { party: { kind: 'MEMBER', id }, ...ifSet({ book }), closedAt, reopenedAt },
    })),
});
