// The figures of one joint action.
import { ArgsType } from '@nestjs/graphql';
import { IdField } from '../../core/graphql/fields';
import { entityType } from '../../core/graphql/output';
import { fieldOf } from '../../core/queries/fields';
import { Participation, Savings } from './indicators.graphql';
import { participationIn, savingsInAction } from './indicators.queries';

const Action = entityType('JointAction');

@ArgsType()
class SavingsArgs {
  @IdField(
    'The member. Absent for all members or, if the viewer may not see totals, for the viewer’s own enterprise.',
    {
      optional: true,
    },
  )
  enterpriseId?: string | null;
}

export const actionFigures = [
  fieldOf(Action, 'savings', savingsInAction, {
    type: [Savings],
    args: SavingsArgs,
    nullable: true,
    cost: 50,
    description: 'The savings of one member or of all, by basis. Null if the viewer may not see them.',
  }),
  fieldOf(Action, 'participation', participationIn, {
    type: Participation,
    nullable: true,
    cost: 50,
    description: 'The participation in it, step by step. Null if the viewer may not see totals.',
  }),
];
