// How a surplus is to be shared is agreed first. Later, one person proposes a distribution and another one approves it.
import {
  accept,
  Decimal,
  defineCommand,
  money,
  moneySchema,
  newIdOf,
  optional,
  partId,
  described,
  type Command,
  type Instant,
  type StreamState,
  type Policy,
} from '@jointly/kernel';
import { wholeActionSchema, partySchema, takingSchema } from '../accounts/events';
import type { AccountState } from '../accounts/state/account';
import { netReceived } from '../accounts/state/takings';
import { isNotClusterAgent, requiresRole, type AssociationLookups, type PolicyOn } from '../authority';
import { requireExisting } from '../framework/existing';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { idSchema, objectSchema } from '../framework/schemas';
import { accountStream, bookOf, fundingStream, associationBook, sharingOutStream } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import { lossesAlreadyCovered } from '../funding/rules';
import type { FundingLookups } from '../funding/state';
import { commandsOn, type ActionRule } from '../joint-action/commands-on';
import { actionIn, actionOf, withActions, type ActionsLookups } from '../parts/kinds';
import { mostParts, sharingTerms, type SharingMethod, type SharingOutEvent } from './events';
import { refusal } from './refusals';
import { distributionOf, takenBack } from './rules';
import type { Pool, SharingOutState } from './state';

/** A rule about a pool, which holds all income and costs of one joint action. */
type PoolRule<Data, Lookups = unknown> = ActionRule<Pool, Data, Lookups>;

const undoes = optional(
  idSchema,
  'The latest distribution, to take it back. Absent to share out what came in since then.',
);

const whatEarns = 'The id of the joint action that earned it: a shared asset.';

const { command: poolCommand, approval: poolApproval } = commandsOn<Pool, SharingOutEvent, 'actionId'>({
  id: 'actionId',
  idDescription: whatEarns,
  stream: sharingOutStream,
  notFound: refusal('NOTHING_TO_SHARE_OF'),
  // A surplus can be shared even after the joint action has ended.
  isUnderway: () => undefined,
});

const agreement = objectSchema({ actionId: described(idSchema, whatEarns), ...sharingTerms });
type Agreement = (typeof agreement)['static'];
type AgreementRule = Policy<Agreement, SharingOutState, AssociationLookups & ActionsLookups>;

/** The members of a consortium decide by a motion to pay out what the consortium earns. */
const isNotOfConsortium: PolicyOn<AssociationLookups> = (_command, _state, { owner }) =>
  owner ? refusal('DECIDED_BY_CONSORTIUM') : undefined;

const actionExists: AgreementRule = (_command, _state, known) =>
  actionIn(known) ? undefined : refusal('NOTHING_TO_SHARE_OF');

const reservesGetAtMostAll: AgreementRule = ({ data: { reserves } }) =>
  Decimal.sum(0, ...reserves.map(({ share }) => share)).gt(1) ? refusal('TOO_MUCH_PUT_ASIDE') : undefined;

export const AgreeOnSharing = defineCommand<
  Agreement,
  SharingOutState,
  AssociationLookups & ActionsLookups,
  SharingOutEvent
>({
  type: 'AgreeOnSharing',
  description:
    'A coordinator records how a joint action’s surplus is shared: reserves first, then interest on capital, then the rest. What came in earlier is shared by the earlier agreement. Without an agreement, everything is shared by use.',
  stream: ({ association, data }) => sharingOutStream(association, data.actionId),
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    ...withActions(association, data.actionId),
  }),
  input: agreement,
  policies: [requiresRole('COORDINATOR'), isNotClusterAgent, isNotOfConsortium, actionExists, reservesGetAtMostAll],
  decide: ({ data: { actionId, ...terms } }, _state, known) =>
    accept({ type: 'SharingAgreed', data: { action: actionOf(known, actionId), ...terms } }),
});

/** A taking is what a party has paid for a joint action so far, of one kind. Negative if it received money. */
const counting = objectSchema({
  action: wholeActionSchema,
  party: partySchema,
  of: takingSchema.properties.of,
  amount: described(moneySchema, 'The amount when the event was recorded. The account’s present amount counts.'),
});
type Counting = (typeof counting)['static'];

