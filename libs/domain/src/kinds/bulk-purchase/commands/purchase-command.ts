// The functions that define commands on an existing purchase:
// - `purchaseCommand` defines a command of an officer or of the system.
// - `purchaseApproval` defines the two commands by which a second person approves or rejects a proposal.
// - `memberPurchaseCommand` defines a command that is sent for a member.
// - `leaverPurchaseCommand` defines the command that ends the part of a member that has left the association.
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
