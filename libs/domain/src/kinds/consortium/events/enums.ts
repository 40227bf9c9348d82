// The values of motions, offices and votes, with their descriptions.
import { Type, type Static } from '@sinclair/typebox';
import { enumSchema } from '@jointly/kernel';

/** The value of a rule in the statutes, or the part of a debt that a guarantee covers. */
export const fractionSchema = Type.String({
  pattern: '^\\d{1,12}(\\.\\d{1,4})?(/[1-9]\\d{0,3})?$',
  must: 'be a number or a fraction, such as "50" or "2/3"',
});

export const subjectSchema = enumSchema('DecisionSubject', 'A kind of decision of a consortium.', {
  ADMIT: 'Admit an enterprise that signed the statutes. It gets the shares that it signed for.',
  TRANSFER: 'Transfer shares from the member that agreed to the enterprise that signed for them.',
  EXCLUDE: 'Exclude a member.',
  ELECT: 'Elect a person to an office.',
  DISMISS: 'Dismiss an officer.',
  CHANGE_STATUTES: 'Replace or add rules of the statutes.',
  APPROVE_ACCOUNTS: 'Approve the accounts. Members that leave are paid by these net assets.',
  CALL_CAPITAL: 'Ask the members for more capital.',
  INVEST: 'Approve an amount for an asset that the consortium owns.',
  AWARD: 'Approve an amount for a purchase in its book. Offers up to this amount can be awarded.',
  SPEND: 'Approve spending for anything other than an asset or a purchase, such as rent, a lawyer or a loss.',
  BORROW: 'Take up a loan. It is owed to the lender once it is paid out.',
  PAY_OUT:
    'Pay an amount to the members, in proportion to their shares, from what the consortium has beyond capital and reserves.',
  GUARANTEE: 'Guarantee a part of a member’s debt.',
  DISSOLVE: 'Dissolve the consortium. What is left is shared once the last accounts are approved.',
  RESOLUTION: 'Answer any other question, given in `text`. The result is recorded, and the system changes nothing.',
});
export type Subject = Static<typeof subjectSchema>;

export const officeSchema = enumSchema('Office', 'An office in a consortium.', {
  CHAIR: 'Leads the board and the meetings.',
  MANAGER: 'Runs the consortium’s business.',
  TREASURER: 'Keeps its money.',
  BOARD: 'Sits on the board.',
});
export type Office = Static<typeof officeSchema>;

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
