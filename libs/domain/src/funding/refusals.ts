import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../framework/refusals';

/** Refusals about funding. Each has a sentence and, where needed, the input field that it is about and what to do. */
export const fundingRefusals = {
  NOTHING_TO_FUND: ['This joint action does not exist, is over, or can’t be funded. Check the id.', 'actionId'],
  CAPITAL_STAYS: 'Members hold shares for this money. A member that wants it back has to leave the consortium.',
  END_CAMPAIGN: 'This money was raised for a campaign. End the campaign to return what is left.',
  FUNDING_OPEN: ['Funding of this is open. Close it, call it off, or wait for its deadline.', 'WAIT'],
  FUNDING_CLOSED: ['Funding of this is not open. Ask a coordinator to open it.', 'actionId', 'ASK_SOMEBODY'],
  FUNDING_HELD:
    'Money was raised for this and is not used yet. Call off the funding first, which returns what is left.',
  MONEY_IN_ASSET:
    'This money bought the asset, which is still shared. Retire the asset first. After that, calling off the funding returns what is left.',
  TARGET_NOT_REACHED: ['Pledges and grants are still below the target. Wait for more, or for the deadline.', 'WAIT'],
  TARGET_CORRECTED: [
    'The target was corrected, and members can withdraw until {until}. Close the funding after that.',
    'WAIT',
  ],
  TOO_MANY_PLEDGES: [
    'A funding can have {most} pledges and grants at most. Wait until one is withdrawn, or for the next funding.',
    'WAIT',
  ],
  GRANT_SETTLED: [
    'This grant was paid or written off. Withdraw the payment or write-off first, and then the grant.',
    'grantId',
    'ASK_SOMEBODY',
  ],
  GRANT_ADVANCED: [
    'Somebody advances this grant. Record that nobody does, correct the grant, and then record the advance again.',
    'grantId',
  ],
  GRANT_NOT_LATE: 'Funding is still open. Record the grant in the usual way, which needs no approval.',
  FUNDING_OVER:
    'This funding ended below its target, so nobody owes anything by it. Enter the right figure in a new funding.',
  PLEDGE_NOT_CALLED: ['Funding is still open. Pledge again, which replaces the earlier pledge.', 'amount'],
  CONTRIBUTIONS_OUTSTANDING: ['Contributions of the last funding are not paid yet. Wait for them.', 'WAIT'],
  CONTRIBUTION_UNPAID: ['The enterprise’s contribution is not paid in full yet. Wait for it.', 'WAIT'],
  PLEDGE_OPEN: ['The enterprise’s pledge is not called yet. Wait until funding is closed and paid.', 'WAIT'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(fundingRefusals);
