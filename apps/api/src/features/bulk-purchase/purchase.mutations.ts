import {
  AwardDirectly,
  AbsorbExcessCost,
  CancelBulkPurchase,
  ChangeTerms,
  CloseDemand,
  ConfirmPurchase,
  DeclareBaseline,
  DeclareDeliveryComplete,
  DeclineInvitation,
  EndConflictOfInterest,
  InspectDelivery,
  InviteEnterprises,
  LeaveOutUnpaid,
  MakeCommitment,
  newBaselineId,
  newDeliveryId,
  newHandOutId,
  newInvoiceId,
  newOfferId,
  OpenBulkPurchase,
  OpenBulkPurchaseAgain,
  RecordDelivery,
  RecordHandOut,
  RecordInvoice,
  RecordOffer,
  RegisterDemand,
  StateConflictOfInterest,
  VoidInvoice,
  WithdrawAward,
  WithdrawFromPurchase,
  WithdrawInspection,
} from '@jointly/domain';
import { bulkPurchaseShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { withOptionalCluster, withFirstCluster } from '../parties/first-cluster';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { openAndInvite } from './open-again';

const returns = [changedEntity(bulkPurchaseShape)];

const offer: Part = { field: 'offerId', follows: ['purchaseId'] };
const delivery: Part = { field: 'deliveryId', follows: ['purchaseId'] };
const invoice: Part = { field: 'invoiceId', follows: ['purchaseId'] };

/** All mutations of a purchase, each named after its command: `registerDemand` is made from `RegisterDemand`. */
export const purchaseMutations = [
  // The input need not name a cluster (`withOptionalCluster`). The purchase is then for the association's first one
  // (`withFirstCluster`).
  mutation(withOptionalCluster(OpenBulkPurchase), {
    returns,
    creates: ['purchaseId', idOfStream],
    handle: withFirstCluster(OpenBulkPurchase),
  }),
  mutation(OpenBulkPurchaseAgain, { returns, creates: ['purchaseId', idOfStream], handle: openAndInvite }),
  mutation(ChangeTerms, { returns }),
  mutation(InviteEnterprises, { returns }),
  mutation(DeclineInvitation, { returns }),

  mutation(RegisterDemand, { returns }),
  mutation(CloseDemand, { returns }),

  mutation(DeclareBaseline, { returns, creates: ['baselineId', newBaselineId] }),

  mutation(RecordOffer, { returns, creates: ['offerId', newOfferId] }),
  mutation(AwardDirectly, { returns, part: offer }),
  mutation(WithdrawAward, { returns }),
  mutation(StateConflictOfInterest, { returns }),
  mutation(EndConflictOfInterest, { returns }),

  mutation(MakeCommitment, { returns }),
  mutation(WithdrawFromPurchase, { returns }),
  mutation(LeaveOutUnpaid, { returns }),
  mutation(ConfirmPurchase, { returns }),
  mutation(CancelBulkPurchase, { returns }),

  mutation(RecordDelivery, { returns, creates: ['deliveryId', newDeliveryId] }),
  mutation(InspectDelivery, { returns, part: delivery }),
  mutation(WithdrawInspection, { returns, part: delivery }),
  mutation(DeclareDeliveryComplete, { returns }),
  mutation(RecordHandOut, { returns, creates: ['handOutId', newHandOutId] }),

  mutation(RecordInvoice, { returns, creates: ['invoiceId', newInvoiceId] }),
  mutation(VoidInvoice, { returns, part: invoice }),
  mutation(AbsorbExcessCost, { returns }),
];
