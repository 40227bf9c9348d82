import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { consortiumApproval } from './commands/consortium-command';
import { consortiumDeadlines, passConsortiumDeadline } from './deadlines';
import type { ConsortiumEvent } from './events';
import type { Consortium, ConsortiumState } from './state/consortium';
import { evolveConsortium } from './state/evolve';

/**
 * Something that enterprises found and own together. Its statutes are data, and each decision of its members is carried
 * out exactly once.
 */
export const consortium: Aggregate<ConsortiumState, ConsortiumEvent> = {
  category: 'consortium',
  initial: { status: 'ABSENT' },
  evolve: evolveConsortium,
  commands: [
    ...collectCommands(commands, [
      'ProposeConsortium',
      'DraftStatutes',
      'SignStatutes',
      'FoundConsortium',
      'RegisterConsortium',
      'AgreeToShareTransfer',
      'LeaveConsortium',
      'RecordRelation',
      'RecordGuaranteedDebt',
      'CallGuarantee',
      'CallMeeting',
      'CancelMeeting',
      'RecordMinutes',
      'GiveProxy',
      'CastBallot',
      'ReportVotes',
      'MakeOfficerDecision',
    ]),
    // If a coordinator records one of these from a member's signed paper, another person confirms or rejects it.
    ...confirmationCommands<Consortium, ConsortiumEvent, 'consortiumId'>('Consortium', consortiumApproval, [
      commands.SignStatutes,
      commands.AgreeToShareTransfer,
      commands.LeaveConsortium,
      commands.GiveProxy,
      commands.CastBallot,
      commands.CorrectShares,
    ]),
  ],
  deadlines: consortiumDeadlines,
  passDeadline: passConsortiumDeadline,
};
