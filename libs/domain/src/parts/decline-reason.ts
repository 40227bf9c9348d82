import { enumSchema } from '@jointly/kernel';

export const declineReasonSchema = enumSchema('DeclineReason', 'Why an invitation was declined.', {
  COST: 'It costs too much.',
  COORDINATION: 'It takes too much coordination.',
  TRUST: 'The others, or the association, are not trusted enough.',
  CULTURE: 'It is not how the enterprise works.',
  ENFORCEMENT: 'Nobody would enforce the agreement.',
  OTHER: 'Another reason.',
});
