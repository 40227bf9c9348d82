import {
  AddLateGrant,
  BridgeGrant,
  newFundingId,
  newGrantId,
  newPledgeId,
  OpenFunding,
  Pledge,
  RecordGrant,
  WithdrawGrant,
  CorrectGrant,
} from '@jointly/domain';
import { fundingShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import type { Part } from '../../core/commands/parts';
import { latestFunding } from './funding.queries';
import { addLateGrant } from './waiting-grants';

const fundingField: PayloadField = {
  field: 'funding',
  type: fundingShape,
  read: ({ id }, ask) => ask(latestFunding, { id }),
};

export const returns = [fundingField];

/** The input names only the grant. The server looks up the id of the grant's joint action for the command. */
const grantPart: Part = { field: 'grantId', follows: ['actionId'] };

/** Mutations on the funding of any joint action: opening and ending it, pledges and grants. */
export const fundingMutations = [
  mutation(OpenFunding, { returns, creates: ['fundingId', newFundingId] }),
  mutation(Pledge, { returns, creates: ['pledgeId', newPledgeId] }),
  mutation(RecordGrant, { returns, creates: ['grantId', newGrantId] }),
  mutation(AddLateGrant, { returns, creates: ['grantId', newGrantId], handle: addLateGrant }),
  mutation(CorrectGrant, { returns, part: grantPart }),
  mutation(BridgeGrant, { returns, part: grantPart }),
  mutation(WithdrawGrant, { returns, part: grantPart }),
];
