// A campaign that was called off keeps the stage SETTLING until all money has gone back. People read "Cancelled" at once.
import { graphql } from '../../api/graphql';

export const stageFields = graphql(`
  fragment StageFields on JointAction {
    stage
    ... on Campaign {
      isCancelled
    }
  }
`);

/** @param stage the joint action's stage, or a campaign's phase */
export const findShownStage = <Stage extends string>(action: object, stage: Stage): Stage | 'CANCELLED' =>
  'isCancelled' in action && action.isCancelled === true ? 'CANCELLED' : stage;
