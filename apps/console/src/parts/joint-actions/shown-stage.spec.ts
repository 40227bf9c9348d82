import { findStageOfBadge } from './shown-stage';

it.each([
  [{ stage: 'GATHERING', purchasePhase: 'COMMITTING' }, 'GATHERING'],
  [{ stage: 'GATHERING', purchasePhase: 'AWARDED' }, 'AWAITING_APPROVAL'],
  [{ stage: 'GATHERING', purchasePhase: 'TENDERING' }, 'PREPARING'],
  [{ stage: 'GATHERING', roundPhase: 'OPEN' }, 'GATHERING'],
  [{ stage: 'GATHERING', roundPhase: 'CLOSED' }, 'RUNNING'],
  [{ stage: 'CLOSED', purchasePhase: 'CLOSED' }, 'CLOSED'],
  [{ stage: 'SETTLING', isCancelled: true }, 'CANCELLED'],
])('The badge of the joint action %j shows the stage %s', (action, stage) => {
  expect(findStageOfBadge(action)).toBe(stage);
});
