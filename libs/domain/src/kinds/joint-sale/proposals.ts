import type { JointSaleEvent } from './events';
import type { ProposalsOf } from '../../framework/proposals';

/**
 * What a second person decides on in a joint sale. `opened` has the events that make a proposal. The other tables have
 * the events that end one, with its id or the field that contains it.
 */
export const saleProposals: ProposalsOf<JointSaleEvent> = {
  opened: {
    SaleContractProposed: ({ saleId, contractId: id, estimatedValue: amount }) => ({
      id,
      kind: 'AWARD',
      saleId,
      amount,
      data: { saleId, contractId: id },
      approve: 'ApproveSaleContract',
      reject: 'RejectSaleContract',
    }),
    // There is one proposal for each sale, and a later one replaces it.
    SaleProceedsShared: ({ saleId, shareId, isFinal }) =>
      isFinal && {
        id: saleId,
        kind: 'GAIN',
        saleId,
        amount: null,
        approve: 'VerifySaleGain',
        data: { saleId, shareId },
      },
  },
  approved: {
    SaleContracted: 'contractId',
    SaleGainVerified: 'saleId',
  },
  rejected: {
    SaleContractRejected: 'contractId',
  },
  // The end of a sale also ends its open proposals.
  calledOff: {
    JointSaleCancelled: 'saleId',
  },
  // Whoever sent a lot can't judge it.
  byTwoPeople: [['SaleLotSent', 'SaleLotJudged', 'lotId']],
};
