import {
  AddAgendaItems,
  CallGuarantee,
  CorrectAgendaItem,
  CorrectGuaranteedDebt,
  CallMeeting,
  CancelMeeting,
  CastBallot,
  CountVotes,
  GiveProxy,
  MoveMeeting,
  newConsortiumId,
  newMeetingId,
  newRulePackId,
  ProposeConsortium,
  RecordGuaranteedDebt,
  RecordMinutes,
  ReportVotes,
  WriteRulePack,
  WithdrawAgendaItem,
  WithdrawGuaranteeClaim,
  WithdrawOfficerDecision,
} from '@jointly/domain';
import type { AnyCommandDefinition } from '@jointly/kernel';
import { consortiumShape } from '@jointly/read-models';
import { allOrNothing } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { noteNetAssets } from './books.fields';
import { registerConsortium } from './register.mutations';

export const returns = [changedEntity(consortiumShape)];

// The input names only the guarantee, meeting or agenda item. The server looks up the consortium's id, and adds it to
// the command as the field that `follows` names.
const guaranteePart: Part = { field: 'guaranteeId', follows: ['consortiumId'] };
const meetingPart: Part = { field: 'meetingId', follows: ['consortiumId'] };
const agendaItemPart: Part = { field: 'itemId', follows: ['consortiumId'] };

/**
 * Returns a handler that records the consortium's present net assets, and then sends the command. The net assets limit
 * the payouts that a meeting can decide.
 */
const afterNotingNetAssets = (command: Pick<AnyCommandDefinition, 'type'>) =>
  allOrNothing(async (work, data) => {
    await noteNetAssets(work, data['consortiumId'] as string);
    return work.send(command, data);
  });

export const consortiumMutations = [
  mutation(WriteRulePack, { creates: ['rulePackId', newRulePackId] }),
  mutationInCluster(ProposeConsortium, { returns, creates: ['consortiumId', newConsortiumId] }),
  // `RegisterConsortium`, which can also enter the consortium as an enterprise.
  registerConsortium(returns),

  mutation(RecordGuaranteedDebt, { returns, part: guaranteePart }),
  mutation(CorrectGuaranteedDebt, { returns, part: guaranteePart }),
  mutation(CallGuarantee, { returns, part: guaranteePart }),
  mutation(WithdrawGuaranteeClaim, { returns, part: guaranteePart }),
  mutation(WithdrawOfficerDecision, { returns, part: { field: 'decisionId', follows: ['consortiumId'] } }),

  mutation(CallMeeting, { returns, creates: ['meetingId', newMeetingId], handle: afterNotingNetAssets(CallMeeting) }),
  mutation(CancelMeeting, { returns, part: meetingPart }),
  mutation(MoveMeeting, { returns, part: meetingPart }),
  mutation(AddAgendaItems, { returns, part: meetingPart, handle: afterNotingNetAssets(AddAgendaItems) }),
  mutation(CorrectAgendaItem, { returns, part: agendaItemPart, handle: afterNotingNetAssets(CorrectAgendaItem) }),
  mutation(WithdrawAgendaItem, { returns, part: agendaItemPart }),
  mutation(GiveProxy, { returns, part: meetingPart }),
  mutation(CastBallot, { returns, part: agendaItemPart, handle: afterNotingNetAssets(CastBallot) }),
  mutation(ReportVotes, { returns, part: agendaItemPart, handle: afterNotingNetAssets(ReportVotes) }),
  mutation(CountVotes, { returns, part: meetingPart, handle: afterNotingNetAssets(CountVotes) }),
  mutation(RecordMinutes, { returns, part: meetingPart }),
];
