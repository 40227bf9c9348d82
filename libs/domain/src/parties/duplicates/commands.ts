// An enterprise or a person can be entered twice by mistake. Two officers then join the entries: the "original" stays,
// and the "duplicate" leaves all lists. The commands are decided on the stream of the duplicate.
// A mandate is a person's right to act for an enterprise as its delegate. The duplicate's mandates pass to the
// original.
import {
  accept,
  defineIdKind,
  optional,
  orThrow,
  recordAs,
  type Command,
  type Instant,
  type PersonId,
  type Policy,
  type Refusal,
  type StreamState,
} from '@jointly/kernel';
import { holdsOffice, isClusterAgent, requiresOffice, requiresRole, type AssociationLookups } from '../../authority';
import type { AccountState } from '../../accounts/state/account';
import { secondPersonRefusal } from '../../framework/approval';
import { withAssociation } from '../../framework/lookups';
import { allValues } from '../../framework/packed-map';
import { noSuch } from '../../framework/refusals';
import { idSchema, listSchema } from '../../framework/schemas';
import { accountStream } from '../../framework/streams';
import { everMandated, isMember, type EnterpriseState } from '../../party-states/enterprise/state';
import { partyStream } from '../entry/commands';
import type { PersonState } from '../../party-states/person/state';
import type { EnterpriseEvent } from '../../party-states/enterprise/events';
import { duplicateIdSchema, joinFields, type Join, type JoinEvent } from '../../party-states/duplicates/events';
import { refusal } from './refusals';
import type { MayBeDuplicate } from '../../party-states/duplicates/state';
import { commandsIn } from '../../framework/commands-in';
import { grantsIn } from '../../party-states/association/state';

type Entry = PersonState | EnterpriseState;
type Lookups = AssociationLookups & {
  readonly original: StreamState<Entry>;
  readonly account: StreamState<AccountState>;
};
type Pair = Pick<Join, 'duplicateId' | 'originalId'>;

const { command: joinCommand } = commandsIn<
  Entry,
  JoinEvent | EnterpriseEvent,
  AssociationLookups,
  Pick<Join, 'duplicateId'>
>({
  stream: ({ association, data }) => partyStream({ association, data: { id: data.duplicateId } }),
  lookups: withAssociation,
});

const lookups = ({ association, data }: Command<Pair>) => ({
  ...withAssociation({ association, data }),
  original: partyStream({ association, data: { id: data.originalId } }),
  account: accountStream(association, data.duplicateId),
});

const findJoin = (entry: Entry): MayBeDuplicate['join'] => ('join' in entry ? entry.join : undefined);
const requireJoinTerms = (entry: Entry): Join => orThrow(findJoin(entry), 'the joining of the entries').terms;
/** Reads "enterprise" or "person" from the beginning of the id. Returns undefined for entries that can't be joined. */
const entryKind = (id: string) => /^(enterprise|person)_/.exec(id)?.[1];
const isMemberEntry = (entry: Entry): boolean => 'membership' in entry && isMember(entry);

const areJoinable: Policy<Pair, Entry, Lookups> = ({ data: { duplicateId, originalId } }, duplicate, known) => {
  const original = known.original.state;
  const duplicateKind = entryKind(duplicateId);
  const areOfSameKind = duplicateKind !== undefined && duplicateKind === entryKind(originalId);
  if (duplicateId === originalId || !areOfSameKind) return refusal('NOT_JOINABLE');
  if (duplicate.status !== 'REGISTERED') return noSuch('entry', 'duplicateId');
  if (original.status !== 'REGISTERED') return noSuch('entry', 'originalId');
  if ([duplicate, original].some((entry) => findJoin(entry)?.isConfirmed)) return refusal('ENTRY_IS_DUPLICATE');
  return isMemberEntry(duplicate) && !isMemberEntry(original) ? refusal('ORIGINAL_IS_NO_MEMBER') : undefined;
};

/**
 * Refuses a duplicate that has a history, such as an order or a role. The roles are in the association's state. For
 * everything else the API searches the log, and puts the ids of the entries with a history into `withHistory`.
 */
const hasNoHistory: Policy<Pair & { readonly withHistory?: readonly string[] }, Entry, Lookups> = (
  { data: { duplicateId, originalId, withHistory = [] } },
  _duplicate,
  { association },
) => {
  const idsWithHistory = [...withHistory, ...grantsIn(association.state).map(({ personId }) => personId)];
  if (!idsWithHistory.includes(duplicateId)) return undefined;
  return refusal(idsWithHistory.includes(originalId) ? 'BOTH_HAVE_HISTORY' : 'ENTRY_HAS_HISTORY');
};

/**
 * Refuses a duplicate that has anything on its account, including entries that wait for approval (`entered`). Dues and
 * payments that were withdrawn in full don't count, and neither do the items that withdrew them.
 */
const hasEmptyAccount: Policy<Pair, Entry, Lookups> = (_command, _duplicate, { account: { state } }) => {
  if (state.status === 'ABSENT') return undefined;
  const hasItems = allValues(state.items).some(
    ({ undoes: undoneItemId, left: remainingMinor }) => undoneItemId === undefined && remainingMinor > 0,
  );
  return hasItems || !state.entered.isEmpty() ? refusal('DUPLICATE_HAS_ITEMS') : undefined;
};

/**
 * Refuses an actor who is one of the two entries, or who ever was a delegate of the duplicate. Otherwise an officer
 * could get a member's mandate by declaring that the member's delegate is a duplicate of the officer.
 */
function ownMatterRefusal(actor: PersonId, { duplicateId, originalId }: Pair, duplicate: Entry): Refusal | undefined {
  const isDelegate = 'mandates' in duplicate && everMandated(duplicate, actor);
  return isDelegate || actor === duplicateId || actor === originalId ? refusal('OWN_MATTER') : undefined;
}

