// The values of shareholders, votes and phases, with their descriptions.
import type { Static } from '@sinclair/typebox';
import { enumSchema } from '@jointly/kernel';

export const outsidersSchema = enumSchema('Outsiders', 'A kind of shareholder that does not use the consortium.', {
  BUYERS: 'A buyer of members’ products.',
  SUPPLIERS: 'A supplier of members.',
  INVESTORS: 'An investor.',
  PUBLIC_BODIES: 'A public body that supports the consortium.',
});

export type Outsiders = Static<typeof outsidersSchema>;

export const choiceSchema = enumSchema('VoteChoice', 'A member’s vote.', {
  FOR: 'In favour.',
  AGAINST: 'Against.',
  ABSTAIN: 'Neither. The member is present but casts no vote.',
});
export type Choice = Static<typeof choiceSchema>;

export const outcomeSchema = enumSchema('VoteOutcome', 'The outcome of a vote.', {
  PASSED: 'It passed and is carried out.',
  REJECTED: 'Too few votes were in favour.',
  NO_QUORUM: 'Too few votes were present. It can be called a second time.',
  MOOT: 'Enough votes were in favour, but the decision can’t be carried out any more.',
  OUTVOTED: 'Enough votes were in favour, but other candidates got more votes and there are no more seats.',
  TIED: 'Enough votes were in favour, but another candidate for the last seat got as many votes. The vote has to be repeated.',
});
export type Outcome = Static<typeof outcomeSchema>;

export const excessStatusSchema = enumSchema('ExcessStatus', 'What members said about spending above the limit.', {
  WAITING: 'It goes onto the next agenda.',
  ON_AGENDA: 'A meeting will vote on it.',
  APPROVED: 'A meeting approved it.',
  NOT_APPROVED: 'A meeting did not approve it. The expense stays in the books.',
});
export type ExcessStatus = Static<typeof excessStatusSchema>;

export const consortiumPhases = enumSchema(
  'ConsortiumPhase',
  'The phase of a consortium. It follows from what happened and is never set.',
  {
    PROPOSED: 'Its statutes are being written.',
    SIGNING: 'Founders sign its statutes.',
    FOUNDED: 'Enough members have signed. It is not registered yet.',
    REGISTERED: 'It is registered but has no officer yet.',
    ACTIVE: 'It is registered and acts through its officers.',
    DISSOLVING: 'Its dissolution is decided, but its last accounts are not approved yet.',
    DISSOLVED: 'It was dissolved, and what was left is shared.',
    ABANDONED: 'It was not registered in time, or its founders gave it up.',
  },
);
export type ConsortiumPhase = Static<typeof consortiumPhases>;
