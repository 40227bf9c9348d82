// Joins the state, the commands and the deadlines of a bulk purchase.
import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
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
    commands.OpenBulkPurchase,
    commands.ChangeTerms,
    commands.InviteEnterprises,
    commands.DeclineInvitation,
    commands.RegisterDemand,
    commands.CloseDemand,
    commands.DeclareBaseline,
    commands.VerifyBaseline,
    commands.RejectBaseline,
    commands.RecordOffer,
    commands.AwardDirectly,
    commands.ApproveAward,
    commands.RejectAward,
    commands.MakeCommitment,
    commands.WithdrawFromPurchase,
    commands.ConfirmPurchase,
    commands.ContinuePurchase,
    commands.RecordDelivery,
    commands.InspectDelivery,
    commands.WithdrawInspection,
    commands.DeclareDeliveryComplete,
    commands.RecordInvoice,
    commands.ApproveInvoice,
    commands.VoidInvoice,
    commands.AbsorbExcessCost,
    commands.RecordSettlement,
    commands.CancelBulkPurchase,
    // If a coordinator records from a signed paper that a member commits or withdraws, another person confirms or
    // rejects it.
    ...confirmationCommands<Purchase, BulkPurchaseEvent, 'purchaseId'>('BulkPurchase', purchaseApproval, [
      commands.MakeCommitment,
      commands.WithdrawFromPurchase,
    ]),
    // Later commands come last, so that the order of actions in the API stays the same.
    commands.WithdrawAward,
    commands.StateConflictOfInterest,
    commands.EndConflictOfInterest,
    commands.LeaveOutUnpaid,
    commands.InviteSuppliers,
    commands.ApproveInvitation,
    commands.WithdrawInvitation,
    commands.AnswerBidder,
    commands.OpenBids,
    commands.RecordBids,
    commands.ConfirmPaperBid,
    commands.RejectPaperBid,
    commands.RemindSuppliers,
    commands.RecordLinksSent,
    commands.EndPurchasePartOfLeaver,
    commands.RecordHandOut,
    commands.ApproveHandOut,
    commands.RejectHandOut,
    commands.OpenBulkPurchaseAgain,
  ],
  deadlines: purchaseDeadlines,
  passDeadline: passPurchaseDeadline,
};
