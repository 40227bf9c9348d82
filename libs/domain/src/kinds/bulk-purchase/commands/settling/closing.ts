// How a purchase ends: when everything is paid, or because a coordinator cancels it.
import { Type } from '@sinclair/typebox';
import { accept, daysAfter, described, ifSet, type Command } from '@jointly/kernel';
import {
  isSettledByCorrection,
  isStillTrue,
  withCausingAccount,
  type CausingAccountLookups,
} from '../../../../accounts/commands/causing-account';
import type { PoolLookups } from '../../../../accounts/commands/waiver';
import { hasSomethingToRelease } from '../../../../accounts/pool';
import { requiresRole, undoneByTwo, type AssociationLookups, type PolicyOn } from '../../../../authority';
import { idSchema, reasonSchema } from '../../../../framework/schemas';
import { sharingOutStream } from '../../../../framework/streams';
import { systemOnly } from '../../../../framework/system-only';
import { settlementEvents } from '../../rules/closing';
import { refusal } from '../../refusals';
import { awardedOffer } from '../../rules/pool';
import { everyMemberIsRecorded, type PurchaseRule } from '../../rules/purchase';
import { hasAcceptedGoods } from '../../state/evolve/settlement';
import { purchaseCommand } from '../purchase-command';
import { type Purchase } from '../../state/purchase';

/** How long a purchase waits for the corrected bill of another joint action, whose money has settled one of its own. */
const daysForCorrectedBill = 14;

type AccountAndPool = Pick<CausingAccountLookups, 'account'> & PoolLookups;

const withAccountAndPool = (command: Command<{ readonly purchaseId: string }>) => ({
  ...withCausingAccount(command),
  pool: sharingOutStream(command.association, command.data.purchaseId),
});

/** Ignores items that are neither a charge nor an invoice of the purchase. Repeating it changes nothing. */
export const RecordSettlement = purchaseCommand({
  type: 'RecordSettlement',
  description:
    'The system records that a charge or an invoice is paid in full, or is open again. The last payment closes the purchase.',
  fields: { itemId: described(idSchema, 'The charge or invoice.'), settled: Type.Boolean() },
  lookups: withAccountAndPool,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data, now }, purchase, known: AccountAndPool) => {
    const item = purchase.charges.get(data.itemId) ?? purchase.invoices.get(data.itemId);
    // The account that caused this command may have changed since. Another command then reports its new status.
    const isUpToDate = isStillTrue(known, data.itemId, { settled: data.settled });
    if (!item || item.settled === data.settled || !isUpToDate) return accept();
    // Closing releases deposits and waivers, and reopening does not bring them back.
    const isProvisional =
      data.settled && hasSomethingToRelease(known.pool.state) && isSettledByCorrection(known, data.itemId);
    const provisionalUntil = isProvisional ? daysAfter(now, daysForCorrectedBill) : undefined;
    return accept(...settlementEvents(purchase, { ...data, ...ifSet({ provisionalUntil }) }));
  },
});

const nothingIsOwed: PurchaseRule = ({ deliveries, invoices }) => {
  const isSomethingOwed = deliveries.some(hasAcceptedGoods) || invoices.some(({ voided }) => !voided);
  return isSomethingOwed ? refusal('GOODS_ACCEPTED') : undefined;
};

/** The commission may open a purchase, so it may call off its own while no member is committed. */
const mayCallOff: PolicyOn<AssociationLookups> = (command, state, known) => {
  const { openedBy, commitments } = state as Partial<Purchase>;
  const isOwnAndBindsNobody = openedBy === command.actor && commitments?.isEmpty();
  const hasRole = isOwnAndBindsNobody ? requiresRole('COORDINATOR', 'COMMISSION') : requiresRole('COORDINATOR');
  return hasRole(command, state, known);
};

const cancelBulkPurchase = purchaseCommand({
  type: 'CancelBulkPurchase',
  description:
    'A coordinator cancels a purchase before any goods are accepted. Whoever opened it can do so while no member is committed. If the goods are ordered already, the order has to be cancelled too. It takes two people once an award is approved.',
  fields: { reason: described(reasonSchema, 'Why the purchase is cancelled.') },
  allowed: [mayCallOff],
  rules: [nothingIsOwed, everyMemberIsRecorded],
  decide: ({ data }, { confirmation }) => {
    const order = confirmation && { supplierId: confirmation.supplierId };
    return accept({ type: 'BulkPurchaseCancelled', data: { ...data, ...order } });
  },
});

/** Whether an award was approved. Commitments prove this too, since they stay while an award is being replaced. */
const wasAwarded = (purchase: Purchase): boolean => Boolean(awardedOffer(purchase)) || !purchase.commitments.isEmpty();

/** `undoneByTwo` makes the cancellation wait for a second person's approval if `wasAwarded` is true. */
export const CancelBulkPurchase = undoneByTwo(cancelBulkPurchase, wasAwarded);
