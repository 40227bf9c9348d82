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

// Clients name only the guarantee, meeting or item. The server looks up the id in `follows`: that of its consortium.
const guaranteePart: Part = { field: 'guaranteeId', follows: ['consortiumId'] };
const meetingPart: Part = { field: 'meetingId', follows: ['consortiumId'] };
const agendaItemPart: Part = { field: 'itemId', follows: ['consortiumId'] };

export const consortiumMutations = [
  mutation(WriteRulePack, { creates: ['rulePackId', newRulePackId] }),
  mutationInCluster(ProposeConsortium, { returns, creates: ['consortiumId', newConsortiumId] }),
  // `RegisterConsortium`, which can also enter the consortium as an enterprise.
  registerConsortium(returns),

  mutation(RecordGuaranteedDebt, { returns, part: guaranteePart }),
  mutation(CallGuarantee, { returns, part: guaranteePart }),

  mutation(CallMeeting, { returns, creates: ['meetingId', newMeetingId] }),
  mutation(CancelMeeting, { returns, part: meetingPart }),
  mutation(GiveProxy, { returns, part: meetingPart }),
  mutation(CastBallot, { returns, part: agendaItemPart }),
  mutation(ReportVotes, { returns, part: agendaItemPart }),
  mutation(RecordMinutes, { returns, part: meetingPart }),
];
