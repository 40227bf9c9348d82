// Completes the correction of a payment. A correction can move a payment to another party's account. The client names
// only the payment that is corrected (`replaces`), and the server looks up that payment's party (`formerParty`).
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

/**
 * Finds the party of the entry that is corrected (`formerId`). If another correction of that entry waits for approval,
 * `waitingForId` is the party of that correction. The answer is null unless the viewer keeps the entry's book.
 */
const partiesOfReplaced = defineQuery({
  waitsFor: [accounts],
  latest: true,
  async answer(viewer, { replaces }: { readonly replaces: string }, models) {
    const [replaced] = await models.accounts.itemsById([replaces]);
    if (!replaced || !(await keepsBook(viewer, replaced.bookId))) return null;
    const [correction] = replaced.correctionId ? await models.accounts.itemsById([replaced.correctionId]) : [];
    return {
      formerId: replaced.partyId,
      isPartOfRow: replaced.isPartOfRow,
      waitingForId: correction?.status === 'ENTERED' ? correction.partyId : undefined,
    };
  },
});

/**
 * Adds `formerParty` to a correction that moves a payment to another party. The correction of a split row's part is
 * such a part too, unless it says otherwise.
 * @throws MalformedCommand if another correction waits and more than one account is involved. Approving both
 * corrections at once would count the payment twice.
 */
export async function withFormerParty(context: MutationContext, payment: JsonObject, partyId: string) {
  const { replaces } = payment;
  const parties = typeof replaces === 'string' && (await context.ask(partiesOfReplaced, { replaces }));
  if (!parties) return payment;
  const { formerId, waitingForId, isPartOfRow } = parties;
  const completedPayment = {
    ...ifSet({ isPartOfRow }),
    ...payment,
    ...ifSet({ formerParty: formerId === partyId ? undefined : toParty(formerId) }),
  };
  const staysOnOneAccount = waitingForId === formerId && partyId === formerId;
  const conflictsWithWaitingCorrection = waitingForId !== undefined && !staysOnOneAccount;
  // A retry finds its own correction waiting, and must not be refused for that.
  if (conflictsWithWaitingCorrection && !(await isRepeat(context, EnterPayment, completedPayment)))
    throw new MalformedCommand([refusal('CORRECTION_WAITS')]);
  return completedPayment;
}
