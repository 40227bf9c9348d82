// The steps of a purchase that no person has to take. The settlement process sends `ContinuePurchase` after events such
// as a recorded invoice or a completed delivery. Each command takes the first step that is due:
// 1. It records further members' events of a decision that did not fit in one append to the log.
// 2. It shares invoices again whose quantities have changed.
// 3. It shares new invoices that need nobody's approval.
// 4. It questions invoices, returns unused prepayments, and closes or reopens the purchase.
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
  decide: ({ id, now }, currentPurchase, { association }: AssociationLookups) => {
    // A decision about many members is recorded in several appends. `sharing` is set until the last of them.
    if (currentPurchase.sharing) return accept(...nextMemberEvents(currentPurchase, currentPurchase.sharing));
    // This command may be sent again long after the event that caused it, and has to decide the same. So it uses the
    // association's rules at the time of that event (`movedAt`), and ignores the invoices that were recorded since.
    const purchase = {
      ...currentPurchase,
      invoices: currentPurchase.invoices.deleteAll(currentPurchase.newerInvoices),
    };
    const rules = rulesAt(requireExisting(association.state), purchase.movedAt);
    const allocationOptions = { allocationId: newAllocationId(id), now, ...rules };
    const corrections = sharingAgainEvents(purchase, allocationOptions);
    if (corrections.length > 0) return accept(...corrections);
    const invoiceIds = automaticallySharedInvoices(purchase, rules);
    if (invoiceIds.length === 0)
      return accept(
        // Asks another person about invoices that charge for more than was accepted.
        ...invoiceQuestionEvents(purchase, rules),
        ...restReturnEvents(purchase, id),
        // A newer invoice keeps an open purchase open, but does not reopen a closed one.
        ...closingEvents(currentPurchase.status === 'CLOSED' ? purchase : currentPurchase),
      );
    return accept(...costAllocationEvents(purchase, invoiceIds, allocationOptions));
  },
});
