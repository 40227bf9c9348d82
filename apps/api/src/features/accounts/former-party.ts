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
    const [wrong] = await models.accounts.itemsById([replaces]);
    if (!wrong || !(await keepsBook(viewer, wrong.bookId))) return null;
    const [correction] = wrong.correctionId ? await models.accounts.itemsById([wrong.correctionId]) : [];
    return { formerId: wrong.partyId, waitingForId: correction?.status === 'ENTERED' ? correction.partyId : undefined };
  },
});

/**
 * Adds `formerParty` to a correction that moves a payment.
 * @throws MalformedCommand if a correction waits on another account, since approving both at once would count it twice
 */
export async function withFormerParty(work: MutationContext, payment: JsonObject, partyId: string) {
  const { replaces } = payment;
  const found = typeof replaces === 'string' && (await work.ask(partiesOfReplaced, { replaces }));
  if (!found) return payment;
  const { formerId, waitingForId } = found;
  const completed = { ...payment, ...ifSet({ formerParty: formerId === partyId ? undefined : toParty(formerId) }) };
  const isContested = waitingForId !== undefined && (waitingForId !== formerId || partyId !== formerId);
  if (isContested && !(await isRepeat(work, EnterPayment, completed)))
    throw new MalformedCommand([refusal('CORRECTION_WAITS')]);
  return completed;
}
