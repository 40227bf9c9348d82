import {
  newLotId,
  newSaleCostId,
  OpenJointSale,
  RecordSaleCost,
  RecordSaleLotResult,
  SendSaleLot,
} from '@jointly/domain';
import { jointSaleShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

export const returns = [changedEntity(jointSaleShape)];

/** The input names only the lot. The server looks up the id of the lot's sale, and adds it to the command. */
const lotPart: Part = { field: 'lotId', follows: ['saleId'] };

/** The mutations of a joint sale. Proposals that result from them are approved or rejected with `decide`. */
export const saleMutations = [
  mutationInCluster(OpenJointSale, { returns, creates: ['saleId', idOfStream] }),
  mutation(SendSaleLot, { returns, creates: ['lotId', newLotId] }),
  mutation(RecordSaleLotResult, { returns, part: lotPart }),
  mutation(RecordSaleCost, { returns, creates: ['costId', newSaleCostId] }),
];
