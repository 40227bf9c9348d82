import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import * as commands from './commands';
import { consortiumApproval } from './commands/consortium-command';
import { consortiumDeadlines, passConsortiumDeadline } from './deadlines';
import type { ConsortiumEvent } from './events';
import { noConsortium, type Consortium, type ConsortiumState } from './state/consortium';
import { evolveConsortium } from './state/evolve';

/**
 * Something that enterprises found and own together. Its statutes are data, and each decision of its members is carried
 * out exactly once.
 */
export const consortium: Aggregate<ConsortiumState, ConsortiumEvent> = {
  category: 'consortium',
  initial: noConsortium,
  evolve: evolveConsortium,
  commands: [
    commands.ProposeConsortium,
    commands.DraftStatutes,
    commands.SignStatutes,
    commands.FoundConsortium,
    commands.RegisterConsortium,
    commands.AgreeToShareTransfer,
    commands.LeaveConsortium,
    commands.RecordRelation,
    commands.RecordSharesPaid,
    commands.IssueCalledShares,
    commands.RecordGuaranteedDebt,
    commands.CallGuarantee,
    commands.RecordRecovery,
    commands.CallMeeting,
    commands.CancelMeeting,
    commands.RecordMinutes,
    commands.GiveProxy,
    commands.CastBallot,
    commands.ReportVotes,
    commands.ConfirmVotes,
    commands.RejectVotes,
    commands.MakeOfficerDecision,
    // If a coordinator records one of these from a member's signed paper, another person confirms or rejects it.
    ...confirmationCommands<Consortium, ConsortiumEvent, 'consortiumId'>('Consortium', consortiumApproval, [
      commands.SignStatutes,
      commands.AgreeToShareTransfer,
      commands.LeaveConsortium,
      commands.GiveProxy,
      commands.CastBallot,
    ]),
    commands.EndSignatureOfLeaver,
  ],
  deadlines: consortiumDeadlines,
  passDeadline: passConsortiumDeadline,
};
