// Steps of a purchase that no person has to take.
import { accept } from '@jointly/kernel';
import type { AssociationLookups } from '../../../../authority';
import { requireExisting } from '../../../../framework/existing';
import { rulesAt } from '../../../../party-states/association/state';
import { systemOnly } from '../../../../framework/system-only';
import { sharingAgainEvents } from '../../hand-out/rules';
import { closingEvents } from '../../rules/closing';
import { restReturnEvents } from '../../rules/prepayment';
import { costAllocationEvents, invoiceQuestionEvents, automaticallySharedInvoices } from '../../rules/share-costs';
import { nextMemberEvents } from '../../rules/sharing';
import { newAllocationId } from '../settling/allocation';
import { purchaseCommand } from '../purchase-command';

/** Does nothing if there is nothing to continue. */
export const ContinuePurchase = purchaseCommand({
  type: 'ContinuePurchase',
  description:
    'The system takes the next step by itself: it records the next members’ parts of a decision, shares invoices that need no approval, returns money that members paid before the order and need not pay, or closes or reopens the purchase.',
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ id, now }, present, { association }: AssociationLookups) => {
    // A decision about many members is recorded in several appends. `sharing` is set until the last of them.
    if (present.sharing) return accept(...nextMemberEvents(present, present.sharing));
    // This command may be sent again long after the event that caused it, and has to decide the same. So it uses the
    // association's rules and the invoices from the time of that event.
    const purchase = { ...present, invoices: present.invoices.deleteAll(present.newerInvoices) };
    const rules = rulesAt(requireExisting(association.state), purchase.movedAt);
    const allocating = { allocationId: newAllocationId(id), now, ...rules };
    const corrections = sharingAgainEvents(purchase, allocating);
    if (corrections.length > 0) return accept(...corrections);
    const invoiceIds = automaticallySharedInvoices(purchase, rules);
    if (invoiceIds.length === 0)
      return accept(
        // Asks another person about invoices that charge for more than was accepted.
        ...invoiceQuestionEvents(purchase, rules),
        ...restReturnEvents(purchase, id),
        // A newer invoice keeps an open purchase open, but does not reopen a closed one.
        ...closingEvents(present.status === 'CLOSED' ? purchase : present),
      );
    return accept(...costAllocationEvents(purchase, invoiceIds, allocating));
  },
});