/**
 * Refuses the join if it would pass a mandate to somebody who may not hold one:
 * - A cluster development agent (CDA) must be impartial.
 * - A person's login must have been checked by two people. That is so if the login was confirmed, or if the person has
 *   a role.
 */
function holderRefusal(
  terms: Omit<Join, 'joinId'>,
  now: Instant,
  { association, original }: Lookups,
): Refusal | undefined {
  // If two people are joined, the original gets the mandates. If two enterprises are, the duplicate's delegates do.
  const movesMandatesOfPerson = terms.enterpriseIds.length > 0;
  const holders = movesMandatesOfPerson ? [terms.originalId as PersonId] : terms.personIds;
  if (holders.some((actor) => isClusterAgent(association.state, { actor, now }))) return refusal('CDA_IS_IMPARTIAL');
  const login = 'login' in original.state ? original.state.login : undefined;
  if (!login || login.isConfirmed) return undefined;
  const allHoldersHaveRoles = holders.every((actor) => holdsOffice(association.state, { actor, now }));
  return allHoldersHaveRoles ? undefined : refusal('LOGIN_NOT_CONFIRMED');
}

const joiningRules: readonly Policy<Pair, Entry, Lookups>[] = [
  areJoinable,
  hasNoHistory,
  hasEmptyAccount,
  ({ actor, data }, duplicate) => ownMatterRefusal(actor, data, duplicate),
];

export const JoinEntries = joinCommand({
  type: 'JoinEntries',
  foundByServer: ['personIds', 'enterpriseIds', 'withHistory'],
  description:
    'A coordinator joins two entries of one enterprise or person, if the duplicate has no history, and all on its account is withdrawn. Once another officer confirms it, the duplicate leaves all lists, and its confirmed mandates pass to the original. It takes two people.',
  lookups,
  fields: { ...joinFields, withHistory: optional(listSchema(idSchema, 2), 'Those of the two that have a history.') },
  rules: [
    requiresRole('COORDINATOR'),
    ...joiningRules,
    ({ data, now }, _duplicate, known) => holderRefusal(data, now, known),
  ],
  decide: ({ id, data: { withHistory: _, ...data } }) =>
    accept({ type: 'JoinProposed', data: { joinId: defineIdKind('join')(id), ...data } }),
});

const rejectionFields = { joinId: idSchema, duplicateId: duplicateIdSchema };

function findWaitingJoin(duplicate: Entry, joinId: string) {
  const join = findJoin(duplicate);
  return join?.terms.joinId === joinId && !join.isConfirmed ? join : undefined;
}

/** Builds the events that end the mandates and the membership of a duplicate enterprise. A person needs none. */
function eventsThatEndDuplicate(duplicate: Entry): EnterpriseEvent[] {
  if (!('mandates' in duplicate)) return [];
  const { enterpriseId, mandates } = duplicate;
  const runningMandatesById = mandates.filter(({ endedAt }) => !endedAt);
  const runningMandateIds = [...runningMandatesById.keys()].sort();
  const membershipEnded = {
    type: 'MembershipEnded',
    data: { enterpriseId, reason: 'It was a duplicate entry.' },
  } as const;
  return [
    ...runningMandateIds.map((mandateId) => ({ type: 'MandateEnded' as const, data: { enterpriseId, mandateId } })),
    ...(isMember(duplicate) ? [membershipEnded] : []),
  ];
}

export const ConfirmJoin = joinCommand({
  type: 'ConfirmJoin',
  description: 'Another officer confirms that two entries are one enterprise or person.',
  isStep: true,
  lookups,
  fields: { ...rejectionFields, originalId: joinFields.originalId },
  rules: [
    requiresOffice,
    ({ actor, data }, duplicate) => {
      const join = findWaitingJoin(duplicate, data.joinId);
      const namesSameOriginal = join?.terms.originalId === data.originalId;
      return secondPersonRefusal(actor, namesSameOriginal ? join : noSuch('proposal'));
    },
    ...joiningRules,
    ({ now }, duplicate, known) => holderRefusal(requireJoinTerms(duplicate), now, known),
  ],
  decide: (_command, duplicate) =>
    accept<JoinEvent | EnterpriseEvent>(
      { type: 'EntriesJoined', data: requireJoinTerms(duplicate) },
      ...eventsThatEndDuplicate(duplicate),
    ),
});

export const RejectJoin = joinCommand({
  type: 'RejectJoin',
  description:
    'An officer rejects the joining of two entries, or its proposer takes it back. One person is enough: it stops something that has no effect yet.',
  fields: rejectionFields,
  rules: [
    requiresOffice,
    ({ data }, duplicate) => (findWaitingJoin(duplicate, data.joinId) ? undefined : noSuch('proposal')),
  ],
  decide: recordAs('JoinRejected'),
});

/** Undoes a confirmed join. One person is enough, since the separation gives nobody a right. */
export const SeparateEntries = joinCommand({
  type: 'SeparateEntries',
  description:
    'A coordinator takes back the joining of two entries. The duplicate is listed again, and the mandates that had passed end. Its membership and its own mandates have to be given anew. One person is enough: the enterprises keep all their own rights.',
  fields: { duplicateId: duplicateIdSchema },
  rules: [
    requiresRole('COORDINATOR'),
    (_command, duplicate) => (findJoin(duplicate)?.isConfirmed ? undefined : noSuch('joined entry', 'duplicateId')),
  ],
  decide: (_command, duplicate) => accept({ type: 'EntriesSeparated', data: requireJoinTerms(duplicate) }),
});

export const joinCommands = [JoinEntries, ConfirmJoin, RejectJoin, SeparateEntries];
