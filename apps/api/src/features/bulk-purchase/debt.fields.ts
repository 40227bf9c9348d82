// What a member still owes for a purchase. Only its account knows of part payments, disputes and write-offs.
import { described, moneySchema } from '@jointly/kernel';
import { accounts, defineDocument, participantShape, wholeList, type ParticipantDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { describeDebt } from '../accounts/debt.fields';

const debtShape = defineDocument('ParticipantDebt', 'How a member’s bills for a purchase stand on its account.', {
  open: described(moneySchema, 'What is still to pay of its prepayment and its bills.'),
  writtenOff: described(moneySchema, 'What was written off of them.'),
});

const findDebt = defineQuery({
  waitsFor: [accounts],
  async answer(viewer, filter: { readonly party: string; readonly actionId: string }, models) {
    const { entries } = await models.accounts.items(wholeList, {
      ...filter,
      inFavourOf: 'ASSOCIATION',
      status: 'POSTED',
    });
    if (entries.length === 0) return null;
    const { bills, open, writtenOff } = await describeDebt(viewer, entries, models);
    return bills.length > 0 ? { open, writtenOff } : null;
  },
});

export const debt = defineField(participantShape, 'debt', {
  description: 'What it still owes for the purchase. Null if it has no bill, or the viewer may not see its account.',
  type: debtShape,
  nullable: true,
  cost: 2,
  async resolve({ enterpriseId: party, purchaseId: actionId, prepayment, allocations }: ParticipantDocument, { ask }) {
    return prepayment || allocations.length > 0 ? ask(findDebt, { party, actionId }) : null;
  },
});
