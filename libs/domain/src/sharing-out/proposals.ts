import type { SharingOutEvent } from './events';
import { absoluteAmount, type ProposalsOf } from '../framework/proposals';

/** What a second person decides on in the sharing out of money. */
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
