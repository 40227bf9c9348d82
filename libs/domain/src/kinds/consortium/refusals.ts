import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/**
 * Refusals about consortia. If the statutes forbid something, the refusal names the clause. After the sentence, an
 * entry can name the input field that it is about, and what the person can do.
 */
export const consortiumRefusals = {
  NOT_FOUNDED: 'The consortium is not founded yet. Enough members have to sign its statutes first.',
  FOUNDED_ALREADY:
    'The consortium is founded, so only its members can change the statutes. Put the change on an agenda.',
  FOUNDERS_BOUND:
    'The consortium is founded, and its founders owe their shares. To end it, put its dissolution on an agenda.',
  NOT_REGISTERED: [
    'The consortium is not registered yet, and until then the founders’ money is theirs. Register it first.',
    'ASK_SOMEBODY',
  ],
  REGISTERED_ALREADY: 'The consortium is registered already.',
  NOT_A_LEGAL_PERSON: [
    'This enterprise is not a consortium. Register the consortium as an enterprise of the kind CONSORTIUM first.',
    'enterpriseId',
  ],

  STATUTES_INCOMPLETE: [
    'The statutes have no rule yet for {rules}. Votes need these rules, so write them first.',
    'rules',
  ],
  LOOSER_THAN_LAW: [
    'The law sets {value} for {rule} ({clause}), and this value is looser. Choose a stricter one.',
    'rules',
  ],
  STALE_STATUTES: [
    'The statutes have changed; the current version is {version}. Read them and agree to this version.',
    'statutesVersion',
    'REFRESH',
  ],
  TOO_MANY_MEMBERS: ['The consortium can have {most} members at most ({clause}).', 'enterpriseId'],
  TOO_FEW_MEMBERS: ['The consortium needs at least {fewest} members ({clause}). Wait until more have signed.', 'WAIT'],
  CAPITAL_TOO_SMALL: ['The shares have to add up to at least {least} ({clause}). Wait until more have signed.', 'WAIT'],
  HOLDING_TOO_LARGE: [
    'One member, or several that count as one, would hold more than {most} of all shares ({clause}). Others have to take more shares.',
    'WAIT',
  ],
  SHARES_STAND:
    'Accounts, a payout or a transfer rest on these shares, so their number stays. The member can sign for more shares, sell some, or give notice.',
  SAME_PAYEE: ['The founders pay there already. Choose the other answer.', 'isPaidDirectly'],
  FOUNDERS_HAVE_PAID:
    'A founder has paid already. Withdraw the founders’ payments first, and enter them again after the correction.',
  SAME_SHARES: ['The member has this number of shares already. Enter the right number.', 'shares'],
  SIGNED_ALREADY: [
    'The enterprise has signed for shares already. Correct or withdraw that signature.',
    'enterpriseId',
    'REFRESH',
  ],
  NOT_SIGNED: [
    'The enterprise has not signed the statutes. Ask it to sign them for a number of shares.',
    'enterpriseId',
    'ASK_SOMEBODY',
  ],
  NOT_A_SHAREHOLDER: ['The enterprise holds no shares in this consortium.', 'enterpriseId'],
  SHARES_UNPAID: ['Unpaid shares can’t be transferred. Wait until they are paid.', 'sellerId', 'WAIT'],
  SHARE_TRANSFER_NOT_AGREED: [
    'The seller of the shares has not agreed, or holds fewer shares. Ask the seller.',
    'enterpriseId',
    'ASK_SOMEBODY',
  ],
  NOT_SOLD_TO: [
    'This enterprise has not signed for your shares. Ask it to sign for them and to name your enterprise as the seller.',
    'buyerId',
    'ASK_SOMEBODY',
  ],
  RELATED_ALREADY: ['The two enterprises are recorded as belonging together already.', 'relatedId', 'REFRESH'],
  NOT_LEAVING: ['The enterprise has not given notice.', 'enterpriseId', 'REFRESH'],
  LEAVING_ALREADY: ['The enterprise has given notice already.', 'enterpriseId', 'REFRESH'],

  WRONG_MOTION: ['A decision of the kind {subject} needs {fields}, and nothing else. Enter only that.', 'subject'],
  RESERVED: [
    'Only a meeting of the members can decide this ({clause}). Put it on an agenda.',
    'subject',
    'ASK_SOMEBODY',
  ],
  NOT_AN_OFFICER: ['The person holds no office in this consortium.', 'personId'],
  SHORT_NOTICE: [
    'A meeting has to be called at least {days} days before it begins ({clause}). Choose a later time.',
    'startsAt',
  ],
  NO_AGENDA: ['Enter either an agenda, or the meeting that this is the second call of.', 'agenda'],
  NO_SECOND_CALL: ['No item of that meeting lacked a quorum. Call a new meeting.', 'secondCallOf', 'REFRESH'],
  SECOND_CALL_ALREADY: [
    'That meeting has been called a second time already. Its open items are on the agenda of the second meeting.',
    'secondCallOf',
    'REFRESH',
  ],
  BOARD_FULL: [
    'All seats on the board are taken; it has {most} ({clause}). Put the dismissal of a member of the board on the agenda, before the election.',
    'agenda',
  ],
  AGENDA_NEEDS_NOTICE:
    'Members must hear of this change {days} days before the meeting ({clause}), and fewer are left. Use “Move date or place” to give the meeting a later day first, or call a further meeting.',
  SECOND_CALL_STAYS:
    'A second call has only the items of the first meeting, since it needs a lower quorum. Call a further meeting for anything else.',
  LAST_AGENDA_ITEM: 'This is the only item on the agenda. Add another one first, or call the meeting off.',
  AGENDA_FULL: 'An agenda has {most} items at most. Withdraw one, or call a further meeting.',
  ON_AGENDA_ALREADY: 'The same motion is on the agenda already. Leave it out, or withdraw one of the two.',
  EXCESS_ITEM_STAYS:
    'Jointly itself puts spending above the officers’ limit on the agenda. Leave this item as it is, so that the members vote on it.',
  MEETING_BEGAN: [
    'It is too late. A meeting can be changed until it begins. A proxy can be given or changed until the meeting ends.',
    'meetingId',
    'REFRESH',
  ],
  TOO_MANY_PROXIES: [
    'That member votes for {most} others already, which is the maximum ({clause}). Choose another member.',
    'holderId',
  ],
  PROXY_HANDED_ON: [
    'That member can’t vote for you, because it lets another member vote for it at this meeting. Choose another member.',
    'holderId',
  ],
  HOLDS_PROXIES: [
    'Other members let you vote for them at this meeting, and their votes would be lost. Ask them to choose another member first.',
    'holderId',
    'ASK_SOMEBODY',
  ],
  NOT_VOTED_ON: ['Voting is not open: the meeting has not begun, or the votes are counted.', 'itemId', 'REFRESH'],
  VOTING_GOES_ON: [
    'Ballots can be counted early only if the invitation said so and all members have voted. Wait for the missing votes, or for the end of the meeting.',
    'meetingId',
  ],
  PAPER_VOTES_WAIT: [
    'A ballot or a proxy on paper waits for approval. Have it approved or rejected before you count.',
    'ASK_SOMEBODY',
  ],
  VOTED_ON_ELSEWHERE: ['Votes at this meeting are {how}.', 'itemId'],
  NO_VOTE: [
    'The enterprise has no vote on this. It had no votes when the meeting began, or the item is about it.',
    'enterpriseId',
  ],
  COUNT_TOO_HIGH: ['Only {electorate} votes were possible on this. Count again.', 'votesFor'],
  REPORTED_ALREADY: [
    'A count of this waits for confirmation. Ask another person to compare it first.',
    'itemId',
    'ASK_SOMEBODY',
  ],
  ABOVE_SURPLUS: [
    'The books and the approved accounts allow a payout of {surplus} at most. Pay out less, or approve new accounts first.',
    'amount',
  ],
  NOT_ITS_OWN: 'This does not belong to the consortium. Open it in the consortium’s own book.',
  GUARANTEES_TOO_HIGH: [
    'All guarantees together would exceed {most}, the limit by the fund ({clause}). Wait until debts are repaid, or raise capital.',
    'WAIT',
  ],
  DEBT_ROSE: [
    'The outstanding debt was {debt} before, and later additions are not covered. Enter what is left of that amount.',
    'debt',
  ],
  CLAIM_STANDS: [
    'Only the last claim can be withdrawn, and only until a meeting approves the accounts or a payout. A claim that cancelled unpaid shares stays too. Withdraw later claims first, if there are any.',
    'guaranteeId',
  ],
  DECISION_STANDS: [
    'This decision can’t be withdrawn. Officers can withdraw their spending until the next accounts are approved, and a loan until it is paid out. Reload the page to see which decisions are left.',
    'decisionId',
  ],
  CAPITAL_CALL_OPEN: ['Capital is being raised until {until}. Wait until then.', 'amount', 'WAIT'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(consortiumRefusals);
