// Two officers join two entries of one enterprise or person.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  newIdOf,
  recordAs,
  type AssociationId,
  type Instant,
  type PersonId,
  type Policy,
  type Refusal,
  type StreamState,
} from '@jointly/kernel';
import { holdsOffice, isClusterAgent, requiresOffice, requiresRole, type AssociationLookups } from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { accountStream } from '../../framework/streams';
import { everMandated, isMember, type EnterpriseState } from '../enterprise/state';
import { partyStream } from '../entry/commands';
import type { PersonState } from '../person/state';
import type { EnterpriseEvent } from '../enterprise/events';
import { duplicateIdSchema, joinFields, type Join, type JoinEvent } from './events';
import { refusal } from './refusals';
import type { MayBeDuplicate } from './state';

type Entry = PersonState | EnterpriseState;
type Lookups = AssociationLookups & {
  readonly original: StreamState<Entry>;
  readonly account: StreamState<{ readonly status: string }>;
};
type Pair = Pick<Join, 'duplicateId' | 'originalId'>;

interface Request<Data> {
  readonly association: AssociationId;
  readonly data: Data;
}

const stream = ({ association, data }: Request<Pick<Join, 'duplicateId'>>) =>
  partyStream({ association, data: { id: data.duplicateId } });

const lookups = ({ association, data }: Request<Pair>) => ({
  ...withAssociation({ association, data }),
  original: partyStream({ association, data: { id: data.originalId } }),
  account: accountStream(association, data.duplicateId),
});

const joinOf = (entry: Entry): MayBeDuplicate['join'] => ('join' in entry ? entry.join : undefined);
const kindOf = (id: string) => /^(enterprise|person)_/.exec(id)?.[1];
const isMemberEntry = (entry: Entry): boolean => 'membership' in entry && isMember(entry);

const areJoinable: Policy<Pair, Entry, Lookups> = ({ data: { duplicateId, originalId } }, duplicate, known) => {
  const original = known.original.state;
  if (duplicateId === originalId || !kindOf(duplicateId) || kindOf(duplicateId) !== kindOf(originalId))
    return refusal('NOT_JOINABLE');
  if (duplicate.status !== 'REGISTERED') return noSuch('entry', 'duplicateId');
  if (original.status !== 'REGISTERED') return noSuch('entry', 'originalId');
  if ([duplicate, original].some((entry) => joinOf(entry)?.isConfirmed)) return refusal('ENTRY_IS_DUPLICATE');
  return isMemberEntry(duplicate) && !isMemberEntry(original) ? refusal('ORIGINAL_IS_NO_MEMBER') : undefined;
};

/** The history that a command can see. The API also searches the log for joint actions that name the duplicate. */
const hasNoAccountOrRole: Policy<Pair, Entry, Lookups> = ({ data }, _duplicate, { account, association }) => {
  const grants = association.state.status === 'ABSENT' ? [] : association.state.grants;
  const hasRole = grants.some(({ personId }) => personId === data.duplicateId);
  return hasRole || account.state.status !== 'ABSENT' ? refusal('ENTRY_HAS_HISTORY') : undefined;
};

/** Otherwise an officer could get a member's mandate by calling its delegate a duplicate. */
function ownMatterRefusal(actor: PersonId, { duplicateId, originalId }: Pair, duplicate: Entry): Refusal | undefined {
  const isDelegate = 'mandates' in duplicate && everMandated(duplicate, actor);
  return isDelegate || actor === duplicateId || actor === originalId ? refusal('OWN_MATTER') : undefined;
}

/**
 * Mandates pass only to somebody who could be given one: not to a cluster agent, and not to a login that only one person
 * has seen. Two people have checked the login of somebody who has a role.
 */
function holderRefusal(
  terms: Omit<Join, 'joinId'>,
  now: Instant,
  { association, original }: Lookups,
): Refusal | undefined {
  const holders = terms.enterpriseIds.length > 0 ? [terms.originalId as PersonId] : terms.personIds;
  if (holders.some((actor) => isClusterAgent(association.state, { actor, now }))) return refusal('CDA_IS_IMPARTIAL');
  const login = 'login' in original.state ? original.state.login : undefined;
  if (!login || login.isConfirmed) return undefined;
  return holders.every((actor) => holdsOffice(association.state, { actor, now }))
    ? undefined
    : refusal('LOGIN_NOT_CONFIRMED');
}

