// Shows the person who approves a member's payment what it will do to the member's account.
import type { ReadModels } from '@jointly/installation';
import { accounts, proposalShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { keepsBook } from '../accounts/book-rights';
import { toAccountKey } from '../accounts/left-to-enter';
import { loadTrial, paymentEffectShape } from '../accounts/payment-effects';
import { waitsFor } from './proposal.fields';
import { addInvolvement, mayDecide } from './rights';

/**
 * An officer can't approve a payment of their own firm, so somebody who does not keep the books may have to. This says
 * whether the viewer is such a stand-in. It is false for a payment that is moved from that firm to another member,
 * since its effect would reveal the other member's credit and written-off debts.
 */
async function standsIn(viewer: Viewer, proposalId: string, models: ReadModels): Promise<boolean> {
  const [proposal] = await models.proposals.byIds([proposalId]);
  if (!proposal || 'formerParty' in proposal.data) return false;
  return mayDecide(viewer, await addInvolvement(viewer, proposal, models), models);
}

export const paymentEffect = defineField(proposalShape, 'paymentEffect', {
  description:
    'For a member’s own payment that waits: what it will do. Null unless the viewer keeps that book, or approves it in place of an officer.',
  type: paymentEffectShape,
  nullable: true,
  cost: 5,
  waitsFor: [...waitsFor, accounts],
  async answer(viewer, { id }, models) {
    // The id of a proposal is "proposal_" and the id of the item that is proposed.
    const [item] = await models.accounts.itemsById([id.replace('proposal_', '')]);
    const isWaitingPayment = item?.kind === 'PAYMENT_IN' && item.status === 'ENTERED';
    if (!isWaitingPayment) return null;
    const maySee = (await keepsBook(viewer, item.bookId)) || (await standsIn(viewer, id, models));
    if (!maySee) return null;
    const trial = await viewer.once(loadTrial, toAccountKey(item), () => loadTrial(item, models));
    return trial?.waiting.get(item.id) ?? null;
  },
});
