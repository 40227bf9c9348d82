// A client names only the payment that it corrects. The server finds out whether that is on another party's account.
import { EnterPayment, refusal, type Party } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { ifSet, type JsonObject } from '@jointly/kernel';
import { accounts } from '@jointly/read-models';
import { isRepeat, type MutationContext } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { keepsBook } from './book-rights';

const toParty = (id: string): Party => {
  if (id.startsWith('enterprise_')) return { kind: 'MEMBER', id };
  return { kind: id.startsWith('supplier_') ? 'SUPPLIER' : 'BOOK', id };
};

/** The party of an entry, and that of the correction that waits for it. Null unless the viewer keeps its book. */
const partiesOfReplaced = defineQuery({
  waitsFor: [accounts],
  latest: true,
  async answer(viewer, { replaces }: { readonly replaces: string }, models) {
    const [replaced] = await models.accounts.itemsById([replaces]);
    if (!replaced || !(await keepsBook(viewer, replaced.bookId))) return null;
    const [correction] = replaced.correctionId ? await models.accounts.itemsById([replaced.correctionId]) : [];
    return {
      formerId: replaced.partyId,
      waitingForId: correction?.status === 'ENTERED' ? correction.partyId : undefined,
    };
  },
});

/**
 * Adds `formerParty` to a correction that moves a payment.
 * @throws MalformedCommand if a correction waits on another account, since approving both at once would count it twice
 */
export async function withFormerParty(work: MutationContext, payment: JsonObject, partyId: string) {
  const { replaces } = payment;
  const parties = typeof replaces === 'string' && (await work.ask(partiesOfReplaced, { replaces }));
  if (!parties) return payment;
  const { formerId, waitingForId } = parties;
  const completed = { ...payment, ...ifSet({ formerParty: formerId === partyId ? undefined : toParty(formerId) }) };
  const staysOnOneAccount = waitingForId === formerId && partyId === formerId;
  const isContested = waitingForId !== undefined && !staysOnOneAccount;
  // A retry finds its own correction waiting, and must not be refused for that.
  if (isContested && !(await isRepeat(work, EnterPayment, completed)))
    throw new MalformedCommand([refusal('CORRECTION_WAITS')]);
  return completed;
}