const joiningRules: readonly Policy<Pair, Entry, Lookups>[] = [
  areJoinable,
  hasNoAccountOrRole,
  ({ actor, data }, duplicate) => ownMatterRefusal(actor, data, duplicate),
];

const proposal = objectSchema(joinFields);

export const JoinEntries = defineCommand<Static<typeof proposal>, Entry, Lookups, JoinEvent>({
  type: 'JoinEntries',
  description:
    'A coordinator joins two entries of one enterprise or person, if the duplicate has no history. Once another officer confirms it, the duplicate leaves all lists, and its confirmed mandates pass to the original.',
  stream,
  lookups,
  input: proposal,
  policies: [
    requiresRole('COORDINATOR'),
    ...joiningRules,
    ({ data, now }, _duplicate, known) => holderRefusal(data, now, known),
  ],
  decide: ({ id, data }) => accept({ type: 'JoinProposed', data: { joinId: newIdOf('join')(id), ...data } }),
});

const rejection = objectSchema({ joinId: idSchema, duplicateId: duplicateIdSchema });
const confirmation = objectSchema({ ...rejection.properties, originalId: joinFields.originalId });

function waiting(duplicate: Entry, joinId: string) {
  const join = joinOf(duplicate);
  return join?.terms.joinId === joinId && !join.isConfirmed ? join : undefined;
}

/** A duplicate enterprise is no member any more, and nobody acts for it. */
function endsOf(duplicate: Entry): EnterpriseEvent[] {
  if (!('mandates' in duplicate)) return [];
  const { enterpriseId, mandates } = duplicate;
  const running = [...mandates.filter(({ endedAt }) => !endedAt).keys()].sort();
  const ended = { type: 'MembershipEnded', data: { enterpriseId, reason: 'It was a duplicate entry.' } } as const;
  return [
    ...running.map((mandateId) => ({ type: 'MandateEnded' as const, data: { enterpriseId, mandateId } })),
    ...(isMember(duplicate) ? [ended] : []),
  ];
}

export const ConfirmJoin = defineCommand<Static<typeof confirmation>, Entry, Lookups, JoinEvent | EnterpriseEvent>({
  type: 'ConfirmJoin',
  description: 'Another officer confirms that two entries are one enterprise or person.',
  stream,
  lookups,
  input: confirmation,
  policies: [
    requiresOffice,
    ({ actor, data }, duplicate) => {
      const join = waiting(duplicate, data.joinId);
      return secondPersonRefusal(actor, join?.terms.originalId === data.originalId ? join : noSuch('proposal'));
    },
    ...joiningRules,
    ({ now }, duplicate, known) => holderRefusal(joinOf(duplicate)!.terms, now, known),
  ],
  decide: (_command, duplicate) =>
    accept<JoinEvent | EnterpriseEvent>(
      { type: 'EntriesJoined', data: joinOf(duplicate)!.terms },
      ...endsOf(duplicate),
    ),
});

export const RejectJoin = defineCommand<Static<typeof rejection>, Entry, AssociationLookups, JoinEvent>({
  type: 'RejectJoin',
  description: 'An officer rejects the joining of two entries, or its proposer takes it back.',
  stream,
  lookups: withAssociation,
  input: rejection,
  policies: [
    requiresOffice,
    ({ data }, duplicate) => (waiting(duplicate, data.joinId) ? undefined : noSuch('proposal')),
  ],
  decide: recordAs('JoinRejected'),
});

const separation = objectSchema({ duplicateId: duplicateIdSchema });

/** One person is enough, since it gives nobody a right. */
export const SeparateEntries = defineCommand<Static<typeof separation>, Entry, AssociationLookups, JoinEvent>({
  type: 'SeparateEntries',
  description:
    'A coordinator takes back the joining of two entries. The duplicate is listed again, and the mandates that had passed end. Its membership and its own mandates have to be given anew.',
  stream,
  lookups: withAssociation,
  input: separation,
  policies: [
    requiresRole('COORDINATOR'),
    (_command, duplicate) => (joinOf(duplicate)?.isConfirmed ? undefined : noSuch('joined entry', 'duplicateId')),
  ],
  decide: (_command, duplicate) => accept({ type: 'EntriesSeparated', data: joinOf(duplicate)!.terms }),
});

export const joinCommands = [JoinEntries, ConfirmJoin, RejectJoin, SeparateEntries];