type AccountsLookups = Record<string, StreamState<AccountState>>;

/** A consortium's founder can have accounts in two books: the association keeps what is paid before registration. */
const accountsOf = ({ association, data: { party, action } }: Pick<Command<Counting>, 'association' | 'data'>) => {
  const book = bookOf(action.id);
  return {
    account: accountStream(association, party.id),
    ...(book !== associationBook && { ownersAccount: accountStream(association, party.id, book) }),
  };
};

const endsWithAction = (total: string): boolean => total === 'advance' || total === 'waiver';

export const CountTakings = defineCommand<Counting, SharingOutState, AccountsLookups, SharingOutEvent>({
  type: 'CountTakings',
  description: 'The system records what a party has paid for a joint action so far, or is owed for it.',
  stream: ({ association, data }) => sharingOutStream(association, data.action.id),
  lookups: accountsOf,
  input: counting,
  policies: [systemOnly],
  decide: ({ data }, state, accounts) => {
    const { action, party, of } = data;
    const minor = Object.values(accounts).reduce((sum, { state }) => sum + netReceived(state, action, of), 0);
    const amount = money(minor, data.amount.currency);
    const countedBefore = state.status === 'OPEN' ? state.takings.get(`${of} ${party.id}`)?.minor : undefined;
    if ((countedBefore ?? 0) === amount.minor) return accept();
    // An advance that is paid after the joint action has ended is released at once.
    const isLate = state.status === 'OPEN' && state.isOver && endsWithAction(of) && amount.minor !== 0;
    const released: SharingOutEvent = { type: 'AdvancesReleased', data: { action, parties: [party] } };
    return accept<SharingOutEvent>(
      { type: 'TakingsCounted', data: { ...data, amount } },
      ...(isLate ? [released] : []),
    );
  },
});

const ended = objectSchema({ action: wholeActionSchema });

export const ReleaseAdvances = defineCommand<
  (typeof ended)['static'],
  SharingOutState,
  Record<string, StreamState>,
  SharingOutEvent
>({
  type: 'ReleaseAdvances',
  description: 'The system releases what is left of advances and deposits when a joint action is over.',
  stream: ({ association, data }) => sharingOutStream(association, data.action.id),
  input: ended,
  policies: [systemOnly],
  decide: ({ data: { action } }, state) => {
    const pool = state.status === 'OPEN' ? state : undefined;
    const held = pool?.takings.filter(({ of, minor }) => endsWithAction(of) && minor !== 0).toList();
    const parties = [...new Map(held?.map(({ party }) => [party.id, party] as const)).values()];
    // The first of these events also marks the joint action as over. So it is recorded even if no advance is left.
    return pool?.isOver && parties.length === 0
      ? accept()
      : accept({ type: 'AdvancesReleased', data: { action, parties } });
  },
});

/** The id of the distribution that this command proposes. */
export const newDistributionId = newIdOf('distribution');

interface Proposing {
  readonly undoes?: string;
}
type AllLookups = AssociationLookups & FundingLookups & ActionsLookups;
type ProposingRule = PoolRule<Proposing, AllLookups>;

const nothingIsProposed: ProposingRule = ({ proposed }) => (proposed ? refusal('SURPLUS_PENDING') : undefined);

const undoesOnlyTheLatest: ProposingRule = ({ distributions }, { data: { undoes } }) =>
  undoes === undefined || distributions.at(-1)?.distribution.distributionId === undoes
    ? undefined
    : noSuch('distribution', 'undoes');

/**
 * The surplus and its parts, as they are now. The losses that funders bore are `covered`, and do not reduce the
 * surplus.
 */
const figuresOf = (pool: Pool, known: AllLookups, now: Instant) => {
  const { shares } = actionIn(known) ?? {};
  // Before any money came in, a pool has no currency of its own.
  const { currency } = requireExisting(known.association.state);
  return distributionOf(
    { currency, ...pool },
    { now, covered: lossesAlreadyCovered(known.funding.state), ...(shares && { shares }) },
  );
};

