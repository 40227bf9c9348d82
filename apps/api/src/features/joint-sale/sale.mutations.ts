import {
  CancelJointSale,
  ExcuseSalePromise,
  newLotId,
  newSaleCostId,
  newSaleId,
  NoteGatePrices,
  OpenJointSale,
  PromiseToSell,
  ProposeSaleContract,
  RecordSaleCost,
  RecordSaleDelivery,
  RecordSaleLotResult,
  RecordSaleOffer,
  SendSaleLot,
  ShareSaleProceeds,
} from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { withOptionalCluster, withFirstCluster } from '../parties/first-cluster';
import { changedEntity } from '../../core/queries/entities';

const returns = [changedEntity('JointSale')];

/** The mutations of a joint sale. Proposals that result from them are approved or rejected with `decide`. */
export const saleMutations = [
  // If the input names no cluster, the sale is for the association's first one.
  mutation(withOptionalCluster(OpenJointSale), {
    returns,
    creates: ['saleId', newSaleId],
    handle: withFirstCluster(OpenJointSale),
  }),
  mutation(PromiseToSell, { returns }),
  mutation(RecordSaleOffer, { returns }),
  mutation(NoteGatePrices, { returns }),
  mutation(ProposeSaleContract, { returns }),
  mutation(RecordSaleDelivery, { returns }),
  mutation(ExcuseSalePromise, { returns }),
  mutation(SendSaleLot, { returns, creates: ['lotId', newLotId] }),
  mutation(RecordSaleLotResult, { returns }),
  mutation(RecordSaleCost, { returns, creates: ['costId', newSaleCostId] }),
  mutation(ShareSaleProceeds, { returns }),
  mutation(CancelJointSale, { returns }),
];
