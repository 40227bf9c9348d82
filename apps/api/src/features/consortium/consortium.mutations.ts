import {
  CallGuarantee,
  CallMeeting,
  CancelMeeting,
  CastBallot,
  GiveProxy,
  newConsortiumId,
  newMeetingId,
  newRulePackId,
  ProposeConsortium,
  RecordGuaranteedDebt,
  RecordMinutes,
  ReportVotes,
  WriteRulePack,
} from '@jointly/domain';
import { consortiumShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { registerConsortium } from './register.mutations';

export const returns = [changedEntity(consortiumShape)];

const guarantee: Part = { field: 'guaranteeId', follows: ['consortiumId'] };
const meeting: Part = { field: 'meetingId', follows: ['consortiumId'] };
const agendaItem: Part = { field: 'itemId', follows: ['consortiumId'] };

export const consortiumMutations = [
  mutation(WriteRulePack, { creates: ['rulePackId', newRulePackId] }),
  mutationInCluster(ProposeConsortium, { returns, creates: ['consortiumId', newConsortiumId] }),
  // `RegisterConsortium`, which can also enter the consortium as an enterprise.
  registerConsortium(returns),

  mutation(RecordGuaranteedDebt, { returns, part: guarantee }),
  mutation(CallGuarantee, { returns, part: guarantee }),

  mutation(CallMeeting, { returns, creates: ['meetingId', newMeetingId] }),
  mutation(CancelMeeting, { returns, part: meeting }),
  mutation(GiveProxy, { returns, part: meeting }),
  mutation(CastBallot, { returns, part: agendaItem }),
  mutation(ReportVotes, { returns, part: agendaItem }),
  mutation(RecordMinutes, { returns, part: meeting }),
];
