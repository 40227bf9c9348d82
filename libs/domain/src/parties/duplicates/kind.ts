// Registers the joining of duplicate entries in the catalogue. It has no aggregate of its own, since its events are in
// the streams of enterprises and people.
import type { Kind } from '../../framework/kind';
import type { ProposalsOf } from '../../framework/proposals';
import * as joinEvents from '../../party-states/duplicates/events';
import type { JoinEvent } from '../../party-states/duplicates/events';
import { joinProcess } from './mandates';
import { joinRefusals } from './refusals';

export const joinProposalId = ({ duplicateId }: { readonly duplicateId: string }): string => `${duplicateId}-join`;

/** Says which events open, approve and reject a proposal. `changes` adjusts the fields that the approver is shown. */
const proposals: ProposalsOf<JoinEvent> = {
  opened: {
    JoinProposed: ({ joinId, duplicateId, originalId }) => ({
      id: joinProposalId({ duplicateId }),
      kind: 'JOIN',
      subjectId: duplicateId,
      approve: 'ConfirmJoin',
      reject: 'RejectJoin',
      data: { joinId, duplicateId, originalId },
    }),
  },
  changes: {
    JoinProposed: {
      leftOut: ['personIds', 'enterpriseIds'],
      adds: ({ personIds, enterpriseIds }) => ({ movedDelegates: personIds, movedEnterprises: enterpriseIds }),
    },
  },
  approved: { EntriesJoined: joinProposalId },
  rejected: { JoinRejected: joinProposalId },
};

export const joinKind: Kind = {
  refusals: ['Joining entries', joinRefusals],
  aggregates: [],
  topic: 'PEOPLE',
  events: joinEvents,
  facts: {},
  proposals,
  process: joinProcess,
};
