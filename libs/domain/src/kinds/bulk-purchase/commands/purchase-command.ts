// Defines commands on a purchase, for officers (`purchaseCommand`) and for members.
import { noSuch } from '../../../framework/refusals';
import { commandsOn } from '../../../joint-action/commands-on';
import { bulkPurchaseStream } from '../../../framework/streams';
import type { BulkPurchaseEvent } from '../events';
import { isUnderway } from '../rules/purchase';
import type { Purchase } from '../state/purchase';

export const {
  command: purchaseCommand,
  approval: purchaseApproval,
  memberCommand: memberPurchaseCommand,
  leavingCommand: leaverPurchaseCommand,
} = commandsOn<Purchase, BulkPurchaseEvent, 'purchaseId'>({
  id: 'purchaseId',
  idDescription: 'The purchase, as `bulkPurchases` lists it.',
  stream: bulkPurchaseStream,
  notFound: noSuch('purchase', 'purchaseId'),
  isUnderway,
});
