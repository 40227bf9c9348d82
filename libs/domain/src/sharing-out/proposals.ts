import type { SharingOutEvent } from './events';
import { absoluteAmount, type ProposalsOf } from '../framework/proposals';

/** A distribution of a surplus needs a second person. This table says which events open, approve and reject it. */
export const sharingOutProposals: ProposalsOf<SharingOutEvent> = {
  opened: {
    DistributionProposed: ({ action: { kind, id: actionId }, distributionId: id, surplus: amount }) => ({
      id,
      kind: 'SURPLUS',
      // The surplus is negative if a distribution is to be taken back.
      amount: absoluteAmount(amount),
      data: { actionId, distributionId: id },
      ...(kind === 'sharedAsset' && { assetId: actionId }),
      approve: 'ApproveDistribution',
      reject: 'RejectDistribution',
    }),
  },
  approved: {
    DistributionApproved: 'distributionId',
  },
  rejected: {
    DistributionRejected: 'distributionId',
  },
};
