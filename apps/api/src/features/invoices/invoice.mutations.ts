import { SetBuyerDetails, SetSellerDetails } from '@jointly/domain';
import { enterpriseShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

export const invoiceMutations = [
  mutation(SetSellerDetails),
  mutation(SetBuyerDetails, { returns: [changedEntity(enterpriseShape)] }),
];
