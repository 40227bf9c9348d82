// The proposals for whole commands that wait for a second person. Their events have the command's type in `command`,
// and its input in `said`.
import { pick } from 'es-toolkit';
import {
  ifSet,
  parseStreamId,
  type EnterpriseId,
  type EventOf,
  type JsonValue,
  type RecordedEvent,
} from '@jointly/kernel';
import type { WordRecorded } from '../authority/unconfirmed-commands';
import { toTerms, type Proposal } from '../framework/proposals';
import type { ChangeEvent } from '../framework/proposed-changes';
import { asNamedId } from '../party-states/entry/corrections';
import { actionOfEdit } from './entry/binding-texts';

type ProposedChange = Extract<ChangeEvent, { type: 'ChangeProposed' }>['data'];
type RecordedPaper = EventOf<typeof WordRecorded>['data'];

/** The fields that are copied from the command's input to the proposal, to say what the proposal is about. */
const subjectFields = [
  'assetId',
  'campaignId',
  'consortiumId',
  'enterpriseId',
  'markId',
  'networkId',
  'personId',
  'purchaseId',
  'roundId',
  'saleId',
];

/** Describes a command that waits because it takes two people, or because it favours its sender's firm. */
export function describeProposedChange({ changeId, command, said, ownFirmId }: ProposedChange): Proposal {
  const subjectId = (said['actionId'] ?? said['roundId']) as string | undefined;
  const party = said['party'] as { readonly id: EnterpriseId } | undefined;
  // `ownFirmId` is set if the command favours its sender's firm. All such commands share one pair of deciding commands.
  // Any other command has its own pair, which is named after it.
  const steps = ownFirmId
    ? { approve: 'ApproveOwnFirmChange', reject: 'RejectOwnFirmChange', data: { changeId, command, said } }
    : { approve: `Approve${command}`, reject: `Reject${command}`, data: { changeId, said } };
  return {
    id: changeId,
    kind: 'CHANGE',
    ...(pick(said, subjectFields) as object),
    ...ifSet({ subjectId, enterpriseId: party?.id }),
    ...actionOfEdit(said),
    ...(command === 'CorrectCluster' && asNamedId(said['actionId'] as string)),
    terms: toTerms({ command }),
    ...steps,
  };
}

/** Describes a member's command that was recorded from a signed paper. Events call such a command a "word". */
export function describeRecordedPaper(
  { wordId, enterpriseId, command, said }: RecordedPaper,
  { stream }: Pick<RecordedEvent, 'stream'>,
): Proposal {
  const { category, id: actionId } = parseStreamId(stream);
  const kind = category.charAt(0).toUpperCase() + category.slice(1);
  const fields = Object.entries(said);
  // Each kind of joint action has its own field for its id, such as `purchaseId` or `assetId`. It is found by its
  // value.
  const actionField = Object.fromEntries(fields.filter(([, value]) => value === actionId));
  const otherFields = fields.filter(([field]) => field !== 'enterpriseId' && !(field in actionField));
  return {
    id: wordId,
    kind: 'WORD',
    subjectId: actionId,
    enterpriseId,
    ...actionField,
    terms: toTerms({ command, ...Object.fromEntries<JsonValue>(otherFields) }),
    approve: `Confirm${kind}Word`,
    reject: `TurnDown${kind}Word`,
    data: { ...actionField, enterpriseId, wordId },
  };
}
