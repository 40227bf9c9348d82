import { AddDisputeStatement, OpenDispute, ProposeDisputeOutcome, WithdrawDispute } from '@jointly/domain';
import { ifSet, type EnterpriseId } from '@jointly/kernel';
import { disputeShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { viewersInvolvement } from './dispute.fields';
import { disputableLine } from './line.queries';

const returns = [changedEntity(disputeShape)];

/** The input names only the dispute. If the sender may see it, the server adds its enterprise and its joint action. */
const disputePart: Part = { field: 'disputeId', follows: ['enterpriseId', 'action'], entity: disputeShape };

/** Another person decides on a mediator's proposal, with the mutation `decide` that all proposals have in common. */
export const disputeMutations = [
  mutation(OpenDispute, {
    returns,
    creates: ['disputeId', idOfStream],
    handle: async ({ send, ask }, data) => {
      const { enterpriseId, lineId } = data as { enterpriseId: EnterpriseId; lineId: string };
      // `line` is what the log has about the disputed item.
      const line = await ask(disputableLine, { enterpriseId, lineId });
      return send(OpenDispute, { ...data, ...ifSet({ line }) });
    },
  }),
  mutation(AddDisputeStatement, { returns, part: disputePart }),
  mutation(WithdrawDispute, { returns, part: disputePart }),
  mutation(ProposeDisputeOutcome, {
    returns,
    part: disputePart,
    handle: async ({ send, ask }, data) => {
      // The command refuses a mediator who acts for a member, or who recorded something about the item.
      const involvement = await ask(viewersInvolvement, data['disputeId'] as string);
      return send(ProposeDisputeOutcome, { ...data, ...involvement });
    },
  }),
];
