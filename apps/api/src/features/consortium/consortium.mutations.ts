import {
  AgreeToShareTransfer,
  CallGuarantee,
  CallMeeting,
  CancelMeeting,
  CastBallot,
  MakeOfficerDecision,
  DraftStatutes,
  FoundConsortium,
  GiveProxy,
  LeaveConsortium,
  newConsortiumId,
  newMeetingId,
  newRulePackId,
  ProposeConsortium,
  RecordGuaranteedDebt,
  RecordMinutes,
  RecordRelation,
  ReportVotes,
  SignStatutes,
  WriteRulePack,
} from '@jointly/domain';
import { consortiumShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { withOptionalCluster, withFirstCluster } from '../parties/first-cluster';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { registerConsortium } from './register.mutations';

const returns = [changedEntity(consortiumShape)];

const guarantee: Part = { field: 'guaranteeId', follows: ['consortiumId'] };
const meeting: Part = { field: 'meetingId', follows: ['consortiumId'] };
const agendaItem: Part = { field: 'itemId', follows: ['consortiumId'] };

/** All mutations of a consortium, from its foundation to its end. */
export const consortiumMutations = [
  mutation(WriteRulePack, { creates: ['rulePackId', newRulePackId] }),
  // If the input names no cluster, the consortium is proposed in the association's first one.
  mutation(withOptionalCluster(ProposeConsortium), {
    returns,
    creates: ['consortiumId', newConsortiumId],
    handle: withFirstCluster(ProposeConsortium),
  }),
  mutation(DraftStatutes, { returns }),
  mutation(SignStatutes, { returns }),
  mutation(FoundConsortium, { returns }),
  // `RegisterConsortium`, which can also enter the consortium as an enterprise.
  registerConsortium(returns),
  mutation(AgreeToShareTransfer, { returns }),
  mutation(RecordRelation, { returns }),
  mutation(LeaveConsortium, { returns }),

  mutation(RecordGuaranteedDebt, { returns, part: guarantee }),
  mutation(CallGuarantee, { returns, part: guarantee }),

  mutation(CallMeeting, { returns, creates: ['meetingId', newMeetingId] }),
  mutation(CancelMeeting, { returns, part: meeting }),
  mutation(GiveProxy, { returns, part: meeting }),
  mutation(CastBallot, { returns, part: agendaItem }),
  mutation(ReportVotes, { returns, part: agendaItem }),
  mutation(RecordMinutes, { returns, part: meeting }),
  mutation(MakeOfficerDecision, { returns }),
];
