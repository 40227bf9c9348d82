// The API’s queries over all kinds of joint actions: lists, tasks and what the viewer may do.
import { ArgsType, Field, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { instantSchema, nullable, described, type Instant } from '@jointly/kernel';
import { proposalShape, defineDocument } from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { enumOf, IdField, TextField } from '../../core/graphql/fields';
import { JointAction, Node } from '../../core/graphql/node.graphql';
import { entityType, objectType } from '../../core/graphql/output';
import { DateTime } from '../../core/graphql/scalars';
import { PageArgs, IdArgs } from '../../core/queries/arguments.graphql';
import { fieldOf, queryField } from '../../core/queries/fields';
import { Participation, Savings } from '../indicators/indicators.graphql';
import { participationIn, savingsInAction } from '../indicators/indicators.queries';
import { proposalsIn, rejectedPapersIn } from '../proposals/proposal.queries';
import { node } from '../../core/queries/entities';
import { jointActions } from './joint-action.queries';
import { actionStageSchema, type ActionStage, type Listed } from './kind';
import { kindOf, stageOf } from './kinds';
import { viewerActions } from './viewer-actions';

const Action = entityType('JointAction');
const Stage = enumOf(actionStageSchema);

const viewerAction = defineDocument('ViewerAction', 'An action, and whether the viewer can take it.', {
  command: described(Type.String(), 'The mutation that does it: "registerDemand".'),
  dueAt: nullable(
    instantSchema,
    'Until when the viewer can do it. Null if there is no deadline or the action is refused.',
  ),
  refusal: nullable(Type.Object({}, { title: 'UserError' }), 'Why it would be refused now. Null if it is allowed.'),
});

export const viewerActionType = objectType(viewerAction);

@ArgsType()
export class ViewerActionsArgs {
  @IdField('The enterprise that the viewer acts for. Members’ actions are listed only if it is given.', {
    optional: true,
  })
  enterpriseId?: string | null;
}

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

@ArgsType()
class JointActionsArgs extends PageArgs {
  @Field(() => [Stage], { nullable: true, description: 'Only those at one of these stages.' })
  stages?: ActionStage[] | null;

  @IdField('Only those of this cluster.', { optional: true })
  clusterId?: string | null;

  @TextField('Only those with this in their title, whatever the case and the accents.')
  search?: string | null;
}

@Resolver(() => JointAction)
class StageFields {
  @ResolveField(() => Stage, { description: 'Its stage, which is common to all kinds.' })
  stage(@Parent() action: Listed): ActionStage {
    return stageOf(action);
  }

  @ResolveField(() => DateTime, {
    nullable: true,
    description: 'When its stage ends by itself. Null if it has no deadline.',
  })
  dueAt(@Parent() action: Listed): Instant | null {
    return kindOf(action.id).dueAt?.(action as never) ?? null;
  }
}

export const jointActionResolvers = [
  StageFields,
  queryField('jointActions', jointActions, {
    type: connectionType(Action, 'JointAction'),
    args: JointActionsArgs,
    cost: 100,
    description: 'The association’s joint actions of all kinds, the newest first.',
  }),
  queryField('node', node, {
    type: Node as never,
    args: IdArgs,
    description: 'A thing by its id. Null if it does not exist or the viewer may not see it.',
  }),
  fieldOf(Action, 'viewerActions', viewerActions, {
    type: [viewerActionType],
    args: ViewerActionsArgs,
    cost: 300,
    description:
      'What the viewer can do here now and until when, and why other actions are refused. Actions on a part, such as one booking, are not included.',
  }),
  fieldOf(Action, 'proposals', proposalsIn, {
    type: [objectType(proposalShape)],
    cost: 100,
    description: 'The proposals that wait for another person here, as far as the viewer may see them.',
  }),
  fieldOf(Action, 'rejectedPapers', rejectedPapersIn, {
    type: [objectType(proposalShape)],
    cost: 100,
    description:
      'What was recorded here from signed papers and another person rejected, with the reason, the latest first, 20 at most. Only what the viewer may see.',
  }),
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
