// Joins the state, the commands and the deadlines of a bulk purchase.
import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { purchaseApproval } from './commands/purchase-command';
import { passPurchaseDeadline, purchaseDeadlines } from './deadlines';
import type { BulkPurchaseEvent } from './events';
import { evolveBulkPurchase } from './state/evolve';
import { noPurchase, type BulkPurchaseState, type Purchase } from './state/purchase';

export const bulkPurchase: Aggregate<BulkPurchaseState, BulkPurchaseEvent> = {
  category: 'bulkPurchase',
  initial: noPurchase,
  evolve: evolveBulkPurchase,
  commands: [
    // This collects every exported command. The list only fixes the order in which the API names released commands.
    ...collectCommands(commands, [
      'OpenBulkPurchase',
      'ChangeTerms',
      'MovePurchaseDates',
      'InviteEnterprises',
      'DeclineInvitation',
      'RegisterDemand',
      'CloseDemand',
      'DeclareBaseline',
      'RecordOffer',
      'AwardDirectly',
      'MakeCommitment',
      'WithdrawFromPurchase',
      'ConfirmPurchase',
      'RecordDelivery',
      'InspectDelivery',
      'WithdrawInspection',
      'DeclareDeliveryComplete',
      'RecordInvoice',
      'VoidInvoice',
      'AbsorbExcessCost',
      'CancelBulkPurchase',
      'WithdrawAward',
      'StateConflictOfInterest',
      'EndConflictOfInterest',
      'LeaveOutUnpaid',
      'InviteSuppliers',
      'WithdrawInvitation',
      'MoveBidDeadline',
      'AnswerBidder',
      'OpenBids',
      'RemindSuppliers',
      'RecordLinksSent',
      'RecordHandOut',
      'OpenBulkPurchaseAgain',
      'RecordBidDeadlineTold',
    ]),
    // If a coordinator records from a signed paper that a member commits or withdraws, another person confirms or
    // rejects it.
    ...confirmationCommands<Purchase, BulkPurchaseEvent, 'purchaseId'>('BulkPurchase', purchaseApproval, [
      commands.MakeCommitment,
      commands.WithdrawFromPurchase,
      commands.CorrectCommitment,
      commands.MovePurchaseOrder,
      commands.GiveLeftoverGoods,
    ]),
  ],
  deadlines: purchaseDeadlines,
  passDeadline: passPurchaseDeadline,
};
