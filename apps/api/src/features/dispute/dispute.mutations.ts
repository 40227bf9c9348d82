import {
  AddDisputeStatement,
  OpenDispute,
  ProposeDisputeOutcome,
  objectSchema,
  WithdrawDispute,
} from '@jointly/domain';
import type { EnterpriseId } from '@jointly/kernel';
import { disputeShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { viewersInvolvement } from './dispute.fields';
import { lineOf } from './line.queries';

const returns = [changedEntity(disputeShape)];

/**
 * The server finds these fields of the commands itself, so the mutations do not ask for them. `line` is what the log
 * has about the disputed item. The others exclude a mediator who acts for a member (`memberId`) or `recorded` something
 * about the item.
 */
const { line: _, ...asked } = OpenDispute.input.properties;
const { memberId: _member, recorded: _recorded, ...proposed } = ProposeDisputeOutcome.input.properties;

const dispute: Part = { field: 'disputeId', follows: ['enterpriseId', 'action'], entity: disputeShape };

/** Another person decides on a mediator's proposal, with the mutation `decide` that all proposals have in common. */
export const disputeMutations = [
  mutation(
    { ...OpenDispute, input: objectSchema(asked) },
    {
      returns,
      creates: ['disputeId', idOfStream],
      handle: async ({ send, ask }, data) => {
        const { enterpriseId, lineId } = data as { enterpriseId: EnterpriseId; lineId: string };
        const line = await ask(lineOf, { enterpriseId, lineId });
        return send(OpenDispute, { ...data, ...(line && { line }) });
      },
    },
  ),
  mutation(AddDisputeStatement, { returns, part: dispute }),
  mutation(WithdrawDispute, { returns, part: dispute }),
  mutation(
    { ...ProposeDisputeOutcome, input: objectSchema(proposed) },
    {
      returns,
      part: dispute,
      handle: async ({ send, ask }, data) =>
        send(ProposeDisputeOutcome, { ...data, ...(await ask(viewersInvolvement, data['disputeId'] as string)) }),
    },
  ),
];
