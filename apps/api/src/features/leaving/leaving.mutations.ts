import { uniqBy } from 'es-toolkit';
import {
  AllowArchive,
  AllowErasure,
  CloseAssociation,
  ReopenAssociation,
  WithdrawLeavingConsent,
} from '@jointly/domain';
import { accounts, wholeList } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { defineQuery } from '../../core/queries/query';
import { listOpenOfMembers, requireClosable } from './obstacles.queries';

/** Nothing is posted while an association is closed, so this list is still right when the reopening is approved. */
const debtors = defineQuery({
  waitsFor: [accounts],
  latest: true,
  async answer(_viewer, _args: object, models) {
    // A debt that is written off may still be paid, and the closed days must not count then either.
    const { entries: writeOffs } = await models.accounts.items(wholeList, { kinds: ['WRITE_OFF'] });
    const lostDebts = writeOffs.filter(({ partyId }) => partyId.startsWith('enterprise_'));
    const debts = [...(await listOpenOfMembers('ASSOCIATION', models)), ...lostDebts];
    const owners = debts.map(({ partyId, bookId }) => ({ enterpriseId: partyId, ...(bookId && { book: bookId }) }));
    return uniqBy(owners, ({ enterpriseId, book }) => `${enterpriseId} ${book}`);
  },
});

export const leavingMutations = [
  mutation(AllowArchive),
  mutation(CloseAssociation, {
    async handle(context, data) {
      await requireClosable(context, CloseAssociation, data);
      return context.send(CloseAssociation, data);
    },
  }),
  mutation(ReopenAssociation, {
    handle: async ({ send, ask }) => send(ReopenAssociation, { debtors: await ask(debtors, {}) }),
  }),
  mutation(AllowErasure),
  mutation(WithdrawLeavingConsent),
];
