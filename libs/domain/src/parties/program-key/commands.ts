// A key lets another program, such as accounting software, read the association's events. Two people are needed to give
// a key, and one is enough to revoke it. A restore from a backup suspends all keys, since it may have undone a
// revocation. Each restore starts a new `epoch`, and a key works only in the epoch in which it was approved.
import {
  accept,
  days,
  later,
  logStream,
  defineIdKind,
  orThrow,
  recordAs,
  type Policy,
  type RefusalTable,
  type StreamState,
} from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { commandsIn } from '../../framework/commands-in';
import { noSuch, refusalsWith } from '../../framework/refusals';
import { associationStream } from '../../framework/streams';
import type { Restores } from '../../parts/restores';
import { bookkeepingRoles } from '../../party-states/association/leaving-office';
import { hasKeyEnded, determineKeyStatus, programKeysStream, type KeysState } from './state';
import { keyFields, programKeyId, secretHash, type KeyEvent } from './events';

export const keyRefusals = {
  KEY_END_OUT_OF_RANGE: ['Choose an end in the future, at most two years from now.', 'endsAt'],
  TOO_MANY_KEYS: ['The association has {most} keys already. Revoke one of them first.', 'ASK_SOMEBODY'],
  KEY_ENDED: ['This key has ended. Make a new one.', 'programKeyId'],
  KEY_NOT_SUSPENDED: ['This key is not suspended, so there is nothing to resume.', 'programKeyId'],
} as const satisfies RefusalTable;

const refusal = refusalsWith(keyRefusals);

const maxKeyCount = 20;
/** A key lasts two years at most: 730 days, a leap day, and the rest of the last day. */
const maxKeyLifetime = days(732);

export const newProgramKeyId = defineIdKind('programKey');

type Known = AssociationLookups & { readonly restores: StreamState<Restores> };
type Rule<Data = unknown> = Policy<Data, KeysState, Known>;

const { command: keyCommand } = commandsIn<KeysState, KeyEvent, Known>({
  stream: ({ association }) => programKeysStream(association),
  lookups: ({ association }) => ({ association: associationStream(association), restores: logStream(association) }),
  allowed: [requiresRole(...bookkeepingRoles)],
});

const isBelowKeyLimit: Rule = ({ now }, { keys }, known) => {
  const unendedKeys = keys.filter((key) => !hasKeyEnded(determineKeyStatus(key, known, now)));
  return unendedKeys.length < maxKeyCount ? undefined : refusal('TOO_MANY_KEYS', { most: maxKeyCount });
};

export const CreateProgramKey = keyCommand({
  type: 'CreateProgramKey',
  description:
    'A coordinator or treasurer makes a key with which a program reads `eventFeed`. It works once another of them has approved it, and ends with its maker’s role. It takes two people.',
  fields: { ...keyFields, secretHash },
  rules: [
    isBelowKeyLimit,
    ({ now, data: { endsAt } }) =>
      now < endsAt && endsAt <= later(now, maxKeyLifetime) ? undefined : refusal('KEY_END_OUT_OF_RANGE'),
  ],
  decide: ({ id, data }, _state, { association }) =>
    accept({
      type: 'ProgramKeyProposed',
      data: { programKeyId: newProgramKeyId(id), ...data, associationRevision: association.revision },
    }),
});

interface NamesKey {
  readonly programKeyId: string;
}

const findKey = ({ keys }: KeysState, { programKeyId: id }: NamesKey) => keys.find((key) => key.programKeyId === id);

const requireKey = (state: KeysState, data: NamesKey) => orThrow(findKey(state, data), 'the program’s key');

const exists: Rule<NamesKey> = ({ data }, state) => (findKey(state, data) ? undefined : noSuch('key', 'programKeyId'));

const hasNotEnded: Rule<NamesKey> = ({ data, now }, state, known) =>
  hasKeyEnded(determineKeyStatus(requireKey(state, data), known, now)) ? refusal('KEY_ENDED') : undefined;

const isProposedByAnother: Rule<NamesKey> = ({ actor, data }, state) => {
  const by = findKey(state, data)?.proposedBy;
  return secondPersonRefusal(actor, by ? { by } : noSuch('proposal'));
};

export const ApproveProgramKey = keyCommand({
  type: 'ApproveProgramKey',
  description: 'Another coordinator or treasurer approves a program’s key, or that it is resumed.',
  fields: { programKeyId },
  rules: [isProposedByAnother, hasNotEnded],
  decide: ({ data }, _state, { restores }) =>
    accept({ type: 'ProgramKeyApproved', data: { ...data, epoch: restores.state.epoch } }),
});

const isSuspended: Rule<NamesKey> = ({ data, now }, state, known) =>
  determineKeyStatus(requireKey(state, data), known, now) === 'SUSPENDED' ? undefined : refusal('KEY_NOT_SUSPENDED');

export const ResumeProgramKey = keyCommand({
  type: 'ResumeProgramKey',
  description:
    'A coordinator or treasurer proposes to resume a key that a restore has suspended. Once another of them approves, its secret works again. It takes two people.',
  fields: { programKeyId },
  rules: [exists, hasNotEnded, isSuspended],
  decide: ({ data }, state) => {
    const { name, scopes, endsAt } = requireKey(state, data);
    return accept({ type: 'ProgramKeyResumptionProposed', data: { ...data, name, scopes, endsAt } });
  },
});

/** Requires a proposal to resume the key. A key that is proposed and also has an earlier approval is to be resumed. */
const resumptionWaits: Rule<NamesKey> = ({ data }, state) => {
  const key = findKey(state, data);
  return key?.proposedBy && key.approval ? undefined : noSuch('proposal');
};

export const RejectKeyResumption = keyCommand({
  type: 'RejectKeyResumption',
  description: 'Another person rejects that a program’s key is resumed, or the proposer withdraws it.',
  isStep: true,
  fields: { programKeyId },
  rules: [resumptionWaits],
  decide: recordAs('ProgramKeyResumptionRejected'),
});

const isNotRevoked: Rule<NamesKey> = ({ data }, state) =>
  requireKey(state, data).isRevoked ? refusal('KEY_ENDED') : undefined;

export const RevokeProgramKey = keyCommand({
  type: 'RevokeProgramKey',
  description:
    'A coordinator or treasurer revokes a program’s key. It stops working at once, and for good. One person is enough: protection can’t wait.',
  fields: { programKeyId },
  rules: [exists, isNotRevoked],
  decide: recordAs('ProgramKeyRevoked'),
});
