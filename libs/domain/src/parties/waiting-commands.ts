// The proposals for whole commands that wait for a second person. Their events have the command's type in `command`,
// and its input in `said`.
import { pick } from 'es-toolkit';
import {
  actionKinds,
  idFieldOf,
  ifSet,
  kindOfCategory,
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
type RecordedPaper = Omit<EventOf<typeof WordRecorded>['data'], 'evidence'>;

const kindsNamedByInput = actionKinds.filter((kind) => kind !== 'recordedAction');

/** The fields that are copied from the command's input to the proposal, to say what the proposal is about. */
const subjectFields = [...kindsNamedByInput.map(idFieldOf), 'enterpriseId', 'markId', 'networkId', 'personId'].sort();

/** Describes a command that waits because it takes two people, or because it favours its sender's firm. */
export function describeProposedChange(
  { changeId, command, said: input, ownFirmId }: ProposedChange,
  { stream }: Pick<RecordedEvent, 'stream'>,
): Proposal {
  const { category, id: streamId } = parseStreamId(stream);
  const subjectId = (input['actionId'] ?? input['roundId'] ?? input['agreementId']) as string | undefined;
  const party = input['party'] as { readonly id: EnterpriseId } | undefined;
  // All commands that favour their sender's firm share one pair of deciding commands.
  // Any other command has its own pair, which is named after it.
  const favoursSendersFirm = ownFirmId !== undefined;
  const decidingCommands = favoursSendersFirm
    ? { approve: 'ApproveOwnFirmChange', reject: 'RejectOwnFirmChange', data: { changeId, command, said: input } }
    : { approve: `Approve${command}`, reject: `Reject${command}`, data: { changeId, said: input } };
  return {
    id: changeId,
    kind: 'CHANGE',
    ...(pick(input, subjectFields) as object),
    ...ifSet({ subjectId, enterpriseId: party?.id }),
    // The input of a new record does not name it yet.
    ...(kindOfCategory(category) === 'recordedAction' && { recordedActionId: streamId }),
    ...actionOfEdit(input),
    ...(command === 'CorrectCluster' && asNamedId(input['actionId'] as string)),
    terms: toTerms({ command }),
    ...decidingCommands,
  };
}

/** Describes a member's command that was recorded from a signed paper. Events call such a command a "word". */
export function describeRecordedPaper(
  { wordId, enterpriseId, command, said: input }: RecordedPaper,
  { stream }: Pick<RecordedEvent, 'stream'>,
): Proposal {
  const { category, id: actionId } = parseStreamId(stream);
  const capitalisedCategory = category.charAt(0).toUpperCase() + category.slice(1);
  const fields = Object.entries(input);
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
    approve: `Confirm${capitalisedCategory}Word`,
    reject: `TurnDown${capitalisedCategory}Word`,
    data: { ...actionField, enterpriseId, wordId },
  };
}