const thereIsASurplus: ProposingRule = (pool, { data, now }, known) => {
  const { received, spent, carried, surplus } = figuresOf(pool, known, now);
  return data.undoes !== undefined || surplus.minor > 0
    ? undefined
    : refusal('NO_SURPLUS', { received, spent, carried });
};

const hasParts: ProposingRule = (pool, { data, now }, known) => {
  const { method, parts, putAside, surplus } = figuresOf(pool, known, now);
  if (data.undoes !== undefined || method === 'KEPT') return undefined;
  if (parts.length > mostParts) return refusal('TOO_MANY_PARTS', { parts: parts.length, most: mostParts });
  // The parts add up to less than the surplus if it is to be shared by a measure that nobody has yet, such as use.
  const shared = [...parts, ...putAside].reduce((sum, { amount }) => sum + amount.minor, 0);
  // The sentence has no place for the method. Programs get it beside the sentence.
  const values = { by: method, first: firstStep[method] };
  return shared === surplus.minor ? undefined : refusal('NOBODY_TO_SHARE', values);
};

const firstStep: Readonly<Record<Exclude<SharingMethod, 'KEPT'>, string>> = {
  SHARES: 'Issue shares first.',
  USE: 'Wait until a member has paid for use.',
  EQUAL: 'Wait until a member has paid for use.',
};

export const ProposeDistribution = poolCommand<AllLookups, { undoes: typeof undoes }>({
  type: 'ProposeDistribution',
  description:
    'A treasurer or coordinator proposes to share out a joint action’s surplus as agreed, from money that came in, or to take back the latest distribution.',
  fields: { undoes },
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    ...withActions(association, data.actionId),
    funding: fundingStream(association, data.actionId),
  }),
  allowed: [requiresRole('TREASURER', 'COORDINATOR'), isNotClusterAgent, isNotOfConsortium],
  rules: [nothingIsProposed, undoesOnlyTheLatest, thereIsASurplus, hasParts],
  decide: ({ id, now, actor, data }, pool, known) => {
    const earlier = data.undoes === undefined ? undefined : pool.distributions.at(-1);
    const proposal = earlier ? takenBack(earlier.distribution, now) : figuresOf(pool, known, now);
    const { action } = pool;
    const distributionId = newDistributionId(id);
    return accept({ type: 'DistributionProposed', data: { action, distributionId, ...proposal, proposedBy: actor } });
  },
});

export const [ApproveDistribution, RejectDistribution] = poolApproval({
  fields: { distributionId: described(idSchema, 'The proposal.') },
  allowed: [requiresRole('COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'), isNotClusterAgent],
  findProposal: ({ proposed }, { distributionId }) =>
    proposed?.distribution.distributionId === distributionId
      ? { by: proposed.distribution.proposedBy }
      : noSuch('distribution', 'distributionId'),
  proposerMayReject: true,
  approve: {
    type: 'ApproveDistribution',
    description: 'A second person approves a distribution. Each enterprise’s part is credited to its account.',
    decide: ({ data: { distributionId } }, { action, proposed }) => {
      const { parts, surplus, putAside, undoes } = proposed!.distribution;
      const of = { action, distributionId };
      const creditOf = (distribution: string, id: string): string => partId('credit', distribution, id);
      const shared = parts.map(({ enterpriseId, amount }): SharingOutEvent => {
        const earlier = undoes !== undefined && { undoes: creditOf(undoes, enterpriseId) };
        const itemId = creditOf(distributionId, enterpriseId);
        return { type: 'SurplusShared', data: { ...of, enterpriseId, itemId, ...earlier, amount } };
      });
      return accept<SharingOutEvent>({ type: 'DistributionApproved', data: { ...of, surplus, putAside } }, ...shared);
    },
  },
  reject: {
    type: 'RejectDistribution',
    description:
      'Another person rejects a proposed distribution, or the person who proposed it withdraws it. Nothing is shared.',
    decide: ({ data: { distributionId } }, { action }) =>
      accept({ type: 'DistributionRejected', data: { action, distributionId } }),
  },
});
