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
import { jointSaleShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { withOptionalCluster, withFirstCluster } from '../parties/first-cluster';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

const returns = [changedEntity(jointSaleShape)];

const lot: Part = { field: 'lotId', follows: ['saleId'] };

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
  mutation(RecordSaleLotResult, { returns, part: lot }),
  mutation(RecordSaleCost, { returns, creates: ['costId', newSaleCostId] }),
  mutation(ShareSaleProceeds, { returns }),
  mutation(CancelJointSale, { returns }),
];
