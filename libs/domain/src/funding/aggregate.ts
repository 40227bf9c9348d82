import { daysAfter, type Aggregate, type Deadline, type Instant } from '@jointly/kernel';
import { isByPhone, type PaperEvent } from '../authority/unconfirmed-commands';
import { requireExisting } from '../framework/existing';
import { confirmationCommands } from '../joint-action/confirmation-commands';
import { collectCommands } from '../framework/collect';
import * as calledPledges from './called-pledges';
import * as cancelling from './cancelling';
import { closingEvents } from './closing-events';
import * as corrections from './corrections';
import type { FundingEvent } from './events';
import { fundingApproval } from './funding-command';
import * as fair from './fair';
import * as grants from './grants';
import * as opening from './opening';
import * as payments from './payments';
import * as pledges from './pledges';
import { currentFunding } from './rules';
import { evolveFund, type FundingHistory, type FundingState } from './state';

/** The funding of a joint action of any kind: target, grants, pledges, calls, and money that is returned. */
export const funding: Aggregate<FundingState, FundingEvent | PaperEvent> = {
  category: 'funding',
  initial: { status: 'ABSENT' },
  evolve: evolveFund,
  commands: [
    // This collects all commands that the modules export. The named ones come first and in this order, because
    // programs may rely on the order of the API's `viewerActions`.
    ...collectCommands(
      { ...calledPledges, ...cancelling, ...corrections, ...fair, ...grants, ...opening, ...payments, ...pledges },
      [
        'OpenFunding',
        'MoveFundingDeadline',
        'CorrectFundingTarget',
        'Pledge',
        'WithdrawPledge',
        'CorrectPledge',
        'RecordGrant',
        'CorrectGrant',
        'BridgeGrant',
        'WithdrawGrant',
        'CloseFunding',
        'CancelFunding',
        'AddLateGrant',
      ],
    ),
    // A pledge, or its withdrawal, can be recorded from a signed paper. Another person then confirms or rejects the
    // record.
    ...confirmationCommands<FundingHistory, FundingEvent, 'actionId'>('Funding', fundingApproval, [
      pledges.Pledge,
      pledges.WithdrawPledge,
      calledPledges.CorrectPledge,
    ]),
  ],
  deadlines,
  /** Closes the funding. `now` can be later than the deadline, and the members' time to pay counts from `now`. */
  passDeadline: (state: FundingState, _deadline: Deadline, now: Instant) =>
    closingEvents(requireExisting(state), 'DEADLINE', now),
};

/** The closing waits so long for answers by phone that were entered in time. */
const daysToConfirm = 7;

/** Returns the deadline of the latest funding while it is open. A funding gets its `outcome` when it closes. */
function deadlines(state: FundingState): readonly Deadline[] {
  if (state.status === 'ABSENT') return [];
  const { fundingId, outcome, closesAt } = currentFunding(state);
  // `words` holds the answers that were entered for members, and that wait for confirmation.
  const due = state.words.some(isByPhone) ? daysAfter(closesAt, daysToConfirm) : closesAt;
  return outcome ? [] : [{ name: fundingId, due }];
}
