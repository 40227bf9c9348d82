// What the catalogue needs to know about programs' keys and the readers of the feed. They give no facts.
import type { Aggregate } from '@jointly/kernel';
import type { Kind } from '../../framework/kind';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import {
  ApproveProgramKey,
  CreateProgramKey,
  keyRefusals,
  RejectKeyResumption,
  ResumeProgramKey,
  RevokeProgramKey,
} from './commands';
import { FeedRead, feedReader } from './feed-readers';
import { evolveKeys, type KeysState } from './state';
import * as keyEvents from './events';
import type { KeyEvent } from './events';
import { allWithoutFacts } from '../../framework/fact-table';

const programKeys: Aggregate<KeysState, KeyEvent> = {
  category: 'programKeys',
  initial: { keys: [] },
  evolve: evolveKeys,
  commands: [CreateProgramKey, ApproveProgramKey, ResumeProgramKey, RejectKeyResumption, RevokeProgramKey],
};

const describeProposal =
  (kind: Proposal['kind'], reject: string) =>
  ({ programKeyId }: { readonly programKeyId: string }): Proposal => ({
    id: programKeyId,
    kind,
    approve: ApproveProgramKey.type,
    reject,
    data: { programKeyId },
  });

/**
 * `opened` makes a proposal from an event, with the commands that decide it. `leftOut` hides fields from the approver.
 * `approved` and `rejected` list the events that end a proposal, each with the field that has its id.
 */
const proposals: ProposalsOf<KeyEvent, KeysState> = {
  opened: {
    ProgramKeyProposed: describeProposal('PROGRAM_KEY', RevokeProgramKey.type),
    ProgramKeyResumptionProposed: describeProposal('KEY_RESUMPTION', RejectKeyResumption.type),
  },
  changes: { ProgramKeyProposed: { leftOut: ['secretHash', 'associationRevision'] } },
  approved: { ProgramKeyApproved: 'programKeyId' },
  rejected: { ProgramKeyRevoked: 'programKeyId', ProgramKeyResumptionRejected: 'programKeyId' },
};

export const programKeyKind: Kind = {
  refusals: ['Keys for programs', keyRefusals],
  aggregates: [programKeys],
  topic: 'RULES',
  events: keyEvents,
  facts: allWithoutFacts(keyEvents),
  proposals,
};

export const feedReaderKind: Kind = {
  aggregates: [feedReader],
  topic: 'LOOKS',
  events: [FeedRead],
  facts: allWithoutFacts([FeedRead]),
};
