// A campaign that was called off keeps the stage SETTLING until all money has gone back. People read "Cancelled" at once.
import { graphql } from '../../api/graphql';

export const stageFields = graphql(`
  fragment StageFields on JointAction {
    stage
    ... on Campaign {
      isCancelled
    }
    ... on BulkPurchase {
      purchasePhase: phase
    }
    ... on OrderRound {
      roundPhase: phase
    }
  }
`);

/** @param stage the joint action's stage, or a campaign's phase */
export const findShownStage = <Stage extends string>(action: object, stage: Stage): Stage | 'CANCELLED' =>
  'isCancelled' in action && action.isCancelled === true ? 'CANCELLED' : stage;

/** In these phases, a purchase or a round has the stage GATHERING, although members can't answer. */
const stagesByPhase = {
  POOLED: 'PREPARING',
  TENDERING: 'PREPARING',
  AWARDED: 'AWAITING_APPROVAL',
  CLOSED: 'RUNNING',
} as const;

interface Staged<Stage> {
  readonly stage: Stage;
  readonly purchasePhase?: string;
  readonly roundPhase?: string;
}

/** The stage on the badge in a list of joint actions. It is GATHERING only while members can answer. */
export function findStageOfBadge<Stage extends string>(action: Staged<Stage>) {
  const phase = action.stage === 'GATHERING' && (action.purchasePhase ?? action.roundPhase);
  const [, stage] = Object.entries(stagesByPhase).find(([name]) => name === phase) ?? [];
  return stage ?? findShownStage(action, action.stage);
}
