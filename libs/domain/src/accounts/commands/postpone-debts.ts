// Nobody can pay while an association is closed. So after the reopening, members get a week for what fell due meanwhile.
import { chunk } from 'es-toolkit';
import { accept, daysAfter, defineCommand, ifSet, optional, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { defineProcessManager } from '../../framework/process-manager';
import { idSchema, instantSchema, objectSchema, type FieldValues } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { daysAfterClosure, type LeavingEvent } from '../../party-states/association/leaving';
import { endOfDueDay } from '../due-day';
import { partySchema, type AccountEvent } from '../events';
import { listOpenAmounts } from '../member-record/open-amounts';
import { sumShown } from '../member-record/time-to-pay';
import type { AccountState, Item } from '../state/account';
import { openItems } from '../state/balances';
import { accountOfCommand } from './account-command';

const mostDebtsInEvent = 1000;

const fields = { party: partySchema, book: optional(idSchema), closedAt: instantSchema, dueAt: instantSchema };

export const PostponeDebts = defineCommand<FieldValues<typeof fields>, AccountState, AssociationLookups, AccountEvent>({
  type: 'PostponeDebts',
  description: 'The system postpones the debts that were not overdue when the association was closed.',
  input: objectSchema(fields),
  stream: accountOfCommand,
  lookups: ({ association }) => ({ association: associationStream(association) }),
  policies: [systemOnly],
  decide({ data: { closedAt, dueAt } }, account, { association }) {
    if (account.status === 'ABSENT') return accept();
    const { timeZone } = requireExisting(association.state);
    const lostTime = (at: Instant) => at < dueAt && endOfDueDay(at, timeZone) >= closedAt;
    const isPostponed = (debt: Item): boolean => {
      const [firstAmount] = listOpenAmounts(account, debt, timeZone);
      return firstAmount !== undefined && lostTime(firstAmount.dueAt) && sumShown([debt], closedAt) > 0;
    };
    const debts = openItems(account)
      .filter(isPostponed)
      .map(({ itemId, action, open, lost }) => ({
        itemId,
        ...ifSet({ action }),
        open,
        ...(lost > 0 && { lost }),
        dueAt,
      }));
    const toEvent = (standing: typeof debts): AccountEvent => ({
      type: 'DebtsPostponed',
      data: { ...account.whose, dueAt, matches: [], standing },
    });
    return accept<AccountEvent>(...chunk(debts, mostDebtsInEvent).map(toEvent));
  },
});

export const reopeningProcess = defineProcessManager<LeavingEvent>('reopening', {
  AssociationReopened: ({ data: { closedAt, debtors }, recordedAt }) =>
    debtors.map(({ enterpriseId: id, book }) => ({
      type: PostponeDebts.type,
      data: {
        party: { kind: 'MEMBER', id },
        ...ifSet({ book }),
        closedAt,
        dueAt: daysAfter(recordedAt, daysAfterClosure),
      },
    })),
});
