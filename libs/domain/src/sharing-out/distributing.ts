// A distribution shares out the surplus that a joint action has earned: some is put aside in reserves, and each member
// gets a part. One person proposes a distribution, and another one approves it. The latest distribution can be taken
// back by a new one that names it in `undoes`, and has the same amounts with the opposite sign.
import {
  accept,
  described,
  ifSet,
  defineIdKind,
  optional,
  orThrow,
  partId,
  sumAmounts,
  type Instant,
} from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, mayKeepBooks, type AssociationLookups } from '../authority';
import { requireExisting } from '../framework/existing';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { idSchema } from '../framework/schemas';
import { fundingStream, sharingOutStream } from '../framework/streams';
import { lossesAlreadyCovered } from '../funding/rules';
import type { FundingLookups } from '../funding/state';
import { commandsOn, type ActionRule } from '../joint-action/commands-on';
import { findFundableAction, withActions, type ActionsLookups } from '../parts/kinds';
import { actionIdDescription, isNotOfConsortium } from './agreeing';
import { mostParts, type SharingMethod, type SharingOutEvent } from './events';
import { refusal } from './refusals';
import { computeDistribution, reverseDistribution } from './rules';
import type { Pool } from './state';

/** A rule about a pool, which holds all income and costs of one joint action. */
type PoolRule<Data = unknown, Lookups = unknown> = ActionRule<Pool, Data, Lookups>;

const undoes = optional(
  idSchema,
  'The latest distribution, to take it back. Absent to share out what came in since then.',
);

const { command: poolCommand, approval: poolApproval } = commandsOn<Pool, SharingOutEvent, 'actionId'>({
  id: 'actionId',
  idDescription: actionIdDescription,
  stream: sharingOutStream,
  notFound: refusal('NOTHING_TO_SHARE_OF'),
  // A surplus can be shared even after the joint action has ended.
  isUnderway: () => undefined,
});

/** The id of the distribution that this command proposes. */
export const newDistributionId = defineIdKind('distribution');

interface Proposing {
  readonly undoes?: string;
}
type AllLookups = AssociationLookups & FundingLookups & ActionsLookups;
type ProposingRule = PoolRule<Proposing, AllLookups>;

const nothingIsProposed: ProposingRule = ({ proposed }) => (proposed ? refusal('SURPLUS_PENDING') : undefined);

const undoesOnlyTheLatest: ProposingRule = ({ distributions }, { data: { undoes: idToUndo } }) => {
  if (idToUndo === undefined) return undefined;
  const latestId = distributions.at(-1)?.distribution.distributionId;
  return idToUndo === latestId ? undefined : noSuch('distribution', 'undoes');
};

/**
 * Calculates the surplus and its parts as they are now. `covered` is the part of the losses that funders have already
 * borne, which therefore does not reduce the surplus.
 */
const calculatePresentFigures = (pool: Pool, known: AllLookups, now: Instant) => {
  const { shares } = findFundableAction(known) ?? {};
  // Before any money came in, a pool has no currency of its own.
  const { currency } = requireExisting(known.association.state);
  return computeDistribution(
    { currency, ...pool },
    { now, covered: lossesAlreadyCovered(known.funding.state), ...ifSet({ shares }) },
  );
};

const hasSurplusToShare: ProposingRule = (pool, { data, now }, known) => {
  const takesDistributionBack = data.undoes !== undefined;
  if (takesDistributionBack) return undefined;
  const { received, spent, carried, surplus, method, parts, putAside } = calculatePresentFigures(pool, known, now);
  if (surplus.minor <= 0) return refusal('NO_SURPLUS', { received, spent, carried });
  // A surplus that is kept in the joint action needs no recipients.
  if (method === 'KEPT') return undefined;
  if (parts.length > mostParts) return refusal('TOO_MANY_PARTS', { parts: parts.length, most: mostParts });
  // The parts add up to less than the surplus if it is to be shared by a measure that nobody has yet, such as use.
  const allocatedMinor = sumAmounts([...parts, ...putAside]);
  // The refusal's text does not use `by`. It is there for programs that read the refusal's values.
  const values = { by: method, first: firstStep[method] };
  return allocatedMinor === surplus.minor ? undefined : refusal('NOBODY_TO_SHARE', values);
};

/** What has to happen before anybody has a part of the surplus, by the method of sharing. */
const firstStep: Readonly<Record<Exclude<SharingMethod, 'KEPT'>, string>> = {
  SHARES: 'Issue shares first.',
  USE: 'Wait until a member has paid for use.',
  EQUAL: 'Wait until a member has paid for use.',
};

export const ProposeDistribution = poolCommand<AllLookups, { undoes: typeof undoes }>({
  type: 'ProposeDistribution',
  description:
    'A treasurer or coordinator proposes to share out a joint action’s surplus as agreed, from money that came in, or to take back the latest distribution. It takes two people.',
  fields: { undoes },
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    ...withActions(association, data.actionId),
    funding: fundingStream(association, data.actionId),
  }),
  allowed: [...mayKeepBooks, isNotOfConsortium],
  rules: [nothingIsProposed, undoesOnlyTheLatest, hasSurplusToShare],
  decide: ({ id, now, actor, data }, pool, known) => {
    const entryToUndo = data.undoes === undefined ? undefined : pool.distributions.at(-1);
    const proposal = entryToUndo
      ? reverseDistribution(entryToUndo.distribution, now)
      : calculatePresentFigures(pool, known, now);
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
  approve: {
    type: 'ApproveDistribution',
    description:
      'A second person approves a distribution. Each enterprise’s part is credited to its account. It takes two people.',
    decide: ({ data: { distributionId } }, { action, proposed }) => {
      const { parts, surplus, putAside, undoes } = orThrow(proposed, 'the proposed distribution').distribution;
      const ids = { action, distributionId };
      const creditId = (distribution: string, id: string): string => partId('credit', distribution, id);
      const creditEvents = parts.map(({ enterpriseId, amount }): SharingOutEvent => {
        const undoesField = undoes !== undefined && { undoes: creditId(undoes, enterpriseId) };
        const itemId = creditId(distributionId, enterpriseId);
        return { type: 'SurplusShared', data: { ...ids, enterpriseId, itemId, ...undoesField, amount } };
      });
      return accept<SharingOutEvent>(
        { type: 'DistributionApproved', data: { ...ids, surplus, putAside } },
        ...creditEvents,
      );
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
